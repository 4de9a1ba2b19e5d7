// The second window.
import { byId, shrinkToFit } from "../../runpage/js/dom.js";
import { planned, slides, state } from "./state.js";
import { neighbour } from "./vote.js";

/** @param {HTMLElement | undefined} slide */
function preview(slide) {
  if (!slide) return [];
  const copy = /** @type {HTMLElement} */ (slide.cloneNode(true));
  copy.removeAttribute("id");
  return [copy];
}

/** Shows the elapsed time, and whole minutes ahead of the plan or behind it. */
export function showClock() {
  const seconds = state.started && Math.floor((Date.now() - state.started) / 1000);
  const { from, to } = planned();
  const [early, late] = [from - seconds, seconds - to].map((gap) => Math.floor(gap / 60));
  const pace = byId("pace");
  pace.className = !state.started ? "waiting" : early > 0 ? "ahead" : late > 0 ? "behind" : "punctual";
  pace.textContent = `${pace.dataset[pace.className]}`.replace("#", `${Math.max(early, late)}`);
  byId("elapsed").textContent = `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, "0")}`;
}

/** @type {HTMLElement | undefined} the slide whose notes are shown; a move on its board leaves them as they are */
let noted;

/** Shrinks long notes, such as a puzzle's, so that their end is in sight. */
export const fitNotes = () => shrinkToFit(byId("notes"), 0.7);

export function showNotes() {
  const slide = slides[state.slide];
  const notes = /** @type {HTMLTemplateElement} */ (slide.lastElementChild);
  byId("current").replaceChildren(...preview(slide));
  byId("coming").replaceChildren(...preview(slides[neighbour("next")]));
  byId("ballot").replaceChildren(slide.querySelector(".votes, .pad")?.cloneNode(true) ?? "");
  if (noted !== slide) {
    byId("notes").replaceChildren(notes.content.cloneNode(true));
    byId("notes").scrollTop = 0;
    noted = slide;
    fitNotes();
  }
  byId("blanked").hidden = !state.blank;
  showClock();
}
