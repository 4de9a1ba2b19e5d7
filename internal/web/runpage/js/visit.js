// What the reader has done on this page. The history keeps it for a reload, and the storage keeps the bookmark for another day.
import { rebuildGames } from "./puzzle.js";
import { asRecord, bookmarkIn, recordBookmark } from "./reader.js";
import { data, runs } from "./runs.js";
import { state } from "./state.js";

export function savedVisit() {
  const { follows, finished, more, dials, marks, checked, games, tried, revealed } = state;
  return {
    edition: data.edition,
    finished: [...finished].map((run) => run.name),
    kept: { follows, more, dials, marks, checked, games, tried: [...tried], revealed: [...revealed] },
  };
}

/**
 * Dials and guesses are indexes into the page's data, so a visit to another edition loses them.
 * @param {Record<string, unknown> | null} visit as from savedVisit
 */
export function restoreVisit(visit) {
  const kept = asRecord(visit?.kept);
  const { games = state.games, more = state.more } = kept;
  Object.assign(state, visit?.edition === data.edition ? kept : { games, more });
  Object.assign(state, { tried: new Set(state.tried), revealed: new Set(state.revealed) });
  rebuildGames();
  for (const run of runs) if (Array.isArray(visit?.finished) && visit.finished.includes(run.name)) state.finished.add(run);
}

/** @param {string} [address] none at the ending, after which the lesson opens at its start again */
export function saveBookmark(address) {
  recordBookmark(data.lesson, address ? { address, follows: state.follows, ...savedVisit() } : undefined);
}

/**
 * Returns to where the reader left the lesson, and reports whether there is one.
 * @param {(address: string) => void} open
 */
export function resumeVisit(open) {
  const bookmark = bookmarkIn(data.lesson);
  if (!bookmark) return false;
  restoreVisit(bookmark);
  open(bookmark.address);
  state.follows = bookmark.follows === true;
  return true;
}

/** Starts the lesson afresh. The reader still knows the answers. */
export function forgetVisit() {
  for (const seen of [state.passed, state.guesses, state.entered, state.finished, state.tried]) seen.clear();
  Object.assign(state, { dials: {}, marks: {}, checked: {}, games: {} });
}
