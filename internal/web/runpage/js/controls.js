// The buttons around the figure.

import { Dial } from "./dial.js";
import { button, byId, el, fill, set } from "./dom.js";
import { attackLeg, dialAt } from "./duel.js";
import { edgeOf, graph, here, shareDone } from "./graph.js";
import { handleAt, openGuess, refusedNumber, turn } from "./guess.js";
import { flipTo } from "./moves.js";
import { nextAction, warning } from "./route.js";
import { data, lastStep, mainRuns, runs } from "./runs.js";
import { hasSource, showsSource } from "./source.js";
import { aboutOf, onLeg, onPanel, state, staticScreen, update } from "./state.js";
import { markup, say, titleOf, variantName } from "./text.js";

/** @param {string} id of a part below the player */
export function reveal(id) {
  update({ presenting: false });
  byId(id).focus({ preventScroll: true });
  byId(id).scrollIntoView();
}

/** Reuses the buttons, so that the focus stays where it is. */
export function showVariants() {
  const group = byId("variants");
  while (group.children[runs.length]) group.lastChild?.remove();
  for (const [i, run] of runs.entries()) {
    const pill = /** @type {HTMLElement} */ (group.children[i] ?? group.appendChild(button(() => flipTo(runs[i]))));
    const shown = !onLeg() && (run === state.run || run === state.compared);
    set(fill(pill, variantName(run)), { "aria-pressed": shown && !state.ending, title: markup(aboutOf(run)).textContent });
    pill.classList.toggle("off-route", !mainRuns.includes(run));
    pill.classList.toggle("to-come", !shown && !state.entered.has(run));
  }
  const current = /** @type {HTMLElement} */ (group.children[runs.indexOf(state.run)]);
  if (state.more && current) group.scrollLeft = current.offsetLeft - (group.clientWidth - current.offsetWidth) / 2;
  for (const id of ["flip", "compare"]) byId(id).hidden = runs.length < 2;
}

/** Names the lock in the picture, unless the screen does. */
function subjectOfPicture() {
  if (state.ending || state.compared || onPanel()) return undefined;
  return (state.run.round || runs.length > 1) && titleOf(state.run);
}

const duelDial = graph.duel && new Dial(byId("dial"), graph.duel, turn);

/** Returns the dial on the screen, if it has one. */
const shownDial = () => (state.screen?.kind === "dial" ? duelDial : undefined);

/** Gives the dial the focus, except from a clicker, whose arrows must go on. It reports whether it did. */
export function focusDial() {
  const dial = state.presenting ? undefined : shownDial();
  dial?.focus();
  return !!dial;
}

export function showDial() {
  const { screen } = state;
  const [box, dial] = [byId("dial"), shownDial()];
  box.hidden = !dial;
  if (!dial || !screen) return;
  const { round, index } = dialAt(screen);
  const guess = openGuess(screen);
  if (guess) dial.showGuess(round, guess, handleAt(screen), refusedNumber);
  else dial.show(round, index);
}

export function showControls() {
  const { text, givesAway = false } = nextAction();
  const warned = state.warned && warning();
  byId("next").classList.toggle("modest", givesAway && !warned);
  fill(byId("next"), warned ? el("span.warning", warned) : el("span", text), set(el("kbd", "enter"), { "aria-hidden": true }));
  fill(byId("position"), !state.ending && !staticScreen() && say(words.step, state.step, lastStep(state.run)));
  fill(byId("copy"), say(words.copy));
  set(byId("play"), { "aria-label": say(state.playing ? words.pause : words.play) });
  set(byId("playIcon"), { d: state.playing ? "M4 3h2v10H4zM10 3h2v10h-2z" : "M4 3l9 5-9 5z" });
  set(byId("compare"), { "aria-pressed": !!state.compared });
  set(byId("code"), { "aria-pressed": showsSource() }).hidden = !hasSource() || state.screen?.kind === "puzzle";
  const { skip, next, back, leg } = here().screen;
  byId("toMove").hidden = !graph.duel || leg === attackLeg;
  set(byId("along"), { value: shareDone() }).hidden = !!(data.standsAlone || state.run.base);
  byId("stepper").hidden = !!staticScreen();
  set(byId("previous"), { "aria-disabled": !back && here().on });
  byId("skip").hidden = !skip || edgeOf(skip)?.to === edgeOf(next)?.to;
  set(fill(byId("more"), say(state.more ? words.fewerTools : words.moreTools)), { "aria-expanded": state.more });
  fill(byId("subject"), subjectOfPicture());
  set(byId("present"), { "aria-pressed": state.presenting });
}
