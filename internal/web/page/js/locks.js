// The lock as a line that lies in its owner's row. Several lines run side by side.
/** @import { Frame } from "./frame.js" */
import { shape } from "./dom.js";
import { spans, valueAt } from "./runs.js";
import { say, titleOf } from "./text.js";
import { words } from "./words.js";

/** @typedef {{x1: number, x2: number, y: number, lane: number, from: number}} Level a horizontal part of a line */

/**
 * @param {Frame} f
 * @param {Cursor} cursor
 * @param {number} index of the line
 * @returns {Level[]}
 */
function levelsOf(f, { run, step }, index) {
  const { strands } = f.layout;
  const shift = strands > 1 ? (index - (strands - 1) / 2) * f.pitch : 0;
  /** @param {number} s */
  const x = (s) => Math.max(f.x(run.steps[s].at) + shift, -f.right);
  return spans(run.lines[index].lane, step)
    .map(({ from, to, value: lane }) => {
      const x1 = from ? x(from) : f.x(0) - 3;
      return { from, lane, x1, x2: to === undefined ? Math.max(f.nowX, x1) : x(to), y: f.ys[lane] + shift };
    })
    .filter(({ lane, x1, x2 }, i, all) => i === all.length - 1 || (x2 > 0 && (lane >= 0 || x2 > x1)));
}

/**
 * Joins levels with round corners. A level without a lane is a gap.
 * @param {Level[]} levels
 */
function pathOf(levels) {
  const parts = levels.map(({ x1, x2, y, lane }, i) => {
    if (lane < 0) return "";
    const r = Math.min(7, (x2 - x1) / 2);
    const [before, after] = [levels[i - 1], levels[i + 1]].map((other) => other?.lane >= 0 && y + Math.sign(other.y - y) * r);
    return (
      (before ? `V${before}Q${x1} ${y} ${x1 + r} ${y}` : `M${x1} ${y}`) +
      (after ? `H${x2 - r}Q${x2} ${y} ${x2} ${after}` : `H${x2}`)
    );
  });
  return parts.join("");
}

/** @param {Frame} f */
export function drawLocks(f) {
  const { strands, dashed } = f.layout;
  const thickness = strands > 1 ? f.pitch * 0.66 : f.pitch - 2.5;
  const halos = shape(f.layers.lines, "g");
  if (f.view.ghost) drawGhost(f, f.view.ghost);
  for (const i of f.run.lines.keys()) {
    const levels = levelsOf(f, f, i);
    const last = levels[levels.length - 1];
    const attributes = { d: pathOf(levels), "stroke-width": thickness };
    shape(halos, "path.halo", { ...attributes, "stroke-width": thickness + 3 });
    const path = shape(f.layers.lines, dashed[i] ? "path.lock.dashed" : "path.lock", attributes);
    for (const [j, { x1, y }] of levels.slice(1).entries()) f.labels.avoid(x1 - 2, y, x1 + 2, levels[j].y);
    if (last.lane < 0) continue;
    const dot = shape(f.layers.lines, "circle.knob.truth", { cx: last.x2, cy: last.y, r: thickness * (strands > 1 ? 1.2 : 1.6) });
    const fall = last.y - levels[levels.length - 2]?.y;
    if (f.view.moving && last.from === f.step && fall) animateFall(/** @type {SVGPathElement} */ (path), dot, fall);
  }
}

/**
 * Lets the lock change rows after the message has arrived.
 * @param {SVGPathElement} path
 * @param {SVGElement} dot
 * @param {number} fall in pixels
 */
function animateFall(path, dot, fall) {
  /** @type {KeyframeAnimationOptions} */
  const timing = { delay: 180, duration: 260, easing: "ease-in", fill: "backwards" };
  const length = path.getTotalLength();
  dot.animate({ translate: [`0 ${-fall}px`, "0 0"] }, timing);
  if (!path.matches(".dashed"))
    path.animate({ strokeDasharray: [`${length - Math.abs(fall)} ${length}`, `${length} ${length}`] }, timing);
}

/**
 * @param {Frame} f
 * @param {Cursor} ghost
 */
function drawGhost(f, ghost) {
  const group = shape(f.layers.lines, "g.former");
  for (const i of ghost.run.lines.keys()) {
    const levels = levelsOf(f, ghost, i);
    const { y, lane } = levels[levels.length - 1];
    shape(group, "path", { d: pathOf(levels) });
    if (lane < 0 || lane === valueAt(f.run.lines[i]?.lane, f.step)) continue;
    shape(group, "circle", { cx: f.nowX, cy: y, r: 0.5 * f.rem });
    const label = f.labels.put(
      say(words.ghost, titleOf(ghost.run)),
      [
        [f.nowX + f.rem, y],
        [f.nowX + f.rem, y + f.barHeight],
      ],
      { tone: "truth", weight: 600, size: 0.85 },
    );
    if (label) group.append(label);
  }
}
