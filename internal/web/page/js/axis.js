/** @import { Frame } from "./frame.js" */
import { shape } from "./dom.js";
import { stopAt } from "./runs.js";
import { duration, say } from "./text.js";

/**
 * Draws times, stops and now. Of the future it shows only where the stops lie.
 * @param {Frame} f
 */
export function drawAxis(f) {
  const { top, rem, run, nowX, view } = f;
  shape(f.layers.ground, "path.rule", { d: `M${f.left} ${top}H${f.right}` });
  if (view.difference !== undefined)
    shape(f.layers.marks, "path.difference", { d: `M${f.x(view.difference)} ${top}V${f.bottom}` });
  if (view.printed) return numberStops(f);

  const band = Math.min(Math.max(f.fit.unit, rem), 2.4 * rem);
  shape(f.layers.ground, "rect.band", { x: nowX - band / 2, y: top, width: band, height: f.bottom - top });
  f.labels.put(duration(view.now), [[nowX, top - 1.1 * rem, 0.5]], { size: 0.98, weight: 700, tone: "ink", force: true });
  if (view.otherScale) markOtherScale(f, view.otherScale);
  const broken = new Set(run.violations.filter((v) => v.step <= f.step).map((v) => f.stepX(v.step)));
  for (const x of broken) shape(f.layers.marks, "path.cross.wrong", { d: `M${x - 4} ${top - 4}l8 8m0-8l-8 8` });
  for (const { step } of run.stops) {
    const cx = f.stepX(step);
    if (!broken.has(cx) && !(view.bare && step > f.step))
      shape(f.layers.marks, step <= f.step ? "circle.ink" : "circle.ahead", { cx, cy: top, r: 0.26 * rem });
  }
  shape(f.layers.marks, "path.solid.ink", { d: `M${nowX - 6} ${top - 5}h12v8l-6 5l-6-5z` });
  const ticks = f.layout.ticks.filter((step) => step <= f.step || stopAt({ run, step })).map((step) => run.steps[step]);
  for (const time of new Set([...ticks, ...run.steps.slice(0, f.step)].map((s) => s.at))) {
    const x = f.x(time);
    if (x > f.left && x < f.right) f.labels.put(duration(time), [[x, top - 0.85 * rem, time ? 0.5 : 0.25]]);
  }
}

/** @param {Frame} f */
function numberStops(f) {
  let cx = 0;
  for (const [i, { step }] of f.run.stops.entries()) {
    cx = Math.max(f.stepX(step), cx + 1.3 * f.rem);
    shape(f.layers.marks, "circle.ink", { cx, cy: f.top - 4, r: 0.62 * f.rem });
    f.labels.put(`${i + 1}`, [[cx, f.top - 4, 0.5]], { tone: "inverse", weight: 700, force: true });
  }
}

/**
 * @param {Frame} f
 * @param {Words} text
 */
function markOtherScale(f, text) {
  f.names.put(say(text), [[0, f.top - 0.85 * f.rem]], { weight: 700, tone: "ink.other-scale", force: true });
  f.labels.taken.push(...f.names.taken.slice(-1));
}
