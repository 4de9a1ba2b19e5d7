// Clients that wait: for each other's rows, or as a crowd.
/** @import { Frame } from "./frame.js" */
import { shape } from "./dom.js";
import { arrowHead } from "./messages.js";
import { spans, valueAt } from "./runs.js";

/**
 * Draws an arrow from each blocked client to its blocker, right of now.
 * @param {Frame} f
 */
export function drawWaits(f) {
  const waits = valueAt(f.run.waits, f.step) ?? [];
  const x = f.nowX + 2 * f.rem;
  for (const wait of waits) {
    const tone = wait.circle ? "wrong" : "belief";
    const [y1, y2] = [f.ys[wait.lane], f.ys[wait.for]];
    if (wait.for < 0 || y1 === y2) continue;
    const down = Math.sign(y2 - y1);
    const from = x + (3 + 1.4 * down) * f.rem;
    // An arrow ends at the blocker's own label if it waits too, and otherwise at its lock.
    const chained = waits.some((other) => other.lane === wait.for);
    const [endX, endY] = chained ? [from, y2 - down * 0.95 * f.rem] : [f.nowX + f.rem, y2];
    const [bendX, bendY] = chained ? [from + down * 1.5 * f.rem, (y1 + y2) / 2] : [from, y2];
    shape(f.layers.marks, `path.cross.${tone}`, { d: `M${from} ${y1 + down * 0.6 * f.rem}Q${bendX} ${bendY} ${endX} ${endY}` });
    shape(f.layers.marks, `path.solid.${tone}`, { d: arrowHead(endX, endY, Math.atan2(endY - bendY, endX - bendX), 10) });
    f.labels.avoid(x, y1, x + 5 * f.rem, y2);
  }
}

/**
 * Draws the crowd's row: an area for those who wait, and a wedge for each mass wake-up.
 * @param {Frame} f
 */
export function drawCrowd(f) {
  const { lanes, crowd, home } = f.run;
  if (!crowd || !f.step) return;
  const lane = lanes.findIndex(({ role }) => role === "crowd");
  const floor = f.ys[lane] + f.heights[lane] * 0.38;
  const level = (count = 0) => floor - (f.heights[lane] * 0.76 * count) / Math.max(crowd.peak, 1);
  const outline = spans(crowd.waiting, f.step).map(({ from, value }) => `H${f.stepX(from)}V${level(value)}`);
  shape(f.layers.bars, "path.crowd", { d: `M${f.x(0)} ${floor}${outline.join("")}H${f.nowX}V${floor}z` });
  const wedges = spans(f.layout.wedges, f.step).filter(({ value }) => value);
  for (const [x, count] of new Map(wedges.map(({ from, value }) => [f.stepX(from), value]))) {
    const d = `M${x - f.fit.unit} ${f.ys[home]}L${x} ${floor}V${level(count)}z`;
    shape(f.layers.messages, "path.solid.ink", { d, opacity: x === f.nowX ? 1 : 0.3 });
  }
}
