// The bars, lines and glyphs of a figure's signs.
/** @import { Frame } from "./frame.js" */
import { set, shape } from "./dom.js";
import { valueAt } from "./runs.js";

/**
 * @param {Frame} f
 * @param {Sign} sign
 * @param {SignStyle} style
 */
export function drawShapes(f, [name, lane, step, end, tone], { shapes = [], leased }) {
  const open = end > f.step;
  const x = Math.max(f.stepX(step), -f.right);
  if (lane < 0) shape(f.layers.bars, "path.fold", { d: `M${x} ${f.top}${"l3 5l-3 5".repeat((f.bottom - f.top) / 10)}` });
  const classes = `path.${name}.${tone || "ink"}${step === f.step ? ".fresh" : ""}`;
  for (const s of shapes) {
    const y = s.band ? f.tops[lane] + f.heights[lane] / 2 : f.rowY(lane, s);
    if (s.glyph) {
      const transform = `translate(${x} ${y})scale(${Math.min(Math.max(f.barHeight / 26, 0.75), 1.1)})`;
      paint(shape(f.layers.marks, classes, { d: `M0 0${s.glyph}`, transform }), s);
      f.labels.avoid(x - 4, y - 4, x + 4, y + 4);
      continue;
    }
    const height = s.band ? f.heights[lane] - 2 : (s.height ?? 0) * f.barHeight;
    /** @type {(x1: number, x2: number) => {d: string}} */
    const outline = (x1, x2) => ({ d: `M${x1} ${y - height / 2}H${Math.max(x2, x1 + 2)}${height ? `v${height}H${x1}z` : ""}` });
    paint(shape(f.layers.bars, classes, outline(x, open ? (s.band ? f.right : f.nowX) : f.stepX(end))), s, f.layers.hatch);
    const until = (open && leased && valueAt(f.run.lanes[lane].until, f.step)) || 0;
    if (until <= f.view.now) continue;
    const rest = shape(f.layers.bars, `${classes}.promise`, outline(f.nowX, Math.min(f.x(until), f.right + 2)));
    paint(rest, { ...s, opacity: 0.38, dashes: "2 4" }, f.layers.hatch);
  }
}

/**
 * @param {SVGElement} node
 * @param {Shape} s
 * @param {SVGElement} [hatch] the figure's pattern
 */
export function paint(node, { fill, opacity = 1, stroke, width = 0, dashes = "none" }, hatch) {
  const colour = (name = "") => ({ "": "none", tone: "currentColor", hatch: `url(#${hatch?.id})` })[name] ?? `var(--${name})`;
  Object.assign(node.style, { fill: colour(fill), stroke: colour(stroke), strokeWidth: width });
  set(node, { "fill-opacity": opacity, "stroke-dasharray": dashes, "stroke-linecap": "round" });
}
