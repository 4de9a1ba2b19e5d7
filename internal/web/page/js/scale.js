// Elastic time: a millisecond stays visible beside half a minute.

/** @param {Run} run */
function notableTimes(run) {
  const tracks = [...run.lines.map((line) => line.lane), ...run.lanes.flatMap((lane) => [lane.status, lane.state])];
  const steps = [...tracks.flatMap((track) => track?.map(([step]) => step) ?? []), ...run.stops.map((stop) => stop.step)];
  return steps.map((step) => run.steps[step].at);
}

/**
 * Returns one scale for the instants of all given runs, up to a time.
 * @param {Run[]} group
 * @returns {Scale}
 */
export function scaleOf(group, until = Infinity) {
  const instants = new Set(group.flatMap((run) => run.steps.map((step) => step.at)));
  const times = [...instants].filter((time) => time <= until).sort((a, b) => a - b);
  const gaps = times.slice(1).map((time, i) => (time - times[i] <= 2 ? 1 : 1 + 0.62 * Math.log10(time - times[i])));
  const notable = new Set(group.flatMap(notableTimes));
  const long = times.length > 70 || group.some((run) => run.crowd);
  const units = [0];
  for (let end = 1; end < times.length; end++) {
    if (!notable.has(times[end]) && end < gaps.length) continue;
    const stretch = gaps.slice(units.length - 1, end);
    // The first and last gap keep their width: they hold the messages around a change.
    const inner = stretch.slice(1, -1);
    const factor = long && inner.length > 4 ? 4 / inner.reduce((a, b) => a + b) : 1;
    for (const [i, gap] of stretch.entries()) units.push(units[units.length - 1] + gap * (i && i <= inner.length ? factor : 1));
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
export function squeezed(scale, from, to, most) {
  const [start, end] = [unitsAt(scale, from), unitsAt(scale, to)];
  const excess = end - start - most;
  if (excess <= 0) return scale;
  const stretch = end - start - Math.min(2, most / 3);
  return { ...scale, units: scale.units.map((u) => u - excess * Math.min(Math.max((u - start) / stretch, 0), 1)) };
}
