import { data, lastStep, runs } from "./runs.js";

/** Everything that the reader can change. Change it with `update`. */
export const state = {
  run: runs[0],
  step: 0,
  /** @type {RouteScreen | undefined} set if an edge has led here; where a crowd is folded, screens can share a step */
  screen: undefined,
  /** Whether the route has led into this variant from the one before. */
  follows: false,
  /** @type {Lang} */
  lang: data.lang || (navigator.language.startsWith("zh") ? "zh" : "en"),
  /** Whether the address names the language. */
  langChosen: false,
  /** @type {Run | undefined} */
  compared: undefined,
  /** @type {Cursor | undefined} the variant just left */
  ghost: undefined,
  /** @type {Question | undefined} */
  asking: undefined,
  /** @type {Map<Question, number | undefined>} the choices; none for a skipped question */
  guesses: new Map(),
  /** @type {Set<Question>} questions that stepping does not ask any more */
  passed: new Set(),
  /** @type {Set<Run>} */
  entered: new Set(),
  /** @type {Set<Run>} */
  finished: new Set(),
  /** Whether the lesson's ending takes the place of the run. */
  ending: false,
  /** @type {Move | undefined} takes the place of the run */
  move: undefined,
  /** @type {Set<GameOption>} */
  tried: new Set(),
  /** @type {boolean | undefined} whether the source is shown; undefined leaves it to the window's width */
  source: undefined,
  /** A run that the address names and the page lacks. */
  missing: "",
  presenting: false,
  blank: false,
  playing: false,
};

export const atEnd = () => state.step === lastStep(state.run);

/** @param {Partial<typeof state>} changes the page follows them, and any made since the last update */
export function update(changes = {}) {
  Object.assign(state, changes);
  document.dispatchEvent(new Event("lockstep"));
}

/**
 * Reports whether a run's outcome would give away the answer to a question that is still to come.
 * @param {Run} run
 */
export function isOpen(run) {
  if (state.ending || state.finished.has(run)) return false;
  if (state.move) return true;
  return (state.entered.has(run) ? [run] : runs).some((r) => r.questions.some((q) => !state.passed.has(q)));
}

/** @param {Run} run */
export const aboutOf = (run) => (run.spoiler && isOpen(run) ? undefined : run.about);
