// The rows of a figure, with their names.
/** @import { Frame } from "./frame.js" */
import { shape } from "./dom.js";
import { isClient } from "./frame.js";
import { valueAt } from "./runs.js";
import { say } from "./text.js";

/** @type {Partial<Record<Lane["role"], string>>} */
const nameTones = { store: "truth", monitor: "quiet", state: "quiet" };

/** @param {Frame} f */
export function drawLanes(f) {
  const { lanes } = f.run;
  for (const [i, lane] of lanes.entries()) {
    if (lane.role === "wall") continue;
    if (!isClient(lane) && (i === 0 || isClient(lanes[i - 1]))) {
      const end = f.tops[lanes.findIndex(({ role }, j) => j > i && role === "wall")] ?? f.bottom;
      const y = lane.role === "free" ? f.ys[i] : f.tops[i]; // a free lock rests on top of the servers
      shape(f.layers.ground, "rect.servers", { y, width: f.right, height: end - y, rx: 7 });
    }
    if (lane.role === "free") continue;
    shape(f.layers.ground, "path.rule", { d: `M${f.left} ${f.ys[i]}H${f.right}` });
    drawName(f, lane, i);
  }
}

/**
 * @param {Frame} f
 * @param {Lane} lane
 * @param {number} i
 */
function drawName(f, lane, i) {
  const process = valueAt(lane.state, f.step);
  const x = f.narrow ? 0 : 0.35 * f.rem;
  const room = f.left - x - 0.6 * f.rem;
  const dagger = process === "crashed" ? " †" : "";
  const forms = [lane.name, ...(lane.short ?? [])].map((form) => say(form) + dagger);
  const name = forms.find((form) => f.names.width(form, { size: 0.76, weight: 700 }) <= room) ?? forms[forms.length - 1];
  const fitting = (room - 1) / f.names.width(name, { size: 1, weight: 700 });
  const size = Math.min(lane.role === "client" ? 1.5 : 1, Math.max(0.76, (1.16 * (f.ys[i] - f.tops[i])) / f.rem), fitting);
  const tone = nameTones[lane.role] ?? "ink";
  const look = { size, weight: 700, tone, force: true };
  f.names.put(name, [[x, f.ys[i]]], look);
  const used = f.names.width(name, look) + size * f.rem * 0.5 + 1;
  const doing = process === "paused" ? say(words.paused) : say(valueAt(lane.verb, f.step));
  if (f.names.width(doing, {}) <= room - used && !f.ended) f.names.put(doing, [[x + used, f.ys[i]]], { force: true });
}
