// The strips of a duel: where each lock breaks the rule.
import { cellOf } from "./dial.js";
import { el, set } from "./dom.js";
import { attackLeg, duel } from "./duel.js";
import { say, unbroken } from "./text.js";

/** A scale with more values labels only some. */
const mostLabels = 8;

/** @param {Patch} patch */
export const patchSign = ({ right }) =>
  set(right ? el("b.good", "✓ ") : el("b.wrong", "✗ "), { role: "img", "aria-label": say(right ? words.holds : words.fails) });

/** Returns the question and the scale of the attack. */
function attackHeading() {
  const { values, places, question, dial } = duel.rounds[attackLeg];
  const sparse = !places && values.length > mostLabels;
  const thirds = [0, 1, 2, 3].map((n) => Math.round((n * (values.length - 1)) / 3));
  const labels = values.map((value, i) => el("span", (!sparse || thirds.includes(i)) && unbroken(value)));
  const cells = el(sparse ? "div.cells.sparse" : "div.cells", ...labels);
  return [el("h2", unbroken(question)), el("div.strip.scale", el("span", say(dial)), set(cells, { "aria-hidden": true }))];
}

/**
 * @param {Strip} strip
 * @param {boolean} fresh
 */
function stripRow({ round: name, patch }, fresh) {
  const round = duel.rounds[name];
  const cells = el("div.cells", ...round.positions.map((position) => cellOf(position)));
  return el(
    fresh ? "div.strip.tested" : "div.strip",
    el("span", patch >= 0 && patchSign(duel.patches[patch]), unbroken(round.label)),
    set(cells, { role: "img", "aria-label": say(round.inWords) }),
  );
}

/**
 * Returns strips with their question and their rule.
 * @param {Strip[]} strips
 * @param {number} tested the patch to stress
 */
export function stripsOf(strips, tested) {
  const rows = strips.map((strip) => stripRow(strip, strip.patch === tested));
  const notes = [
    say(words.stripKey),
    duel.counted && say(words.numbers, say(duel.counted)),
    duel.patches[tested].right && say(duel.noProof),
  ];
  return el("div.strips", ...attackHeading(), ...rows, el("p.note", notes.filter(Boolean).join(" ")));
}
