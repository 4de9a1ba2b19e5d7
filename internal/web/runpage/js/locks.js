// The lock as a line that lies in its owner's row. Several lines run side by side.
/** @import { Frame } from "./frame.js" */
import { shape } from "./dom.js";
import { say, titleOf } from "./text.js";

/**
 * @typedef {object} Level a horizontal part of a line
 * @property {Sign} sign
 * @property {number} x1
 * @property {number} x2
 * @property {number} y
 * @property {boolean} joined to the level before it
 * @property {boolean} open
 */

/**
 * Returns the levels of each line.
 * @param {Frame} f
 * @param {Cursor} cursor
 */
function levelsOf(f, { run, step }) {
  const { strands } = f.layout;
  /** @param {number} s */
  const x = (s) => Math.max(f.x(run.steps[Math.min(s, step)].at), -f.right);
  const signs = run.layout.signs.filter((s) => s.look.strand && s.step <= step && (s.end > step || x(s.end) > 0));
  /** @type {Level[][]} */
  const lines = run.layout.hollow.map(() => []);
  for (const sign of signs) {
    const shift = ((sign.line % strands) - (strands - 1) / 2) * f.pitch;
    const open = sign.end > step;
    const y = f.ys[sign.lane] + shift;
    const before = lines[sign.line].at(-1);
    const start = sign.step ? x(sign.step) : x(0) - 3;
    const x2 = open ? Math.max(f.nowX, start) : x(sign.end);
    const x1 = before?.y === y ? Math.min(start + measures.corner, (start + x2) / 2) : start; // another hold in the same lane
    lines[sign.line].push({ sign, x1, x2, y, open, joined: before?.x2 === x1 });
  }
  return lines;
}

/**
 * Joins levels with round corners.
 * @param {Level[]} levels
 */
function pathOf(levels) {
  const parts = levels.map(({ x1, x2, y, joined }, i) => {
    const r = Math.min(measures.corner, (x2 - x1) / 2);
    /** @param {Level} other */
    const towards = (other) => y + Math.sign(other.y - y) * r;
    const before = joined && towards(levels[i - 1]);
    const after = levels[i + 1]?.joined && towards(levels[i + 1]);
    return (
      (before ? `V${before}Q${x1} ${y} ${x1 + r} ${y}` : `M${x1} ${y}`) +
      (after ? `H${x2 - r}Q${x2} ${y} ${x2} ${after}` : `H${x2}`)
    );
  });
  return parts.join("");
}

/** @param {Frame} f */
export function drawLocks(f) {
  const thickness = f.pitch * measures.strandShare;
  const halos = shape(f.layers.lines, "g");
  for (const [i, levels] of levelsOf(f, f).entries()) {
    const last = levels.at(-1);
    const attributes = { d: pathOf(levels), "stroke-width": thickness };
    shape(halos, "path.halo", { ...attributes, "stroke-width": thickness + measures.halo });
    const path = shape(f.layers.lines, "path.lock", { ...attributes, "data-line": i });
    if (f.layout.hollow[i]) shape(f.layers.lines, "path.halo", { ...attributes, "stroke-width": thickness * measures.coreShare });
    for (const [j, { x1, y, joined }] of levels.entries())
      if (joined) f.labels.avoid(x1 - measures.lineRoom, y, x1 + measures.lineRoom, levels[j - 1].y);
    const { lane, peer } = f.run.steps[f.step];
    if (!last?.open || (peer >= 0 && (last.sign.lane - lane) * (last.sign.lane - peer) < 0)) continue; // a message would seem to stop at the knob
    const dot = shape(f.layers.lines, "circle.knob.truth", { cx: last.x2, cy: last.y, r: thickness * measures.knob });
    const fall = last.joined && last.y - levels[levels.length - 2].y;
    if (f.view.moving && last.sign.step === f.step && fall) animateFall(/** @type {SVGPathElement} */ (path), dot, fall);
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
  path.animate({ strokeDasharray: [`${length - Math.abs(fall)} ${length}`, `${length} ${length}`] }, timing);
}

/**
 * Draws where the lock is in the variant that the reader has just left.
 * @param {Frame} f
 * @param {Cursor} ghost
 */
export function drawGhost(f, ghost) {
  const group = shape(f.layers.messages, "g.former");
  const own = levelsOf(f, f);
  for (const [i, levels] of levelsOf(f, ghost).entries()) {
    const last = levels.at(-1);
    shape(group, "path", { d: pathOf(levels) });
    if (!last?.open || own[i]?.some(({ open, y }) => open && y === last.y)) continue;
    const { y } = last;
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
