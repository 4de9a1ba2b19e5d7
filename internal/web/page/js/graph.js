// Look-ups in the graph of screens that Go's package route has laid out.
import { progressOf } from "./progress.js";
import { data, runNamed, unpack } from "./runs.js";
import { state } from "./state.js";

/** @type {Graph} */
export const graph = unpack(data.way);

const screens = () => [...graph.screens, ...(state.run.screens ?? [])];

/** @param {string} id */
export const screenOf = (id) => /** @type {RouteScreen} */ (screens().find((screen) => screen.id === id));

/** @param {RouteScreen} screen of a variant */
export const runOf = (screen) => /** @type {Run} */ (runNamed(screen.variant ?? ""));

/**
 * Returns the reader's screen or, between two screens, the earlier one.
 * @returns {{screen: RouteScreen, on: boolean}}
 */
export function here() {
  const { run, step, asking, ending, follows } = state;
  /** @param {RouteScreen} s */
  const reached = (s) => {
    if (ending || s.kind === "ending") return ending && s.kind === "ending";
    return !s.leg && runOf(s) === run && s.step + (s.question && !asking ? 1 : 0) <= step;
  };
  const past = screens().filter(reached);
  const screen = /** @type {RouteScreen} */ (state.screen ?? past.findLast((s) => !!s.follows === follows) ?? past.at(-1));
  return { screen, on: ending || !!screen.leg || (screen.step === step && !screen.question === !asking) };
}

/** @param {RouteScreen} screen */
const isDone = (screen) => state.presenting || progressOf(data.lesson ?? "").done || state.finished.has(runOf(screen));

/**
 * Returns the first open edge of a way.
 * @param {Edge[]} [way]
 */
export const edgeOf = (way) => way?.find(({ unless }) => !unless?.map(screenOf).some(isDone));

/**
 * Returns the step at which the route enters a run.
 * @param {Run} run
 */
export const openingOf = (run) => graph.screens.find((screen) => !screen.leg && runOf(screen) === run)?.step ?? 0;
