// The puzzles on slides. They use the course's rules and board, and keep only the keys of the moves so far.
import { boardOf } from "../../runpage/js/board.js";
import { fill, holdsContent, selectAll, shrinkToFit } from "../../runpage/js/dom.js";
import { newGame, Play } from "../../runpage/js/game.js";

const gameTools = (/** @type {Play} */ play) => [...play.playOutKeys, "u", "r"];

/** @type {Map<HTMLElement, Puzzle>} by slide */
const puzzles = new Map();

/**
 * Returns a slide's game after some moves, if the slide has a puzzle.
 * @param {HTMLElement} slide
 * @param {string | undefined} moves none for those with which the slide opens
 */
export function playOn(slide, moves) {
  const data = /** @type {HTMLElement | null} */ (slide.querySelector(".game-data"));
  if (!data) return undefined;
  if (!puzzles.has(slide)) puzzles.set(slide, JSON.parse(data.textContent));
  const play = new Play(/** @type {Puzzle} */ (puzzles.get(slide)), newGame(0, ""));
  for (const key of moves ?? data.dataset.played ?? "") play.press(key);
  return play;
}

/**
 * Reports whether a key is a move of a game, or takes moves back.
 * @param {Play} play
 * @param {string} key
 */
export const isGameKey = (play, key) => play.moveOf(key) >= 0 || gameTools(play).includes(key);

/**
 * @param {HTMLElement} slide
 * @param {Play} play
 * @param {(key: string) => void} press
 */
export function showGame(slide, play, press) {
  const { puzzle, board, game, won, successors } = play;
  const say = (/** @type {Words} */ text = "") =>
    typeof text === "string" ? text : text[+document.documentElement.lang.startsWith("zh")];
  const enabled = [...puzzle.moves.filter((_, i) => !won && successors[i] >= 0).map(({ key }) => key), ...gameTools(play)];
  const focused = document.activeElement?.getAttribute("data-key");
  const holder = /** @type {HTMLElement} */ (slide.querySelector(".game"));
  fill(holder, boardOf({ puzzle, graph: board, path: game.path, won, tools: gameTools(play), enabled, press, say }));
  for (const step of holder.querySelectorAll("details")) step.addEventListener("toggle", fitBoards);
  slide.classList.toggle("won", won);
  slide.classList.toggle("dead-end", !!board.toWin && play.lost > 0); // an interview's board does not know
  /** @type {HTMLElement | null} */ (holder.querySelector(`[data-key="${focused}"]`))?.focus();
}

/** Shrinks each displayed board until all its steps are in sight. Moves change how much room it needs. */
export function fitBoards() {
  for (const board of selectAll(".game .puzzle")) {
    if (!board.checkVisibility()) continue;
    shrinkToFit(/** @type {HTMLElement} */ (board.querySelector(".pad")), 0.4);
    const boxes = /** @type {HTMLElement[]} */ ([board.parentElement, ...board.querySelectorAll("section")]);
    shrinkToFit(board, 0.15, () => boxes.every(holdsContent));
  }
}
