// Places the signs of Go's package layout, as their styles say.
/** @import { Frame } from "./frame.js" */
/** @import { Spot } from "./labels.js" */
import { drawLine } from "./lines.js";
import { drawShapes } from "./shapes.js";
import { say } from "./text.js";

/**
 * @param {Frame} f
 * @param {SignStyle["turn"]} turn
 */
export function drawSigns(f, turn) {
  const labelled = new Set();
  const previous = new Map(); // by style and lane: the x of the sign drawn last
  for (const sign of f.layout.signs) {
    const [name, lane, step, end] = sign;
    const style = signStyles[name];
    if (style.turn !== turn || step > f.step || (style.once && labelled.has(name))) continue;
    const x = f.stepX(step);
    if (end <= f.step && f.stepX(end) < f.left) continue;
    if ((f.roomy || !style.roomy) && putLabel(f, sign, style)) labelled.add(name);
    else if (end <= f.step && Math.abs(f.stepX(end) - previous.get(name + lane)) < (style.apart ?? 0) * f.rem) continue;
    previous.set(name + lane, x);
    drawShapes(f, sign, style);
    if (style.line) drawLine(f, sign, style.line);
  }
}

/**
 * Writes the first form that finds a spot, and reports whether one did.
 * @param {Frame} f
 * @param {Sign} sign
 * @param {SignStyle} style
 */
function putLabel(f, sign, { size = 0.78, bold, ground, cut, spots = [] }) {
  const [, lane, , end, tone, forms, points] = sign;
  if (spots.every(({ open }) => open && end <= f.step)) return false; // saves measuring it
  const look = {
    size: Math.min(f.narrow && !bold ? 0.85 : size, size, (f.heights[lane] ?? Infinity) / f.rem / 1.35),
    weight: bold ? 600 : 400,
    tone: (tone || "ink") + (ground === "bare" ? ".bare" : ""),
    plate: ground === "bare" ? undefined : ground && (f.roomy ? ground : "plate"),
  };
  if (spots[0].at === "names") {
    const name = forms.find((form) => f.names.width(say(form), look) < f.left - 0.5 * f.rem);
    return f.names.put(say(name), [[f.narrow ? 0 : 0.4 * f.rem, f.rowY(lane, points[0])]], { ...look, force: true });
  }
  const room = spots[0].open ? f.right - f.nowX - ((spots[0].dx ?? 0) + 1.3) * f.rem : 0.6 * (f.right - f.left);
  return forms.some((form) => {
    const text = cut ? f.labels.cut(say(form), Math.min(cut * f.rem, room), look) : say(form);
    const width = f.labels.width(text, look) + (look.plate ? 0.9 : 0.2) * f.rem;
    const positions = spots.flatMap((spot) => spotsOf(f, sign, spot, width));
    return f.labels.put(text, positions, look);
  });
}

/**
 * Returns the positions that one spot of a style offers to a label of some width.
 * @param {Frame} f
 * @param {Sign} sign
 * @param {StyleSpot} spot
 * @param {number} width
 * @returns {Spot[]}
 */
function spotsOf(f, [, lane, step, end, , , points], spot, width) {
  if (spot.open && end <= f.step) return [];
  const { at, anchor = 0 } = spot;
  const [x1, x2, dx] = [f.stepX(step), end > f.step ? f.nowX : f.stepX(end), (spot.dx ?? 0) * f.rem];
  if (at === "turn" || at === "names") {
    const turn = points[points.length - 2];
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
  const rows =
    lane < 0 ? f.tops.map((y, i) => y + f.heights[i]) : [f.rowY(lane, spot)].filter((y) => y + 0.4 * f.rem < f.view.height);
  const shifts = Array.from({ length: Math.min((to - from) / 6 + 1, 50) }, (_, i) => 6 * i);
  return shifts.flatMap((shift) => rows.map((y) => /** @type {Spot} */ ([anchor === 1 ? to - shift : from + shift, y, anchor])));
}
