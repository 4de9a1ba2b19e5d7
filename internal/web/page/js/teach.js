// Explains each sign where a reader first meets it. The browser's storage remembers which have been explained.
/** @import { Frame } from "./frame.js" */
import { boardOf } from "./board.js";
import { el, fill } from "./dom.js";
import { highlightSign, placeNote } from "./hint.js";
import { state } from "./state.js";
import { attempt } from "./storage.js";
import { say } from "./text.js";

const signsKey = "lockstep-signs";

const storedSigns = () => attempt(() => localStorage.getItem(signsKey))?.split(" ") ?? [];

const knownSigns = new Set(storedSigns());

/** @param {Run} run */
const unseenSigns = (run) => (run.signs ?? []).filter((sign) => !knownSigns.has(sign.kind));

/** @type {Map<Run, Map<number, FirstSign>>} by step; it stays, so that going back finds the same stops */
const signPlans = new Map();

/**
 * Chooses the step for each unseen sign of a run, as Go's route.Teach does.
 * @param {Run} run
 * @param {number} from the step at which the reader enters the run
 */
function planSigns(run, from) {
  const [signs, plan] = [unseenSigns(run), new Map()];
  for (const [i, sign] of signs.entries()) {
    const first = Math.max(sign.step, from);
    const options = run.halts.map((halt) => halt.step).filter((step) => step >= first);
    const guessing = run.halts.findLast((halt) => halt.step < first)?.asks;
    if (!guessing && signs[i + 1]?.step <= options[0]) options.unshift(first);
    const step = options.find((option) => !plan.has(option));
    if (step !== undefined) plan.set(step, sign);
  }
  return plan;
}

const teaches = () => !state.presenting && !state.compared && !state.ending;

/** Returns the halts of the current run, with a stop wherever a sign is explained. */
export function haltsWithSigns() {
  const { halts } = state.run;
  const added = [...signStops().keys()].filter((step) => !halts.some((halt) => halt.step === step));
  return [...halts, ...added.map((step) => /** @type {Halt} */ ({ step }))].sort((a, b) => a.step - b.step);
}

/** Returns the signs of the current run by the steps at which they are explained. */
function signStops() {
  if (!teaches() || state.move) return new Map();
  const plan = signPlans.get(state.run) ?? planSigns(state.run, state.step);
  signPlans.set(state.run, plan);
  return plan;
}

/**
 * Returns the sign to explain now. A move shows a whole run at once, so it explains the latest sign.
 * @returns {FirstSign | undefined}
 */
function taughtSign() {
  const { move, step } = state;
  if (!move) return signStops().get(step);
  return teaches() && move.struck ? unseenSigns(boardOf(move)).at(-1) : undefined;
}

/** Records that the reader has seen the current sign, on leaving it. */
export function learnSign() {
  const sign = taughtSign();
  if (!sign || !document.querySelector(".sign-note")) return;
  knownSigns.add(sign.kind);
  // If this fails, the next page explains it again.
  attempt(() => localStorage.setItem(signsKey, [...new Set([...storedSigns(), sign.kind])].join(" ").trim()));
}

/**
 * Draws a figure, and explains the current sign if it is visible. Where the figure has no room for the
 * sentence, that goes below it.
 * @param {HTMLElement} box
 * @param {() => Frame} draw fills the box
 */
export function drawExplained(box, draw) {
  const [frame, sign] = [draw(), taughtSign()];
  const glow = sign && highlightSign(frame, sign);
  if (!glow) return frame;
  const note = el("b.sign-note", say(sign.sentence));
  if (placeNote(box, frame, note, glow, sign.lane)) return frame;
  fill(box).after(note);
  const smaller = draw();
  highlightSign(smaller, sign);
  return smaller;
}
