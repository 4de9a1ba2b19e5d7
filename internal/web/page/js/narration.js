// The text beside the headline, and its spoken form.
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

/** Returns the text of the current step: the author's, the run's own summary, or else a sentence. */
function story() {
  const { run, step } = state;
  const text = (atEnd() && run.summary) || stopAt(state)?.text;
  if (text) return markup(text);
  return el("p", sentenceOf(run.steps[step]));
}

/** Returns how a variant differs from the others, where the route enters it. */
const introduction = () => state.step === state.run.opening && !stopAt(state)?.text && aboutOf(state.run);

export function narrationParts() {
  const { run, step, asking, ending } = state;
  if (ending) return endingText();
  if (asking) return [questionCard(asking)];
  if (step === 0) return [markup(run.intro || (run === route[0] && data.intro) || aboutOf(run) || data.intro)];
  const { at } = run.steps[step];
  const index = run.stops.findLastIndex((s) => s.step <= step);
  const stop = run.stops[index];
  const about = introduction();
  const count =
    step === run.opening ? say(words.sameSoFar) : stop?.step === step && say(words.moment, index + 1, run.stops.length);
  const earlier = !about && stop?.text && stop.step < step && !(atEnd() && run.summary);
  const then = earlier ? run.steps[stop.step].at : at;
  return [
    el("p.when", el("b", duration(at)), count && ` · ${count}`),
    answerText() && el("p.answer", answerText()),
    about ? markup(about) : story(),
    earlier && (then === at ? markup(stop.text) : el("div.earlier", `${duration(then)} · `, markup(stop.text))),
  ];
}

/** Returns what a screen reader says after the reader has moved. */
export function spokenText() {
  const { run, step, asking, ending } = state;
  if (asking) return [say(asking.text), ...asking.choices.map((choice, i) => `${i + 1}: ${say(choice)}.`)].join(" ");
  const about = `${titleOf(run)}. ${markup(aboutOf(run)).textContent}`;
  if (step === 0 && !ending) return about;
  const { ask, sides, sign = "" } = currentHeadline();
  const sentences = [
    ...(ending ? [say(ask)] : [step === run.opening && about, answerText(), duration(run.steps[step].at), story().textContent]),
    sides.map((side) => `${say(side.label)} ${say(side.value)}${side.note ? ` (${say(side.note)})` : ""}`).join(", "),
    say(signWords[sign]),
    brokenText().replaceAll("✗ ", ""),
    ending && markup(data.ending.summary).textContent,
  ];
  return sentences.flatMap((text) => (text ? text.trim().replace(/[.。]$/, "") : [])).join(". ");
}
