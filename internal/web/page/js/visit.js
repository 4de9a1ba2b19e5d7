// What the reader has done on this page, kept in the history so that a reload goes on as it would have.
import { runs } from "./runs.js";
import { state } from "./state.js";

export function savedVisit() {
  const { follows, finished, more, dials, visited, tried, revealed, answers, broke } = state;
  return {
    finished: [...finished].map((run) => run.name),
    kept: { follows, more, dials, visited, tried, revealed, answers, broke },
  };
}

export function restoreVisit() {
  Object.assign(state, history.state?.kept);
  for (const run of runs) if (history.state?.finished?.includes(run.name)) state.finished.add(run);
}

/** Starts the lesson afresh. The score stays, because the reader knows the answers. */
export function forgetVisit() {
  for (const seen of [state.passed, state.guesses, state.entered, state.finished, state.visited, state.tried]) seen.clear();
  state.dials = {};
}
