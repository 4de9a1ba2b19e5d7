// The rules of "Your move": the reader picks an option, and sees its recorded run.
import { go } from "./moves.js";
import { recordProgress } from "./progress.js";
import { data, runNamed, unpack } from "./runs.js";
import { state } from "./state.js";

/** @type {Leg[]} the way through the lesson: narrated variants and moves */
export const legs = unpack(data.way).legs;

export const games = legs.flatMap((leg) => leg.game ?? []);

/**
 * Shows a move with one option selected, and its run if it has struck.
 * @param {Game} game
 * @param {number} index
 * @param {Partial<typeof state>} also further changes
 */
export function showMove(game, index, struck = false, also = {}) {
  const option = game.options[index];
  if (!option) return;
  if (struck) state.tried.add(option);
  go(0, { run: runNamed(option.variant), compared: undefined, move: { game, index, option, struck }, ...also });
}

/**
 * Opens a move. A rematch begins with the option that has won before.
 * @param {Game} game
 * @param {Partial<typeof state>} also further changes
 */
export const openMove = (game, also = {}) => showMove(game, game.rematch ? game.shown : 0, false, also);

/**
 * Plays an option's run. A win counts unless the reader has seen it before.
 * @param {number} index
 */
export function strike(index) {
  const { move, tried, presenting } = state;
  const option = move?.game.options[index];
  if (!move || !option) return;
  if (option.wins && !tried.has(option) && !presenting) recordProgress(data.lesson, { broke: true });
  showMove(move.game, index, true);
}

export const showMe = () => state.move && showMove(state.move.game, state.move.game.shown, true);

/** @param {number} by */
export function selectNext(by) {
  if (!state.move) return;
  const { game, index } = state.move;
  showMove(game, (index + by + game.options.length) % game.options.length);
}

/**
 * Selects the next option that the reader has not tried, so that the dark button alone finds the winner.
 * @param {Move} move
 */
export function tryAgain({ game, index }) {
  const order = game.options.map((_, i) => (index + 1 + i) % game.options.length);
  showMove(game, order.find((i) => !state.tried.has(game.options[i])) ?? game.shown);
}

/**
 * Reports whether the route goes on: after a win, or after any try at a move that nothing wins.
 * @param {Move} move
 */
export const isSettled = ({ game, struck }) => struck && game.options.every((option) => !option.wins || state.tried.has(option));
