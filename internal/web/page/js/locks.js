// The lock as a line that lies in its owner's row. Several lines run side by side.
/** @import { Frame } from "./frame.js" */
import { shape } from "./dom.js";
import { spotsAlong } from "./labels.js";
import { spans, valueAt } from "./runs.js";
import { say, titleOf } from "./text.js";
import { words } from "./words.js";

/** @typedef {{x1: number, x2: number, y: number, lane: number, from: number}} Level a horizontal part of a line */

/** @param {Frame} f */
function strandsOf(f) {
  const lines = f.run.lines.filter((line) => !line.own).length;
  const count = lines && lines <= Math.max(3, f.barHeight / 6) ? lines : 1; // more would be hairlines, so they overlap
  const full = Math.min(Math.max(0.24 * f.barHeight, 3), 0.36 * f.rem);
  const pitch = Math.min(full + 2.5, Math.max(f.barHeight * 0.9, 12) / count);
  return { count, pitch, thickness: count > 1 ? pitch * 0.66 : full };
}

/**
 * @param {Frame} f
 * @param {Place} place
 * @param {number} index of the line
 * @returns {Level[]}
 */
function levelsOf(f, { run, step }, index) {
  const { count, pitch } = strandsOf(f);
  const shift = count > 1 ? (index - (count - 1) / 2) * pitch : 0;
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
  const { count, thickness } = strandsOf(f);
  const halos = shape(f.lines, "g");
  if (f.view.ghost) drawGhost(f, f.view.ghost);
  let named = -1;
  for (const [i, line] of f.run.lines.entries()) {
    if (line.name && count > 1) named++;
    const levels = levelsOf(f, f, i);
    const last = levels[levels.length - 1];
    const attributes = { d: pathOf(levels), "stroke-width": thickness };
    shape(halos, "path.halo", { ...attributes, "stroke-width": thickness + 3 });
    const path = shape(f.lines, named % 2 === 1 ? "path.lock.dashed" : "path.lock", attributes);
    for (const [j, { x1, y }] of levels.slice(1).entries()) f.labels.avoid(x1 - 2, y, x1 + 2, levels[j].y);
    if (last.lane < 0) continue;
    const dot = shape(f.lines, "circle.knob.truth", { cx: last.x2, cy: last.y, r: thickness * (count > 1 ? 1.2 : 1.6) });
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
 * @param {Place} ghost
 */
function drawGhost(f, ghost) {
  const group = shape(f.lines, "g.ghost");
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

/**
 * Says what each client holds: which of several locks, or in which mode. These labels lie on
 * the client's own row, because between two rows they could belong to either.
 * @param {Frame} f
 */
export function nameHolds(f) {
  for (const [i, lane] of f.run.lanes.entries()) {
    const y = f.ys[i];
    const size = Math.min(0.78, f.heights[i] / f.rem / 1.35);
    const look = { size, tone: "truth", weight: 700, plate: "plate" };
    for (const { value, from, to, x1, x2 } of f.stretches(lane.holds).toReversed()) {
      const text = f.labels.cut(say(value), Math.min(22 * f.rem, (f.right - f.left) / 2), look);
      const [first, last] = [Math.max(x1, f.left) + 0.6 * f.rem, x2 - f.labels.width(text, look) - 1.6 * f.rem];
      const spots = first < last ? spotsAlong(first, last, [y]) : [];
      if (to === undefined) spots.push([x2 + 0.8 * f.rem, y]);
      if (!valueAt(lane.holds, from - 1)) spots.push([x1 - 0.5 * f.rem, y, 1]);
      if (to === undefined) spots.push(...spotsAlong(x2 + 7 * f.rem, f.right, [y]), [x2 - 0.8 * f.rem, y, 1]);
      f.labels.put(text, spots, look);
    }
    for (const { value, x1, x2 } of f.stretches(lane.mode)) {
      const [text, x] = [say(words.mode, say(value)), Math.max(x1, f.left) + 0.4 * f.rem];
      if (x + f.labels.width(text, look) + f.rem < x2) f.labels.put(text, [[x, y]], { ...look, tone: "belief" });
    }
  }
}

/**
 * Names a run's only lock where it begins.
 * @param {Frame} f
 */
export function nameLock(f) {
  const { lines, home } = f.run;
  if (lines.filter((line) => line.name).length !== 1) return;
  const level = levelsOf(f, f, 0).find(({ lane, x2 }) => lane >= 0 && x2 > f.left);
  if (!level) return;
  const { count, pitch } = strandsOf(f);
  const look = { tone: "truth", weight: 700 };
  const text = f.labels.cut(say(lines[0].name), 16 * f.rem, look);
  const away = (level.lane === home ? count * pitch : f.barHeight) / 2 + 0.55 * f.rem;
  const y = f.ys[level.lane];
  const rows = [y + away, y - away].filter((row) => row + 0.4 * f.rem < f.view.height);
  const spots = spotsAlong(Math.max(level.x1 + 4, f.left + 0.4 * f.rem), level.x2, rows);
  const free = !f.step && level.lane === home && lines.length === 1;
  f.labels.put(free ? say(words.free, text) : text, f.step ? spots : [[f.nowX + 1.7 * f.rem, y]], look);
}
