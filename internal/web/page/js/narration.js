// The text beside the headline, and its spoken form.
import { button, el } from "./dom.js";
import { brokenText, currentHeadline } from "./headline.js";
import { answer } from "./moves.js";
import { data, runs, stopAt } from "./runs.js";
import { aboutOf, atEnd, state } from "./state.js";
import { actorOf, duration, markup, say, stepText, titleOf } from "./text.js";
import { signWords, words } from "./words.js";

/** @param {Question} question */
function questionCard({ text, choices }) {
  const buttons = choices.map((choice, i) => button(() => answer(i), el("kbd", `${i + 1}`), " ", el("span", say(choice))));
  return el("div.card", el("b", say(text)), el("div.choices", ...buttons));
}

function answerText() {
  if (!state.answered) return "";
  const { question, choice } = state.answered;
  const right = say(question.choices[question.answer]);
  const guess = choice === undefined ? "" : say(words.guessed, say(question.choices[choice]));
  if (state.step < question.answerStep) return guess && guess + say(words.answerLater);
  if (choice === question.answer) return say(words.guessedRight, right);
  return guess + say(words.answer, right);
}

export const summary = () => markup(state.run.summary ?? runs[0].summary);

export function narrationParts() {
  const { run, step, asking } = state;
  if (asking) return [questionCard(asking)];
  if (step === 0) return [markup(run.intro || data.intro || aboutOf(run))];
  const now = run.steps[step];
  /** @param {string} text */
  const heading = (text) => el("p.when", el("b", duration(now.at)), text && ` · ${text}`);
  const answered = answerText() && el("p.answer", answerText());
  if (atEnd()) return [heading(say(words.remember)), answered, summary()];
  const index = run.stops.findLastIndex((s) => s.step <= step);
  const stop = run.stops[index];
  const current = stop && run.steps[stop.step].at === now.at;
  return [
    heading(current ? say(words.moment, index + 1, run.stops.length) : ""),
    answered,
    !(current && stop.text) && el("p.event", el("b", actorOf(run, now)), " ", stepText(run, now)),
    stop?.text && (current ? markup(stop.text) : el("div.earlier", `${duration(run.steps[stop.step].at)} · `, markup(stop.text))),
  ];
}

/** Returns what a screen reader says after the reader has moved. */
export function spokenText() {
  const { run, step, asking } = state;
  if (asking) return [say(asking.text), ...asking.choices.map((choice, i) => `${i + 1}: ${say(choice)}.`)].join(" ");
  if (step === 0) return `${titleOf(run)}. ${markup(aboutOf(run)).textContent}`;
  const now = run.steps[step];
  const { ask, sides, sign = "" } = currentHeadline();
  const sentences = [
    answerText(),
    duration(now.at),
    atEnd() ? say(ask) : `${actorOf(run, now)}: ${say(now.text)}${now.reply && say(words.reply, say(now.reply))}`,
    sides.map((side) => `${say(side.label)} ${say(side.value)}${side.note ? ` (${say(side.note)})` : ""}`).join(", "),
    say(signWords[sign]),
    brokenText().replaceAll("✗ ", ""),
    (atEnd() ? summary() : markup(stopAt(state)?.text)).textContent,
  ];
  return sentences.filter(Boolean).join(". ");
}
