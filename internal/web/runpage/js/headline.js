// The answer to the lesson's question, in the largest type of the page.
import { el, set } from "./dom.js";
import { endingHeadline } from "./ending.js";
import { brokenAt, data } from "./runs.js";
import { atEnd, state } from "./state.js";
import { markup, say } from "./text.js";
import { dataRight } from "./verdicts.js";

/** @param {Cursor} cursor */
export const headlineAt = ({ run, step }) => run.headlines[run.steps[step].headline];

/** @returns {Headline} */
export function currentHeadline() {
  return state.ending ? endingHeadline() : headlineAt(state);
}

/**
 * @param {Side} side
 * @param {boolean} answers whether it is one of an ending's answers, whose label carries the verdict
 */
function sideOf({ tone, label, value, note, chips }, answers) {
  const verdict = !answers && (tone === "good" || tone === "wrong");
  const pieces = chips?.length && chips.map((chip) => el(`span.chip.${chip.tone || "quiet"}`, say(chip.text)));
  return el(
    pieces ? "div.side.chips" : "div.side",
    el(`b.${tone || "ink"}`, say(label)),
    el(verdict ? `bdi.value.${tone}` : "bdi.value", ...(pieces || [say(value)])),
    el(verdict ? `small.${tone}` : "small.quiet", say(note)),
  );
}

/** @param {Headline} headline */
export function sidesOf({ sides, sign = "", tone }, answers = false) {
  const columns = sides.flatMap((side, i) => [
    i > 0 &&
      (sign && (i === 1 || sign === "⇄")
        ? set(el(`span.sign.${tone || "quiet"}`, sign), { role: "img", "aria-label": say(words[sign]) })
        : el("span.gap")),
    sideOf(side, answers),
  ]);
  return el(sides.length > 2 ? "div.sides.many" : "div.sides", ...columns);
}

/** @param {Headline} headline */
export function answerParts(headline) {
  if (!headline.sides.length) return [el("p.opening", say(headline.ask))];
  return [el("p.ask", say(headline.ask)), sidesOf(headline, state.ending)];
}

export function headlineParts() {
  if (state.step === 0 && !state.ending) return [markup(state.run.question ?? data.question, "p.opening")];
  return answerParts(currentHeadline());
}

/** @param {Cursor} cursor */
export const violationText = (cursor, brief = false) =>
  brokenAt(cursor)
    .map((v) => `✗ ${say(words.broken)}${say(cursor.run.rules[v.invariant])}${brief ? "" : ` — ${say(v.reason)}`}`)
    .join("\u2003");

/**
 * Returns what breaks in this instant or, at the end of a run that goes wrong, every rule that it has broken.
 * @param {boolean} brief leaves out the reasons
 */
export function brokenText(brief = false) {
  if (state.ending) return "";
  if (!atEnd() || state.run.verdict === dataRight) return violationText(state, brief);
  const rules = Object.values(state.run.rules).map((rule) => say(rule));
  return rules.length ? `✗ ${say(words.broken)}${rules.join(" · ")}` : "";
}
