// The figure of a dial's position, on an axis that stays.
import { drawFigure } from "./figure.js";
import { signOf, stepAt } from "./runs.js";

/** @type {Map<Position, Run>} */
const sketchedRuns = new Map();

/**
 * Returns a position's run, with only the fields that a figure reads.
 * @param {Position} position
 * @returns {Run}
 */
export function sketched(position) {
  const { lanes, home, layout, times, drawn } = position.sketch;
  /** @type {any} */
  const run = sketchedRuns.get(position) ?? {
    lanes,
    home,
    steps: times.map((at, i) => ({ at, lane: 0, peer: 0, ...drawn[i] })),
    layout: {
      ...layout,
      signs: layout.signs.map(signOf),
      current: times.map((_, i) => position.stops.find(({ step }) => step === i)?.current ?? []),
    },
  };
  sketchedRuns.set(position, run);
  return run;
}

/**
 * Appends the figure of a position, and returns its frame.
 * @param {HTMLElement} box
 * @param {Pick<View, "width" | "height" | "rem">} size
 * @param {Round} round
 * @param {number} index
 * @param {number} [stop] the step to draw up to; none draws the whole run
 */
export function drawPosition(box, size, { positions }, index, stop) {
  const run = sketched(positions[index]);
  const { fixed } = positions[index].sketch.layout;
  const whole = stop === undefined;
  const now = whole ? fixed.times[fixed.times.length - 1] : run.steps[stop].at;
  const runs = positions.map(sketched);
  return drawFigure(box, { run, step: stop ?? stepAt(run, now), now, runs, fixed, whole, ...size });
}
