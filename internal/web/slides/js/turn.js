// Turns the slides of an interview. The address names the slide, so the links in the footer need no code.

import { attempt } from "../../runpage/js/attempt.js";
import { byId } from "../../runpage/js/dom.js";
import { fitAll } from "./fit.js";
import { blurClickedButton } from "./focus.js";
import { fitBoards, isGameKey, playOn, showGame } from "./games.js";

const views = /** @type {HTMLElement[]} */ ([...byId("slides").children]);

/** @type {Record<string, number>} by key */
const turns = { ArrowRight: 1, ArrowDown: 1, PageDown: 1, " ": 1, ArrowLeft: -1, ArrowUp: -1, PageUp: -1 };

/** @param {number} number of a slide, from 1 */
const existing = (number) => Math.max(1, Math.min(number, views.length));

const current = () => existing(Number.parseInt(location.hash.slice(1), 10) || 1);

/** @type {Record<number, string>} the moves of each puzzle, by the number of its slide; the history keeps them for a reload */
const played = { ...history.state };

const currentPlay = () => playOn(views[current() - 1], played[current()]);

/** @param {string} key of the puzzle on the current slide */
function pressInGame(key) {
  const play = currentPlay();
  play?.press(key);
  played[current()] = play?.game.moves ?? "";
  showCurrent();
}

function showCurrent() {
  const play = currentPlay();
  if (play) showGame(views[current() - 1], play, pressInGame);
  attempt(() => history.replaceState(played, ""));
  for (const [i, view] of views.entries()) view.classList.toggle("shown", i + 1 === current());
  fitBoards();
}

addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const play = currentPlay();
  if (play && isGameKey(play, event.key.toLowerCase())) return pressInGame(event.key.toLowerCase());
  if (!turns[event.key] || (event.key === " " && document.activeElement?.matches("button"))) return;
  event.preventDefault();
  location.replace(`#${existing(current() + turns[event.key])}`);
});
addEventListener("hashchange", showCurrent);
addEventListener("click", blurClickedButton);
addEventListener("resize", fitBoards);

fitAll(views);
document.body.classList.add("live");
showCurrent();
