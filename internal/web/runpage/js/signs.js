// Places the signs of Go's package layout, as their styles say.
/** @import { Frame } from "./frame.js" */
/** @import { Spot } from "./labels.js" */
import { set } from "./dom.js";
import { fontOf } from "./fonts.js";
import { drawLine } from "./lines.js";
import { drawShapes } from "./shapes.js";
import { say } from "./text.js";
import { labelValues } from "./values.js";

/** The most positions that a label tries along a sign. */
const mostSlides = 50;

/**
 * Draws the shapes of the signs.
 * @param {Frame} f
 */
export function drawSigns(f) {
  const previous = new Map(); // by style and lane: the x of the sign drawn last
  for (const sign of f.signs) {
    const { style, lane, look } = sign;
    const crowded = Math.abs(f.endX(sign) - previous.get(style + lane)) < (look.apart ?? 0) * f.rem;
    if (crowded && sign.end <= f.step && !sign.forms.length) continue;
    previous.set(style + lane, f.stepX(sign.step));
    drawShapes(f, sign);
    if (look.line && sign.points.length > 1) drawLine(f, sign, look.line);
  }
}

/**
 * Places the labels that come before the caption, or after it, in the order of their ranks. Written values come first.
 * @param {Frame} f
 * @param {boolean} late
 */
export function labelSigns(f, late) {
  const spread = f.run.lanes.map((_, lane) => !late && labelValues(f, lane));
  const labelled = new Set();
  /** @param {Sign} sign */
  const turn = (sign) => (sign.look.first && f.view.fixed ? -1 : sign.rank);
  for (const sign of f.signs.toSorted((a, b) => turn(a) - turn(b))) {
    const { style, look } = sign;
    if (!!look.late !== late || (look.roomy && !f.roomy) || (look.once && labelled.has(style))) continue;
    if (sign.written && spread[sign.lane]) continue;
    const node = putLabel(f, sign);
    if (!node) continue;
    set(node, { "data-sign": sign.id });
    labelled.add(style);
  }
}

/**
 * Reports whether a spot was for the present only. A whole run has no present, so it keeps the labels on its bars,
 * and on the arrows of a deadlock.
 * @param {Frame} f
 * @param {Sign} sign
 * @param {StyleSpot} spot
 */
const isOver = (f, sign, { open, at }) =>
  open && sign.end <= f.step && !(f.view.whole && (at === "inside" || (at === "turn" && sign.tone === "wrong")));

/**
 * Writes and returns a sign's label, if it finds a spot.
 * @param {Frame} f
 * @param {Sign} sign
 */
function putLabel(f, sign) {
  const { overLines = false, ended } = sign.look;
  const spots = sign.look.spots?.map((i) => styleSpots[i]) ?? [];
  if (f.faded(sign) || (ended && sign.end > f.step)) return undefined;
  if (f.view.passing && sign.style === "lease") return undefined; // the time left is that of its step, not of now
  if (spots.every((spot) => isOver(f, sign, spot))) return undefined;
  if (spots[0].at === "names") {
    const font = fontOf(f, sign);
    const name = sign.forms.find((form) => f.names.width(say(form), font) < f.left - 0.5 * f.rem);
    return f.names.put(say(name), [[f.narrow ? 0 : 0.4 * f.rem, f.rowY(sign.lane, sign.points[0])]], { ...font, force: true });
  }
  const node = tryForms(f, sign, spots, overLines);
  if (node || sign.rank > measures.insistent) return node;
  return tryForms(f, sign, spots, true) ?? tryForms(f, sign, [...spots, ...measures.lastSpots], true);
}

/**
 * Writes and returns the first form of a label that finds a spot.
 * @param {Frame} f
 * @param {Sign} sign
 * @param {StyleSpot[]} spots
 * @param {boolean} overLines
 */
function tryForms(f, sign, spots, overLines) {
  const font = fontOf(f, sign);
  const { cut } = sign.look;
  const room =
    spots[0].open && sign.end > f.step ? f.right - f.nowX - ((spots[0].dx ?? 0) + 1.3) * f.rem : 0.6 * (f.right - f.left);
  for (const form of sign.forms) {
    const text = cut && form === sign.forms.at(-1) ? f.labels.cut(say(form), Math.min(cut * f.rem, room), font) : say(form);
    const width = f.labels.width(text, font) + (font.plate ? 0.9 : 0.2) * f.rem;
    const positions = spots.flatMap((spot) => spotsOf(f, sign, spot, width));
    const node = f.labels.put(text, positions, { ...font, overLines });
    if (node) return node;
  }
  return undefined;
}

/**
 * Returns the positions that one spot of a style offers to a label of some width.
 * @param {Frame} f
 * @param {Sign} sign
 * @param {StyleSpot} spot
 * @param {number} width
 * @returns {Spot[]}
 */
function spotsOf(f, sign, spot, width) {
  const { lane, step, points } = sign;
  if (isOver(f, sign, spot)) return [];
  const { at, anchor = 0 } = spot;
  const x1 = f.stepX(step);
  const x2 = f.endX(sign);
  const dx = (spot.dx ?? 0) * f.rem;
  if (at === "turn" || at === "tip" || at === "names") {
    if (points.length < 2) return [];
    const turn = points[points.length - (at === "tip" ? 1 : 2)];
    return [[f.x(turn.at) + (turn.dx ?? 0) * f.rem + dx, f.rowY(turn.lane, turn) + (spot.dy ?? 0) * f.rem, anchor]];
  }
  const visible = Math.max(x1, f.left) + dx;
  const [from, to] = {
    start: [x1 + dx, x1 + dx],
    end: [x2 + dx, x2 + dx],
    along: [visible, Math.max(visible, x2)],
    inside: [visible + width * anchor, x2 - dx - width * (1 - anchor)],
    ahead: [x2 + dx, f.right],
  }[at];
  /** @param {number} y */
  const spills = (y) => y > f.tops[lane] + f.heights[lane] || (lane > 0 && y < f.tops[lane]);
  if (f.layout.tagged && sign.look.roomy && spills(f.rowY(lane, spot))) return []; // into a neighbour's lane
  const rows =
    lane < 0 ? f.tops.map((y, i) => y + f.heights[i]) : [f.rowY(lane, spot)].filter((y) => y + 0.4 * f.rem < f.view.height);
  const shifts = Array.from(
    { length: Math.min((to - from) / measures.slideStep + 1, mostSlides) },
    (_, i) => measures.slideStep * i,
  );
  return shifts.flatMap((shift) => rows.map((y) => [anchor === 1 ? to - shift : from + shift, y, anchor]));
}
