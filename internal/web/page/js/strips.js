// The strips of a duel: where each lock breaks the rule.
import { cellOf } from "./dial.js";
import { el, set } from "./dom.js";
import { duel } from "./duel.js";
import { say, unbroken } from "./text.js";
import { words } from "./words.js";

/** A scale with more values labels only some. */
const mostLabels = 8;

/** @param {Patch} patch */
export const patchSign = ({ right }) =>
  set(right ? el("b.good", "✓ ") : el("b.wrong", "✗ "), { role: "img", "aria-label": say(right ? words.holds : words.fails) });

/** @param {Round} round */
function scaleRow(round) {
  const { values, places } = duel;
  const every = values.length > mostLabels ? Math.ceil((values.length - 1) / 3) : 1;
  const labels = values.map((value, i) => el("span", i % every === 0 && unbroken(value)));
  const cells = el(places || every === 1 ? "div.cells" : "div.cells.sparse", ...labels);
  return set(el("div.strip.scale", el("span", say(round.dial)), cells), { "aria-hidden": true });
}

/**
 * @param {Strip} strip
 * @param {boolean} fresh
 */
function stripRow({ round: name, patch, judged }, fresh) {
  const round = duel.rounds[name];
  const cells = el("div.cells", ...round.positions.map((position) => cellOf(position)));
  return el(
    fresh ? "div.strip.tested" : "div.strip",
    el("span", judged ? patchSign(duel.patches[patch]) : patch >= 0 && "↳ ", unbroken(round.label)),
    set(cells, { role: "img", "aria-label": say(round.inWords) }),
  );
}

/**
 * Returns strips with their question and their rule.
 * @param {Strip[]} strips
 * @param {number} [tested] the patch to stress
 */
export function stripsOf(strips, tested) {
  const first = duel.rounds[strips[0].round];
  const rows = strips.map((strip) => stripRow(strip, strip.patch === tested));
  const rule = el("p.note", say(words.rule, say(duel.rule)));
  return el("div.strips", el("h2", unbroken(duel.question)), scaleRow(first), ...rows, rule);
}
