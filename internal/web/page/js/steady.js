// What a slider's figure has of its own: an even axis, which stays the same while the run changes.
/** @import { Frame } from "./frame.js" */
/** @import { Spot } from "./labels.js" */
import { duration } from "./text.js";

/**
 * Draws round times, and names the instant of the headline.
 * @param {Frame} f
 */
export function drawSteadyAxis(f) {
  const { now, steady } = f.view;
  const y = f.top - 0.6 * f.rem;
  const at = steady?.at ?? now;
  f.labels.put(duration(at), [[f.x(at), y, 0.5]], { size: 0.86, weight: 700, tone: "ink", force: true });
  const least = (now * (f.narrow ? 4.5 : 6) * f.rem) / (f.nowX - f.left);
  const pitch = [1, 2, 5, 10].map((n) => n * 10 ** Math.floor(Math.log10(least))).find((n) => n >= least) ?? now;
  for (let time = 0; time <= now; time += pitch) {
    const spots = [0.5, 0.25, 0.9].map((anchor) => /** @type {Spot} */ ([f.x(time), y, anchor]));
    f.labels.put(duration(time), time && time < now ? spots.slice(0, 1) : spots);
  }
}
