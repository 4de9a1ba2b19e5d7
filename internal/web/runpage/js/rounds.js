// The runs of a dial's rounds, on an axis that stays.
import { roundRuns, stepAt, withObjects } from "./runs.js";

/**
 * Decodes the runs of a dial's positions.
 * @param {Pick<Duel, "rounds">} duel
 */
export function addRounds({ rounds }) {
  for (const [round, { label, positions }] of Object.entries(rounds)) {
    /** @type {Run[]} */
    const family = [];
    for (const position of positions) {
      const plain = position.run ?? position.sketch;
      if (!plain) continue;
      position.run = withObjects(Object.assign({ stops: [], questions: [], title: label, round, family }, plain));
      family.push(position.run);
    }
    roundRuns.push(...family);
  }
}

/**
 * Returns the view of all of a round's run, without its size.
 * @param {Run} run
 */
export function wholeView(run) {
  const { fixed } = run.layout;
  const now = fixed.times[fixed.times.length - 1];
  return { run, step: stepAt(run, now), now, runs: run.family ?? [run], fixed, whole: true };
}
