// What each client believes: bars up to now, and the rest of its lease.
/** @import { Frame } from "./frame.js" */
import { set, shape } from "./dom.js";
import { valueAt } from "./runs.js";
import { duration, say } from "./text.js";
import { words } from "./words.js";

let patterns = 0; // ids must differ between the figures of a page

/** @param {Frame} f */
export function drawBeliefs(f) {
  const id = `hatch${patterns++}`;
  const pattern = shape(f.ground, "pattern", {
    id,
    width: 7,
    height: 7,
    patternUnits: "userSpaceOnUse",
    patternTransform: "rotate(45)",
  });
  shape(pattern, "rect", { width: 7, height: 7 });
  shape(pattern, "path", { d: "M2 0v7" });
  const hatching = { fill: `url(#${id})` };
  for (const [i, lane] of f.run.lanes.entries()) {
    const y = f.ys[i];
    for (const { value, from, to, x1, x2 } of f.stretches(lane.status)) {
      if (value === "waits") {
        shape(f.bars, "path.waits", { d: `M${x1} ${y}H${x2}` });
        if (to === undefined && valueAt(lane.woken, f.step))
          f.labels.put(say(words.isWoken), [[f.nowX + f.rem, y]], { tone: "ink", weight: 700, size: 0.86 });
        continue;
      }
      const fresh = from === f.step ? ".fresh" : "";
      const bar = f.box(value, i, x1, Math.max(x2, x1 + 2));
      const promise = to === undefined && value !== "works" && drawRestOfLease(f, i, value, fresh);
      if (value === "holds") {
        drawModes(f, i, x1, x2);
      } else if (value === "wrong") {
        set(bar, hatching);
        if (promise) set(promise, hatching);
        const size = Math.max(f.barHeight * 0.42, 7) / 12;
        const badge = shape(f.marks, `g.badge${fresh}`, { transform: `translate(${x1} ${y})scale(${size})` });
        shape(badge, "circle.wrong", { r: 12 });
        shape(badge, "path", { d: "M-6-3H6M-6 3H6M3-7-3 7" });
      } else if (value === "works") {
        const look = { tone: "wrong", weight: 600 };
        const inside = x2 - Math.max(x1, f.left) > f.labels.width(say(words.leaseOver), look) + 2 * f.rem;
        if (inside || to === undefined)
          f.labels.put(say(words.leaseOver), [inside ? [x2 - 5, y, 1] : [x2 + 0.7 * f.rem, y]], look);
      }
    }
  }
}

/**
 * Repaints a bar: hollow for a read lock, and solid for a write lock.
 * @param {Frame} f
 * @param {number} i the lane
 * @param {number} left
 * @param {number} right
 */
function drawModes(f, i, left, right) {
  for (const { value, x1, x2 } of f.stretches(f.run.lanes[i].mode)) {
    if (x1 <= right && x2 > left) f.box(`holds.${value[0]}`, i, Math.max(x1, left), Math.min(x2, right));
  }
}

/**
 * @param {Frame} f
 * @param {number} i the lane
 * @param {string} belief holds or wrong
 * @param {string} fresh a class if the belief begins with this step
 */
function drawRestOfLease(f, i, belief, fresh) {
  const lane = f.run.lanes[i];
  const until = valueAt(lane.until, f.step) ?? 0;
  const ahead = until > f.view.now;
  const wrong = belief === "wrong";
  const look = { size: 0.82, plate: "plate", ...(wrong && { tone: "wrong", weight: 700 }) };
  const text = wrong ? (ahead ? words.countsOnUntil : words.countsOn) : ahead ? words.lease : "";
  const mode = wrong ? "" : valueAt(lane.mode, f.step);
  const forms = mode
    ? [ahead ? say(words.modeUntil, say(mode), duration(until)) : "", say(words.mode, say(mode))]
    : [say(text, f.nameOf(lane, 8 * f.rem, look), duration(until))];
  for (const form of [...forms, ahead ? say(words.until, duration(until)) : ""]) {
    if (f.labels.put(form, [[f.nowX + f.rem, f.ys[i]]], look)) break;
  }
  return ahead && f.box(`promise.${belief}${mode ? `.${mode[0]}` : ""}${fresh}`, i, f.nowX, Math.min(f.x(until), f.right + 2));
}
