// What the reader has done on this page. The history keeps it for a reload, and the storage keeps the bookmark for another day.
import { rebuildGames } from "./puzzle.js";
import { asRecord, bookmarkIn, recordBookmark } from "./reader.js";
import { data, runs } from "./runs.js";
import { state } from "./state.js";

export function savedVisit() {
  const { follows, finished, more, dials, marks, checked, games, tried, revealed } = state;
  return {
    finished: [...finished].map((run) => run.name),
    kept: { follows, more, dials, marks, checked, games, tried: [...tried], revealed: [...revealed] },
  };
}

/** @param {Record<string, unknown> | null} visit as from savedVisit */
export function restoreVisit(visit) {
  Object.assign(state, visit?.kept);
  Object.assign(state, { tried: new Set(state.tried), revealed: new Set(state.revealed) });
  rebuildGames();
  for (const run of runs) if (Array.isArray(visit?.finished) && visit.finished.includes(run.name)) state.finished.add(run);
}

/** @param {string} [address] none at the ending, after which the lesson opens at its start again */
export function saveBookmark(address) {
  recordBookmark(data.lesson, address ? { address, follows: state.follows, edition: data.edition, ...savedVisit() } : undefined);
}

/**
 * Returns to where the reader left the lesson, and reports whether there is one. Dials and guesses are
 * indexes into the page's data, so another edition keeps only the games.
 * @param {(address: string) => void} open
 */
export function resumeVisit(open) {
  const bookmark = bookmarkIn(data.lesson);
  if (!bookmark) return false;
  const { games } = asRecord(bookmark.kept);
  restoreVisit(bookmark.edition === data.edition ? bookmark : { ...bookmark, kept: { games } });
  open(bookmark.address);
  state.follows = bookmark.follows === true;
  return true;
}

/** Starts the lesson afresh. The reader still knows the answers. */
export function forgetVisit() {
  for (const seen of [state.passed, state.guesses, state.entered, state.finished, state.tried]) seen.clear();
  Object.assign(state, { dials: {}, marks: {}, checked: {}, games: {} });
}
