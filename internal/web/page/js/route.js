// Walks the route that Go has laid out: the moves, the halts of each variant, the ending, the next lesson.
import { inLanguage } from "./address.js";
import { isSettled, legs, openMove, showMe, showMove, strike, tryAgain } from "./game.js";
import { go, showEnding } from "./moves.js";
import { recordProgress } from "./progress.js";
import { data, route, runNamed } from "./runs.js";
import { state } from "./state.js";
import { haltsWithSigns, learnSign } from "./teach.js";
import { say, titleOf } from "./text.js";
import { words } from "./words.js";

/** @param {Halt} halt */
const questionOf = ({ asks }) => (asks ? state.run.questions[asks - 1] : undefined);

/**
 * Returns a positive number for a halt ahead, and a negative one for a halt behind. A question follows its step.
 * @param {Halt} halt
 */
function distanceTo(halt) {
  const asked = state.asking ? state.run.questions.indexOf(state.asking) + 1 : 0;
  return halt.step - state.step || (halt.asks ?? 0) - asked;
}

function nextHalt(halts = haltsWithSigns()) {
  return halts.find((halt) => {
    const question = questionOf(halt);
    return distanceTo(halt) > 0 && !(question && (state.compared || state.passed.has(question)));
  });
}

/** @param {Halt} halt */
const rest = (halt) => go(halt.step, { asking: questionOf(halt) });

/** @param {Leg} leg */
const runOfLeg = (leg) => /** @type {Run} */ (runNamed(leg.variant));

/** Returns the index of the current leg, or -1 off the route. */
const legIndex = () => legs.findIndex((leg) => leg.game === state.move?.game && (leg.game || runOfLeg(leg) === state.run));

/**
 * Opens a leg. A variant skips its opening if the rematch has just said what is new in it.
 * @param {Leg} leg
 */
function enter(leg) {
  if (leg.game) return openMove(leg.game);
  const run = runOfLeg(leg);
  const introduced = leg.introduced && state.move;
  Object.assign(state, { run, step: run.opening, compared: undefined, asking: undefined });
  rest((introduced && nextHalt(run.halts)) || { step: run.opening });
}

/** Returns the leg after the current one. From off the route, it is the first variant not yet finished. */
function nextLeg() {
  const index = legIndex();
  return index < 0 ? legs.find((leg) => !leg.game && !state.finished.has(runOfLeg(leg))) : legs.at(index + 1);
}

export function leaveLeg() {
  const leg = nextLeg();
  if (!state.move) state.finished.add(state.run);
  if (leg) enter(leg);
  else showEnding();
}

/** @param {Leg} [leg] none is the ending */
function labelOfLeg(leg) {
  if (!leg) return say(words.toEnd);
  if (leg.game) return say(leg.game.rematch ? words.attackFix : words.yourMove);
  if (state.move) return say(words.goOn);
  return say(route.includes(state.run) ? words.nowWith : words.backTo, titleOf(runOfLeg(leg)));
}

function startAgain() {
  for (const seen of [state.passed, state.guesses, state.entered, state.finished, state.tried]) seen.clear();
  enter(legs[0]);
}

/**
 * Returns what the dark button does now. Pressing only that button shows the whole lesson.
 * @returns {{text: string, run(): void}}
 */
export function nextAction() {
  const { asking, step, ending, move, presenting } = state;
  const { next } = data;
  if (ending && next)
    return { text: say(next.text), run: () => location.assign(inLanguage(next.href) + (presenting ? "&present=1" : "")) };
  if (ending) return { text: say(words.again), run: startAgain };
  if (move && !move.struck && presenting) return { text: say(words.showMe), run: showMe }; // a clicker cannot choose
  if (move && !move.struck) return { text: say(move.game.action), run: () => strike(move.index) };
  if (move && !isSettled(move)) return { text: say(words.tryAgain), run: () => tryAgain(move) };
  if (asking) return { text: say(words.showAnswer), run: answer };
  const halt = !move && nextHalt();
  if (halt) return { text: say(step || legIndex() > 0 ? words.goOn : words.start), run: () => rest(halt) };
  return { text: labelOfLeg(nextLeg()), run: leaveLeg };
}

export function goOn() {
  learnSign();
  nextAction().run();
}

/**
 * Answers the open question and goes on.
 * @param {number} [choice] none goes on without a guess
 */
export function answer(choice) {
  const { asking: question, playing } = state;
  if (!question || (choice ?? 0) >= question.choices.length) return;
  learnSign();
  state.guesses.set(question, choice);
  const key = `${state.run.name}/${state.run.questions.indexOf(question) + 1}`;
  if (choice !== undefined) recordProgress(data.lesson, { answers: { [key]: choice === question.answer } });
  const halt = nextHalt();
  if (playing || !halt) go(question.step, { playing });
  else rest(halt);
}

/** @param {Leg} leg */
function returnTo(leg) {
  const { game } = leg;
  if (game) return state.tried.has(game.options[game.shown]) ? showMove(game, game.shown, true) : openMove(game);
  const run = runOfLeg(leg);
  go(run.halts[run.halts.length - 1].step, { run, compared: undefined });
}

/** Goes back along the route, and asks its questions again. */
export function goBack() {
  const { move, ending, run, step, asking } = state;
  if (move?.struck) return showMove(move.game, move.index);
  const before = ending ? legs.at(-1) : step <= run.opening && !asking && legs[legIndex() - 1];
  if (before) return returnTo(before);
  const halt = haltsWithSigns().findLast((h) => distanceTo(h) < 0 && !(h.asks && state.compared));
  if (!halt) return;
  for (const question of state.run.questions.filter((q) => q.step > halt.step)) {
    state.passed.delete(question);
    state.guesses.delete(question);
  }
  rest(halt);
}
