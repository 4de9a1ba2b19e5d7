// Belief against truth, in the largest type of the page.
import { el, set } from "./dom.js";
import { brokenAt, counterpart, data } from "./runs.js";
import { atEnd, state } from "./state.js";
import { duration, markup, say, titleOf } from "./text.js";
import { signWords, verdicts, words } from "./words.js";

/** @param {Place} place */
export const headlineAt = ({ run, step }) => run.headlines[run.steps[step].headline];

/**
 * Sums up a run and its counterpart by the first measure that tells them apart.
 * @param {Run} run
 * @returns {Headline}
 */
function outcome(run) {
  const pair = [run, counterpart(run) ?? []].flat();
  const rules = pair.map((r) => Object.keys(r.rules));
  let ask = words.howManyRules;
  let values = rules.map((broken) => `${broken.length}`);
  if (pair.some((r) => r.mistaken) && pair.every((r) => !r.mistaken === !r.verdict)) {
    const times = pair.map((r) => (r.mistaken ? duration(+r.mistaken.toPrecision(3)) : "0 s"));
    if (times[0] !== times[1]) [ask, values] = [words.howLong, times];
  } else if (!rules.flat().length && pair.some((r) => r.requests !== run.requests)) {
    [ask, values] = [words.howManyRequests, pair.map((r) => `${r.requests}`)];
  }
  const sides = pair.map((r, i) => {
    const { tone, sign } = verdicts[r.verdict];
    return { tone, label: `${sign} ${titleOf(r)}`, value: values[i] };
  });
  return { ask, sides };
}

/** @returns {Headline} */
export function currentHeadline() {
  if (atEnd()) return outcome(state.run);
  const headline = headlineAt(state);
  if (!state.asking || headline.sides[0].tone !== "belief") return headline;
  return { ask: headline.ask, sides: [headline.sides[0], { ...headline.sides[1], value: "?", note: "" }] };
}

/** @param {Headline} headline */
export function sidesOf({ sides, sign = "" }) {
  const tone = sign === "≠" || sign === "⇄" ? "wrong" : "quiet";
  const columns = sides.flatMap((side, i) => [
    i > 0 && set(el(`span.sign.${tone}`, sign), sign ? { role: "img", "aria-label": say(signWords[sign]) } : {}),
    el(
      "div.side",
      el(`b.${side.tone}`, say(side.label)),
      el("bdi.value", say(side.value)),
      el(sign === "⇄" ? "small.wrong" : "small.quiet", say(side.note)),
    ),
  ]);
  return el(sides.length > 2 ? "div.sides.many" : "div.sides", ...columns);
}

export function headlineParts() {
  if (state.step === 0) return [markup(state.run.question ?? data.question, "p.opening")];
  const headline = currentHeadline();
  return [el("p.ask", say(headline.ask)), sidesOf(headline)];
}

/** @param {Place} place */
export const violationText = (place) =>
  brokenAt(place)
    .map((v) => `✗ ${say(words.broken)}${say(place.run.rules[v.invariant])} — ${say(v.reason)}`)
    .join("\u2003");

/** Returns what breaks in this instant or, at the end, every rule that the run has broken. */
export function brokenText() {
  if (!atEnd()) return violationText(state);
  const rules = Object.values(state.run.rules).map((rule) => say(rule));
  return rules.length ? `✗ ${say(words.broken)}${rules.join(" · ")}` : "";
}
