// Explains each sign where a reader first meets it. The browser's storage remembers which have been explained.
/** @import { Frame } from "./frame.js" */
import { boardOf } from "./board.js";
import { el } from "./dom.js";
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
  if (!sign) return;
  knownSigns.add(sign.kind);
  // If this fails, the next page explains it again.
  attempt(() => localStorage.setItem(signsKey, [...new Set([...storedSigns(), sign.kind])].join(" ").trim()));
}

/**
 * Rings the current sign, and puts its sentence beside it, or else over the axis.
 * @param {HTMLElement} box
 * @param {Frame} frame
 * @param {number} zoom pixels to a unit of the frame
 */
export function explainSign(box, frame, zoom) {
  const sign = taughtSign();
  if (!sign) return;
  const [ring, note] = [el("span.sign-ring"), el("b.sign-note", say(sign.sentence))];
  const drop = ["request", "path", "ghost"].includes(sign.kind) ? frame.barHeight : 0; // these leave their lane
  const [x, y] = [frame.x(frame.run.steps[sign.step].at) * zoom, (frame.ys[sign.lane] + drop) * zoom];
  Object.assign(ring.style, { left: `${x}px`, top: `${y}px` });
  box.append(ring, note);
  const left = (frame.nowX + 2 * frame.rem) * zoom;
  const beside = left + note.offsetWidth < box.clientWidth;
  Object.assign(note.style, { left: `${beside ? left : 0}px`, top: `${beside ? y - note.offsetHeight / 2 : 0}px` });
}
