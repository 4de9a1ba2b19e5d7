// Maps a run's times to pixels. The axis is not linear: Go's package layout gives each gap between
// two instants a width in units, and this module scales the units to the figure.
import { laneNames, runs } from "./runs.js";

/**
 * @param {Run} run
 * @returns {Scale}
 */
function ownScale({ steps, layout }) {
  const units = [0];
  for (const gap of layout.gaps) units.push(units[units.length - 1] + gap);
  return { times: [...new Set(steps.map((step) => step.at))], units };
}

/**
 * Returns one scale for several runs, up to a time. Each gap is as wide as any of them needs.
 * @param {Run[]} group
 * @returns {Scale}
 */
function sharedScale(group, until = Infinity) {
  const scales = group.map(ownScale);
  const times = [...new Set(scales.flatMap((scale) => scale.times))].filter((time) => time <= until).sort((a, b) => a - b);
  const units = [0];
  for (let i = 1; i < times.length; i++) {
    const gaps = scales.map((scale) => unitsAt(scale, times[i]) - unitsAt(scale, times[i - 1]));
    units.push(units[i - 1] + Math.max(...gaps.filter(Number.isFinite)));
  }
  return { times, units };
}

/**
 * Returns the position of a time in units, or Infinity after the last instant.
 * @param {Scale} scale
 * @param {number} time
 */
export function unitsAt({ times, units }, time) {
  let low = 0;
  for (let high = times.length; high - low > 1;) {
    const middle = (low + high) >> 1;
    if (times[middle] <= time) low = middle;
    else high = middle;
  }
  if (time <= times[low]) return units[low];
  if (low + 1 === times.length) return Infinity;
  return units[low] + ((units[low + 1] - units[low]) * (time - times[low])) / (times[low + 1] - times[low]);
}

/** @param {Run} run */
const storyEndOf = ({ steps, layout }) => steps[layout.storyEnd].at;

/**
 * Returns the runs that share the scale of those shown, so that switching between them moves nothing.
 * @param {Run[]} shown
 */
const withSameScale = (shown) => [
  ...shown,
  ...runs.filter((run) => shown.some((other) => laneNames(run) === laneNames(other) && storyEndOf(run) === storyEndOf(other))),
];

/** The share of the width that a fixed axis leaves free for the labels at its end. */
const fixedMargin = 0.05;

/**
 * A step beyond the end of a fixed axis stands in its margin.
 * @param {Scale} scale
 * @param {View} view
 * @param {number} width
 * @returns {Fit}
 */
function fitFixed({ times, units }, { rem, now }, width) {
  const end = (width * (1 - fixedMargin)) / rem - 0.8;
  const scale = { times: [...times], units: units.map((unit) => (unit * end) / units[units.length - 1]) };
  if (now > times[times.length - 1]) {
    scale.times.push(now);
    scale.units.push(end + 1);
  }
  return { scale, unit: rem, offset: 0 };
}

/** The share of the width by which a run scrolls if it does not fit. */
const pageTurn = 0.75;

/**
 * Chooses a figure's scale, which does not depend on the step. The story fills the width, up to a right
 * margin for the current step's labels. Steps after the story's end are squeezed into that margin.
 * @param {View} view
 * @param {number} width right of the names
 * @returns {Fit}
 */
export function fitScale(view, width) {
  const { runs: shown, rem, now } = view;
  const { leastUnit } = measures;
  if (view.fixed) return fitFixed(view.fixed, view, width);
  const group = view.bare || view.run.layout.tagged ? shown : withSameScale(shown);
  const wanted = Math.max(...group.map(({ layout }) => layout.ahead));
  const ahead = Math.min(wanted * rem, width * (wanted > 10 ? 0.45 : 0.28));
  const room = width - ahead - 0.8 * rem;
  const { times, units } = view.scale ?? sharedScale(group, view.bare ? now : Infinity);
  const storyEnd = Math.max(...shown.map(storyEndOf));
  const all = units[units.length - 1];
  const story = view.bare ? all : unitsAt({ times, units }, storyEnd);
  const unit = room / (story || 1);
  if (unit < leastUnit && !view.bare && !view.printed) {
    const offset =
      Math.max(Math.ceil((unitsAt({ times, units }, now) * leastUnit - room) / (pageTurn * room)), 0) * pageTurn * room;
    return { scale: { times, units }, unit: leastUnit, offset, windowed: true };
  }
  const rest = Math.min((ahead - rem) / unit / (all - story), 1);
  return { scale: { times, units: units.map((u) => (u > story ? story + (u - story) * rest : u)) }, unit, offset: 0 };
}
