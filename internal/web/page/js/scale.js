// Fits the elastic time of Go's package layout to a figure's width.
import { laneNames, lastStep, runs, stepAt, valueAt } from "./runs.js";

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
  for (let high = times.length; high - low > 1; ) {
    const middle = (low + high) >> 1;
    if (times[middle] <= time) low = middle;
    else high = middle;
  }
  if (time <= times[low]) return units[low];
  if (low + 1 === times.length) return Infinity;
  return units[low] + ((units[low + 1] - units[low]) * (time - times[low])) / (times[low + 1] - times[low]);
}

/**
 * Returns a scale on which the stretch between two times takes at most so many units. Its last
 * two gaps keep their width if they can: they hold the messages that lead to the present.
 * @param {Scale} scale
 * @param {number} from
 * @param {number} to
 * @param {number} most
 * @returns {Scale}
 */
function squeezed(scale, from, to, most) {
  const [start, end] = [unitsAt(scale, from), unitsAt(scale, to)];
  const excess = end - start - most;
  if (excess <= 0) return scale;
  const stretch = end - start - Math.min(2, most / 3);
  return { ...scale, units: scale.units.map((u) => u - excess * Math.min(Math.max((u - start) / stretch, 0), 1)) };
}

/**
 * Chooses a figure's scale. All variants with the same lanes share one, so that switching between
 * them moves nothing. A run that needs a window is shown whole at its end, and when it is bare.
 * @param {View} view
 * @param {number} width right of the names
 * @param {boolean} narrow
 * @returns {Fit}
 */
export function fitScale(view, width, narrow) {
  const { run, rem, now } = view;
  if (view.steady) return { scale: { times: [0, now], units: [0, width / rem - 1.5] }, unit: rem, offset: 0 };
  if (view.bare) return fitWhole(sharedScale(view.runs, now), width - Math.min(11 * rem, view.width / 4), rem);
  const { tagged } = run.layout;
  const room = width - 3.4 * rem;
  const [onPhone, elsewhere] = tagged ? [16, 5] : [40, 23]; // the least pixels of a unit; a statement takes several
  const least = narrow ? onPhone : elsewhere;
  const alike = runs.filter((r) => view.runs.some((shown) => laneNames(shown) === laneNames(r)));
  const shared = sharedScale(tagged ? view.runs : alike);
  if (lengthOf(shared) * least <= room) return fitWhole(shared, room, rem);
  const ended = view.step === lastStep(run) && view.runs.every((r) => r.steps[lastStep(r)].at <= now);
  return ended ? fitWhole(sharedScale(view.runs), room, rem) : fitWindow(view, shared, least, room, narrow);
}

/** @param {Scale} scale */
const lengthOf = ({ units }) => units[units.length - 1];

/**
 * @param {Scale} scale
 * @param {number} room
 * @param {number} rem
 */
const fitWhole = (scale, room, rem) => ({ scale, unit: Math.min(room / (lengthOf(scale) || 1), 7 * rem), offset: 0 });

/**
 * Scrolls to now, and squeezes the time since the latest cause until that is in view too.
 * @param {View} view
 * @param {Scale} whole
 * @param {number} unit
 * @param {number} room the window's width
 * @param {boolean} narrow
 */
function fitWindow({ runs: shown, now, rem }, whole, unit, room, narrow) {
  const cause = Math.min(...shown.map((run) => valueAt(run.layout.cause, stepAt(run, now)) ?? now));
  const lead = (narrow ? 0.6 : 3) * rem; // shows what the fault interrupted
  const needed = (unitsAt(whole, now) - unitsAt(whole, cause)) * unit + lead;
  const behind = narrow ? Math.min(Math.max(needed, 0.3 * room), 0.55 * room) : 0.6 * room;
  const scale = squeezed(whole, cause, now, (behind - lead) / unit);
  const furthest = lengthOf(scale) * unit - room + 12 * rem; // leaves room for the last caption
  return { scale, unit, offset: Math.max(0, Math.min(unitsAt(scale, now) * unit - behind, furthest)), windowed: true };
}
