// The buttons around the figure.
import { inLanguage } from "./address.js";
import { button, byId, el, fill, set } from "./dom.js";
import { advance, flipTo, nextStop } from "./moves.js";
import { data, lastStep, runs, runsAfter } from "./runs.js";
import { aboutOf, atEnd, changed, state } from "./state.js";
import { markup, say, titleOf, variantName } from "./text.js";
import { words } from "./words.js";

/** @param {string} id of a part below the player */
export function reveal(id) {
  state.presenting = false;
  changed();
  byId(id).focus({ preventScroll: true });
  byId(id).scrollIntoView();
}

/**
 * Returns what the dark button does now. Pressing only that button shows the whole lesson.
 * @returns {{text: string, key?: string, run(): void}}
 */
export function nextAction() {
  if (!atEnd()) {
    const ahead = nextStop() === lastStep(state.run) ? words.toEnd : words.nextMoment;
    const skip = state.asking?.answerStep === state.asking?.step ? words.showAnswer : words.skip;
    return {
      text: say(state.asking ? skip : state.step ? ahead : words.start),
      key: "m",
      run: () => advance(nextStop()),
    };
  }
  const others = state.compared ? [] : runsAfter(state.run);
  const unseen = others.find((run) => !state.finished.has(run) && (data.tour?.includes(run.name) ?? true));
  const { next } = data;
  if (unseen)
    return { text: say(words.nowWith, titleOf(unseen)), key: unseen === others[0] ? "v" : "", run: () => flipTo(unseen) };
  if (next) return { text: say(words.nextLesson), run: () => location.assign(inLanguage(next.href)) };
  return { text: say(words.read), run: () => reveal("lesson") };
}

/** Reuses the buttons, so that the focus stays where it is. */
export function showVariants() {
  const group = byId("variants");
  while (group.children[runs.length]) group.lastChild?.remove();
  for (const [i, run] of runs.entries()) {
    const pill = /** @type {HTMLElement} */ (group.children[i] ?? group.appendChild(button(() => flipTo(runs[i]))));
    set(fill(pill, variantName(run)), {
      "aria-pressed": run === state.run || run === state.compared,
      title: markup(aboutOf(run)).textContent,
    });
  }
  const current = /** @type {HTMLElement} */ (group.children[runs.indexOf(state.run)]);
  group.scrollLeft = current.offsetLeft - (group.clientWidth - current.offsetWidth) / 2;
  for (const id of ["flip", "compare"]) byId(id).hidden = runs.length < 2;
}

export function showControls() {
  const { text, key } = nextAction();
  fill(byId("next"), el("span", text), key && set(el("kbd", key), { "aria-hidden": true }));
  fill(byId("position"), say(words.step, state.step, lastStep(state.run)));
  fill(byId("copy"), say(words.copy));
  set(byId("play"), { "aria-label": say(state.playing ? words.pause : words.play) });
  set(byId("playIcon"), { d: state.playing ? "M4 3h2v10H4zM10 3h2v10h-2z" : "M4 3l9 5-9 5z" });
  set(byId("compare"), { "aria-pressed": !!state.compared });
  set(byId("present"), { "aria-pressed": state.presenting });
}
