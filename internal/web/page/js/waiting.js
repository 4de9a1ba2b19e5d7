// Clients that wait: for each other's rows, or as a crowd.
/** @import { Frame } from "./frame.js" */
import { shape } from "./dom.js";
import { arrowHead } from "./messages.js";
import { spans, valueAt } from "./runs.js";
import { say } from "./text.js";
import { words } from "./words.js";

/**
 * Draws an arrow from each blocked client to its blocker, right of now.
 * @param {Frame} f
 */
export function drawWaits(f) {
  const waits = valueAt(f.run.waits, f.step) ?? [];
  const plate = f.laneHeight > 2 * f.rem ? "pill" : "plate";
  const x = f.nowX + 2 * f.rem;
  for (const wait of waits) {
    const tone = wait.circle ? "wrong" : "belief";
    const [y1, y2] = [f.ys[wait.lane], f.ys[wait.for]];
    f.labels.put(say(wait.text), [[x, y1]], { size: 0.86, weight: 600, plate, tone });
    if (wait.for < 0 || y1 === y2) continue;
    const down = Math.sign(y2 - y1);
    const from = x + (3 + 1.4 * down) * f.rem;
    // An arrow ends at the blocker's own label if it waits too, and otherwise at its lock.
    const chained = waits.some((other) => other.lane === wait.for);
    const [endX, endY] = chained ? [from, y2 - down * 0.95 * f.rem] : [f.nowX + f.rem, y2];
    const [bendX, bendY] = chained ? [from + down * 1.5 * f.rem, (y1 + y2) / 2] : [from, y2];
    shape(f.marks, `path.cross.${tone}`, { d: `M${from} ${y1 + down * 0.6 * f.rem}Q${bendX} ${bendY} ${endX} ${endY}` });
    shape(f.marks, `path.solid.${tone}`, { d: arrowHead(endX, endY, Math.atan2(endY - bendY, endX - bendX), 10) });
  }
  for (const wait of waits) f.labels.avoid(x, f.ys[wait.lane], x + 5 * f.rem, f.ys[wait.for]);
}

/**
 * Draws the crowd's row: an area for those who wait, and a wedge for each mass wake-up.
 * @param {Frame} f
 */
export function drawCrowd(f) {
  const { lanes, crowd, steps, home } = f.run;
  if (!crowd || !f.step) return;
  const { waiting, woken } = crowd;
  const lane = lanes.findIndex(({ role }) => role === "crowd");
  const y = f.ys[lane];
  const height = f.heights[lane] * 0.76;
  const floor = y + height / 2;
  const most = Math.max(1, ...[...(waiting ?? []), ...(woken ?? [])].map(([, count]) => count));
  const outline = spans(waiting, f.step).map(({ from, value }) => `H${f.stepX(from)}V${floor - (height * value) / most}`);
  shape(f.bars, "path.holds", { d: `M${f.x(0)} ${floor}${outline.join("")}H${f.nowX}V${floor}z` });
  for (const [at, count] of new Map(f.stretches(woken).map(({ from, value }) => [steps[from].at, value]))) {
    if (count < 3 || home < 0) continue;
    const d = `M${f.x(at) - f.unit} ${f.ys[home]}L${f.x(at)} ${floor}v${(-height * count) / most}z`;
    shape(f.messages, "path.solid.ink", { d, opacity: at === f.view.now ? 1 : 0.3 });
  }
  const [wait, wake] = [waiting, woken].map((track) => valueAt(track, f.step) ?? 0);
  if (wake)
    f.labels.put(say(words.woken, wake), [[f.nowX + 0.6 * f.rem, y]], { size: 1.5, weight: 700, tone: "ink", force: true });
  if (wait > wake)
    f.labels.put(
      say(words.waiting, wait),
      [
        [f.nowX - f.unit - f.rem, floor - 0.8 * f.rem, 1],
        [f.nowX + f.rem, y],
      ],
      { size: 1, weight: 700, tone: "ink.bare" },
    );
}
