// The text beside the headline, and its spoken form.
import { moveCard, spokenMove } from "./board.js";
import { button, el } from "./dom.js";
import { endingText } from "./ending.js";
import { brokenText, currentHeadline } from "./headline.js";
import { answer } from "./route.js";
import { data, route, stopAt } from "./runs.js";
import { aboutOf, atEnd, state } from "./state.js";
import { duration, markup, say, sentenceOf, titleOf } from "./text.js";
import { signWords, words } from "./words.js";

/** @param {Question} question */
function questionCard({ text, choices }) {
  const buttons = choices.map((choice, i) => button(() => answer(i), el("kbd", `${i + 1}`), " ", el("span", say(choice))));
  return el("div.card", el("b", say(text)), el("div.choices", ...buttons));
}

/** Returns the reader's guess until the step that reveals the answer, and there the answer too. */
function answerText() {
  const { run, step, guesses } = state;
  const open = run.questions.filter((q) => guesses.has(q) && q.step <= step && step <= q.answerStep);
  const question = open.find((q) => q.answerStep === step) ?? open.at(-1);
  if (!question) return "";
  const choice = guesses.get(question);
  const right = say(question.choices[question.answer]);
  const guess = choice === undefined ? "" : say(words.guessed, say(question.choices[choice]));
  if (step < question.answerStep) return guess;
  return choice === question.answer ? say(words.guessedRight, right) : guess + say(words.answer, right);
}

/** Returns the author's text for the current step, or the run's own summary at its end. */
const narrated = () => (atEnd() && state.run.summary) || stopAt(state)?.text;

const story = () => (narrated() ? markup(narrated()) : el("p", sentenceOf(state.run.steps[state.step])));

/** Returns the texts of the stops that the route has passed between a question and this step, its answer. */
function passed() {
  const { run, step } = state;
  const asked = run.questions.find((q) => !q.aside && q.answerStep === step);
  return run.stops.filter((s) => asked && !s.aside && asked.step <= s.step && s.step < step).map((s) => markup(s.text));
}

/** Returns how a variant differs from the others, where the route enters it. */
const introduction = () => state.step === state.run.opening && !stopAt(state)?.text && aboutOf(state.run);

/**
 * Returns the content of the card. A broken rule is its heading; narration replaces the reason.
 * @param {boolean} flipped whether the reader has just come from another variant
 */
export function narrationParts(flipped) {
  const { run, step, asking, ending } = state;
  if (state.move) return moveCard(state.move);
  if (ending) return endingText();
  if (asking) return [questionCard(asking)];
  if (step === 0) return [markup(run.intro || (run === route[0] && data.intro) || aboutOf(run) || data.intro)];
  const told = run.stops.filter((stop) => !stop.aside);
  const index = told.findIndex((stop) => stop.step === step);
  const about = introduction();
  const count =
    step === run.opening ? say(words.sameSoFar) : index >= 0 && told.length > 1 && say(words.moment, index + 1, told.length);
  const broken = brokenText(!!narrated());
  return [
    el("p.when", el("b", duration(run.steps[step].at)), " ", broken ? el("b.wrong", broken) : count && `· ${count}`),
    answerText() && el("p.answer", answerText()),
    ...passed(),
    about ? markup(about) : story(),
    flipped && !about && !narrated() && markup(aboutOf(run), "div.quiet"),
  ];
}

/** Returns what a screen reader says after the reader has moved. */
export function spokenText() {
  const { run, step, asking, ending } = state;
  if (state.move) return spokenMove(state.move);
  if (asking) return [say(asking.text), ...asking.choices.map((choice, i) => `${i + 1}: ${say(choice)}.`)].join(" ");
  const about = `${titleOf(run)}. ${markup(aboutOf(run)).textContent}`;
  if (step === 0 && !ending) return about;
  const { ask, sides, sign = "" } = currentHeadline();
  const told = [...passed(), story()].map((part) => part.textContent);
  const sentences = [
    ...(ending ? [say(ask)] : [step === run.opening && about, answerText(), duration(run.steps[step].at), ...told]),
    sides.map((side) => `${say(side.label)} ${say(side.value)}${side.note ? ` (${say(side.note)})` : ""}`).join(", "),
    say(signWords[sign]),
    brokenText().replaceAll("✗ ", ""),
    ending && markup(data.ending.summary).textContent,
  ];
  return sentences.flatMap((text) => (text ? text.trim().replace(/[.。]$/, "") : [])).join(". ");
}
