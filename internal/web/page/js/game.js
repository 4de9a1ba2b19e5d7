// "Your move": the reader picks an option, and sees its recorded run.
import { go } from "./moves.js";
import { recordProgress } from "./progress.js";
import { data, runNamed } from "./runs.js";
import { state } from "./state.js";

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

/** @param {number} by */
export function selectNext(by) {
  if (!state.move) return;
  const { game, index } = state.move;
  showMove(game, (index + by + game.options.length) % game.options.length);
}
