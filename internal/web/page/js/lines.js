// The lines of signs: gauges, paths, ghosts, watches and requests.
/** @import { Frame } from "./frame.js" */
import { set, shape } from "./dom.js";
import { arrowHead } from "./messages.js";
import { paint, signPath } from "./shapes.js";

/**
 * Returns a sign's line up to a time. A slope bends at each instant, as the scale does.
 * @param {Frame} f
 * @param {Point[]} points
 * @param {number} until
 */
export function cornersOf(f, points, until = Infinity) {
  /** @type {number[][]} */
  const corners = [];
  const { times } = f.fit.scale;
  for (const [i, p] of points.entries()) {
    const before = points[i - 1] ?? p;
    const y = f.rowY(p.lane, p);
    if (before.at < p.at && (before.lane === p.lane || p.at > until)) {
      const from = f.rowY(before.lane, before);
      for (const at of [...times.filter((time) => time < until), until])
        if (before.at < at && at < p.at) corners.push([f.x(at), from + ((y - from) * (at - before.at)) / (p.at - before.at)]);
    }
    if (p.at > until) break;
    corners.push([Math.min(f.x(p.at), f.right) + (p.dx ?? 0) * f.rem, y]);
  }
  // A corner that steps aside must not pass the next one.
  for (let i = corners.length - 2; i >= 0; i--) corners[i][0] = Math.min(corners[i][0], corners[i + 1][0]);
  return corners;
}

/**
 * Draws a sign's line as far as it has come. An area that is open goes on faintly.
 * @param {Frame} f
 * @param {Sign} sign
 * @param {SignLine} line
 */
export function drawLine(f, sign, line) {
  const { end, tone, points } = sign;
  const open = line.grows && end > f.step;
  const corners = cornersOf(f, points, open ? f.view.now : line.grows ? f.run.steps[end].at : Infinity);
  const [x1, y1] = corners[0];
  const [x, y] = corners[corners.length - 1];
  const before = corners.at(-2) ?? corners[0];
  if (line.fill) {
    paint(signPath(f.layers.bars, sign, `M${corners.join("L")}V${y1}`), { ...line, stroke: "" });
    paint(signPath(f.layers.bars, sign, `M${corners.slice(1).join("L")}`), { ...line, fill: "" });
    if (!open) return;
    const rest = cornersOf(f, points, f.fit.scale.times.at(-1)).filter(([later]) => later > x);
    const promise = signPath(f.layers.bars, sign, `M${[[x, y1], [x, y], ...rest].join("L")}V${y1}`, ".promise");
    return paint(set(promise, { opacity: measures.promise }), { ...line, stroke: "" });
  }
  paint(signPath(f.layers.lines, sign, `M${corners.join("L")}`), line);
  const width = line.width ?? 0;
  const head = arrowHead(x, y, Math.atan2(y - before[1], x - before[0]), measures.headLength + measures.headGrowth * width);
  const tip = open ? "dot" : line.tip;
  const d = { arrow: head, hollow: head, cross: `M${x - 4} ${y - 4}l8 8m0-8l-8 8`, dot: `M${x} ${y - 3}a3 3 0 1 0 .1 0` }[tip];
  shape(f.layers.marks, `path.end-${tip}.${tone}`, { d });
  if (tip !== "hollow") shape(f.layers.marks, `circle.${tone}`, { cx: x1, cy: y1, r: 1 + width });
}

/**
 * Keeps labels off the upright parts of all lines, so that a later line does not displace one.
 * @param {Frame} f
 */
export function avoidLines(f) {
  for (const { look, points } of f.layout.signs) {
    const { line } = look;
    const corners = line && !line.fill ? cornersOf(f, points) : [];
    for (const [i, [x, y]] of corners.slice(1).entries())
      if (y !== corners[i][1]) f.labels.avoid(corners[i][0] - measures.lineRoom, corners[i][1], x + measures.lineRoom, y);
  }
}
