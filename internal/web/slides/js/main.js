// Input, and the slide on the screen.
/** @import { State } from "./state.js" */
import { byId } from "../../runpage/js/dom.js";
import { fitAll } from "./fit.js";
import { blurClickedButton } from "./focus.js";
import { fitBoards, isGameKey, playOn, showGame } from "./games.js";
import { connect, openNotes, tellOther } from "./link.js";
import { fitNotes, showClock, showNotes } from "./speaker.js";
import { plannedStart, slides, speaking, state, update } from "./state.js";
import { choosing, goingBack, hasVoted, neighbour, options, showChoices } from "./vote.js";

const currentPlay = () => playOn(slides[state.slide], state.played[state.slide]);

/** @param {string} key of the puzzle on the current slide */
function pressInGame(key) {
  const play = currentPlay();
  if (state.blank || !play) return move({ blank: false });
  play.press(key);
  move({ played: { ...state.played, [state.slide]: play.game.moves } });
}

/** @param {Partial<State>} change */
function show(change) {
  update(change);
  const play = currentPlay();
  if (play) showGame(slides[state.slide], play, pressInGame);
  showChoices();
  if (speaking) showNotes();
  else showSlide();
  fitBoards();
}

function showSlide() {
  for (const [i, slide] of slides.entries()) slide.classList.toggle("shown", i === state.slide);
  document.body.classList.toggle("blank", state.blank);
  byId("blocked").hidden = true;
}

/** @param {Partial<State>} change */
function move(change) {
  show(change);
  if (!state.started && state.slide > 0) show({ started: plannedStart() });
  tellOther();
}

/**
 * A blank screen first returns to its slide. On a puzzle, it plays the next move of the shortest win, or undoes one.
 * @param {"next" | "back"} way
 */
function turn(way) {
  if (state.blank) return move({ blank: false });
  const play = currentPlay();
  if (play && (way === "next" ? !play.won : play.game.moves)) return pressInGame(way === "next" ? "enter" : "u");
  move(way === "back" ? goingBack() : { slide: neighbour(way) });
}

/** @param {number} choice from 0 */
const choose = (choice) => move(state.blank ? { blank: false } : choosing(choice));

/**
 * Returns the action of a letter or a digit that names an option of the open vote.
 * @param {string} key
 */
function voteBy(key) {
  const choice = options().findIndex((option, i) => key === `${i + 1}` || key === option.querySelector("small")?.textContent);
  return choice < 0 ? undefined : () => choose(choice);
}

function skip() {
  const slide = slides.findIndex(({ dataset }, i) => i > state.slide && "opens" in dataset);
  if (slide >= 0) move({ slide });
}

function fullScreen() {
  if (!speaking) document.documentElement.requestFullscreen?.().catch(() => {});
}

/** @type {[keys: string[], action: () => void][]} */
const actions = [
  [["pagedown", "arrowright", "arrowdown", " ", "enter"], () => turn("next")],
  [["pageup", "arrowleft", "arrowup", "backspace"], () => turn("back")],
  [["home"], () => move({ slide: 0 })],
  [["end"], () => move({ slide: slides.length })],
  [["."], () => move({ blank: !state.blank })],
  [["b"], () => move({ blank: !state.blank && !hasVoted() })], // from some clickers, or a choice pressed twice
  [["n"], openNotes],
  [["f", "f5"], fullScreen], // a clicker's "start" button sends F5
];

addEventListener("keydown", (event) => {
  const key = event.key.toLowerCase();
  const activates = [" ", "enter"].includes(key) && document.activeElement?.matches("button, a");
  const play = currentPlay();
  const inGame = play && isGameKey(play, key) ? () => pressInGame(key) : undefined;
  const action = inGame ?? voteBy(key) ?? actions.find(([keys]) => keys.includes(key))?.[1];
  if (!action || activates || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  action();
});

/** @type {Record<string, (target: Element) => void>} by selector; the first match wins */
const clicks = {
  a: () => {},
  "[data-choice]": (target) => choose(Number(target.closest("[data-choice]")?.getAttribute("data-choice"))),
  "#speaker [data-key]": (target) => pressInGame(`${target.closest("[data-key]")?.getAttribute("data-key")}`),
  ".votes, .pad, .puzzle": () => {},
  ".open-notes": openNotes,
  "#set-clock": () => move({ started: state.slide && plannedStart() }),
  "#skip": skip,
  "#back": () => turn("back"),
  "#next, #previews": () => turn("next"),
  "#speaker": () => {},
  html: () => turn("next"),
};

document.documentElement.addEventListener("click", (event) => {
  const target = /** @type {Element} */ (event.target);
  Object.entries(clicks).find(([selector]) => target.closest(selector))?.[1](target);
});
addEventListener("click", blurClickedButton);
addEventListener("resize", fitBoards);

const addressed = () => ({ slide: (Number.parseInt(location.hash.slice(1), 10) || 1) - 1 });

fitAll(slides);
document.body.classList.add("live");
byId("slides").hidden = speaking;
byId("speaker").hidden = !speaking;
if (speaking) {
  document.title = `${byId("notes").getAttribute("aria-label")} · ${document.title}`;
  setInterval(showClock, 500);
  addEventListener("resize", fitNotes);
} else {
  addEventListener("hashchange", () => move(addressed()));
}
show(speaking ? {} : addressed());
connect(show);
