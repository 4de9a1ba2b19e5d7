// Shows the reader's progress: ticks, the way on, and the lessons to see again.
import { bookmarkIn, progressOf } from "../../../web/page/js/progress.js";
import { attempt } from "../../../web/page/js/storage.js";

/** @param {string} selector */
const linksMatching = (selector) => [.../** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll(selector))];

/**
 * Returns whether each answer was right. Releases also stored the choice of a patch, as "mend", which does not count.
 * @param {HTMLAnchorElement} link to a lesson
 */
function answersIn(link) {
  const { mend: _, ...answers } = progressOf(`${link.dataset.lesson}`).answers;
  return Object.values(answers);
}

/**
 * Points the dark button of the front page at the first open lesson from the furthest one that the reader has
 * begun, then at those left out, and at last at the board.
 * @param {HTMLAnchorElement[]} course
 */
function showWayOn(course) {
  const [onward] = linksMatching("#onward");
  const furthest = course.findLastIndex(
    (link) => link.matches(".done") || answersIn(link).length || bookmarkIn(link.dataset.lesson),
  );
  if (!onward || furthest < 0) return;
  const next = [...course.slice(furthest), ...course].find((link) => !link.matches(".done"));
  const [board] = linksMatching("#toScore");
  board.hidden = false;
  onward.href = (next ?? board).href;
  onward.textContent = next ? `${onward.dataset.continue}${next.querySelector("b")?.textContent}` : board.textContent;
}

/**
 * Unfolds the board for a reader who has finished the course, or has asked for it in this tab.
 * @param {HTMLAnchorElement[]} course
 */
function showBoard(course) {
  const [board, again] = ["board", "again"].map((id) => document.getElementById(id));
  if (!(board instanceof HTMLDetailsElement) || !again) return;
  board.open ||= course.every((link) => link.matches(".done")) || !!attempt(() => sessionStorage.getItem("lockstep-board"));
  board.onclick = () => attempt(() => sessionStorage.setItem("lockstep-board", "asked"));
  const broke = course.filter((link) => progressOf(`${link.dataset.lesson}`).broke).length;
  const wins = document.getElementById("broke");
  wins?.replaceChildren(broke ? `${wins.dataset.text}`.replace("{broke}", `${broke}`) : "");
  const missed = course.filter((link) => answersIn(link).includes(false));
  again.querySelector("ol")?.replaceChildren(...missed.flatMap((link) => link.parentElement?.cloneNode(true) ?? []));
  again.hidden = !missed.length;
}

/** Points the board's dark button at the first path that is not done. */
function showNextPath() {
  const [next] = linksMatching("#next[data-path]");
  const [lesson] = linksMatching("#approaches [data-lesson]:not(.done)");
  if (!next || !lesson) return;
  next.href = lesson.href;
  next.textContent = `${next.dataset.path}${lesson.closest("section")?.querySelector("h3")?.textContent}`;
}

export function showProgress() {
  const { done, broke } = document.getElementById("path")?.dataset ?? {};
  for (const link of linksMatching("[data-lesson]")) {
    const finished = link.classList.toggle("done", progressOf(`${link.dataset.lesson}`).done);
    const won = progressOf(`${link.dataset.lesson}`).broke;
    const notes = [finished && `✓ ${done}`, won && broke];
    link.querySelector(".progress")?.replaceChildren(notes.filter(Boolean).join(" · "));
  }
  const course = linksMatching("#path [data-lesson]");
  showWayOn(course);
  showBoard(course);
  showNextPath();
}
