// Clients that wait: for each other's rows, or as a crowd.
/** @import { Frame } from "./frame.js" */
import { shape } from "./dom.js";
import { arrowHead } from "./messages.js";
import { spans } from "./runs.js";
import { say } from "./text.js";

/**
 * A whole run has no now, so each client's last wait points at its blocker where it begins. A deadlock wins.
 * @param {Frame} f
 */
function drawPastWaits(f) {
  const waits = f.signs.filter(({ look, lane, to }) => look.part === "wait" && to >= 0 && to !== lane);
  const byLane = new Map([...waits, ...waits.filter(({ tone }) => tone === "wrong")].map((wait) => [wait.lane, wait]));
  for (const { lane, to, step, tone, forms } of byLane.values()) {
    const down = Math.sign(to - lane);
    const x = f.stepX(step);
    const y1 = f.ys[lane] + down * 0.4 * f.rem;
    const y2 = f.ys[to] - down * 0.4 * f.rem;
    const side = down * f.rem;
    const middle = (y1 + y2) / 2;
    shape(f.layers.marks, `path.cross.${tone}`, {
      d: `M${x + side / 2} ${y1}Q${x + 1.5 * side} ${middle} ${x + side / 2} ${y2}`,
    });
    shape(f.layers.marks, `path.solid.${tone}`, { d: arrowHead(x + side / 2, y2, Math.atan2(y2 - middle, -side), 10) });
    const y = f.ys[lane] - down * f.rem;
    f.labels.put(
      say(forms[0]),
      [
        [x, y, 0.5],
        [x, y],
        [x, y, 1],
      ],
      { tone, weight: 600, plate: "plate" },
    );
  }
}

/**
 * Draws an arrow from each blocked client to its blocker, right of now.
 * @param {Frame} f
 */
export function drawWaits(f) {
  if (f.view.whole) return drawPastWaits(f);
  const waits = f.signs.filter(({ look, end }) => look.part === "wait" && end > f.step);
  const x = f.nowX + 2 * f.rem;
  for (const wait of waits) {
    const { tone } = wait;
    const y1 = f.ys[wait.lane];
    const y2 = f.ys[wait.to];
    if (wait.to < 0 || y1 === y2) continue;
    const down = Math.sign(y2 - y1);
    const from = x + (3 + 1.4 * down) * f.rem;
    // An arrow ends at the blocker's own label if it waits too, and otherwise at its lock.
    const chained = waits.some((other) => other.lane === wait.to);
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
  const { lanes, home } = f.run;
  const lane = lanes.findIndex(({ role }) => role === "crowd");
  if (lane < 0 || !f.step) return;
  const height = f.heights[lane] * measures.heapShare;
  const floor = f.ys[lane] + height / 2;
  const level = (count = 0) => floor - (height * count) / f.layout.peak;
  const heaps = f.signs.filter(({ look }) => look.part === "heap");
  const outline = heaps.map((sign, i) => {
    const drop = heaps[i + 1]?.step === sign.end ? "" : `H${f.endX(sign)}V${floor}`;
    return `H${f.stepX(sign.step)}V${level(sign.count)}${drop}`;
  });
  shape(f.layers.bars, "path.crowd", { d: `M${f.x(0)} ${floor}${outline.join("")}z` });
  const wedges = spans(f.layout.wedges, f.step).filter(({ value }) => value);
  for (const [x, count] of new Map(wedges.map(({ from, value }) => [f.stepX(from), value]))) {
    const d = `M${x - f.fit.unit} ${f.ys[home]}L${x} ${floor}V${level(count)}z`;
    shape(f.layers.messages, "path.solid.ink", { d, opacity: x === f.nowX ? 1 : 0.3 });
  }
}
