// Shows the reader's progress: ticks, the way on, and the score.
import { bookmarkIn, progressOf } from "../../page/js/progress.js";

/** @param {string} selector */
const linksMatching = (selector) => [.../** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll(selector))];

/** @param {HTMLAnchorElement[]} links to lessons */
function tally(...links) {
  const answers = links.flatMap((link) => Object.values(progressOf(`${link.dataset.lesson}`).answers));
  return { right: answers.filter((right) => right === true).length, asked: answers.length };
}

/**
 * Fills the slots of a text.
 * @param {string | undefined} text
 * @param {ReturnType<typeof tally>} count
 */
const scoreText = (text = "", { right, asked }) => text.replace("{right}", `${right}`).replace("{asked}", `${asked}`);

/**
 * Points the dark button of the front page at the first open lesson from the furthest one that the reader has
 * begun, then at those left out, and at last at the score.
 * @param {HTMLAnchorElement[]} course
 */
function showWayOn(course) {
  const [onward] = linksMatching("#onward");
  const furthest = course.findLastIndex((link) => link.matches(".done") || tally(link).asked || bookmarkIn(link.dataset.lesson));
  if (!onward || furthest < 0) return;
  const next = [...course.slice(furthest), ...course].find((link) => !link.matches(".done"));
  const [score] = linksMatching("#toScore");
  score.hidden = false;
  onward.href = (next ?? score).href;
  onward.textContent = next ? `${onward.dataset.continue}${next.querySelector("b")?.textContent}` : score.textContent;
}

/** @param {HTMLAnchorElement[]} course */
function showScore(course) {
  const [total, again] = ["total", "again"].map((id) => document.getElementById(id));
  const broke = course.filter((link) => progressOf(`${link.dataset.lesson}`).broke).length;
  const wins = document.getElementById("broke");
  wins?.replaceChildren(broke ? `${wins.dataset.text}`.replace("{broke}", `${broke}`) : "");
  if (!total || !again || !tally(...course).asked) return;
  total.textContent = scoreText(total.dataset.text, tally(...course));
  const missed = course.filter((link) => tally(link).right < tally(link).asked);
  again.querySelector("ol")?.replaceChildren(...missed.flatMap((link) => link.parentElement?.cloneNode(true) ?? []));
  again.hidden = !missed.length;
}

/** Points the score's dark button at the first path that is not done. */
function showNextPath() {
  const [next] = linksMatching("#next[data-path]");
  const [lesson] = linksMatching("#approaches [data-lesson]:not(.done)");
  if (!next || !lesson) return;
  next.href = lesson.href;
  next.textContent = `${next.dataset.path}${lesson.closest("section")?.querySelector("h3")?.textContent}`;
}

export function showProgress() {
  const { done, broke, score } = document.getElementById("path")?.dataset ?? {};
  for (const link of linksMatching("[data-lesson]")) {
    const finished = link.classList.toggle("done", progressOf(`${link.dataset.lesson}`).done);
    const won = progressOf(`${link.dataset.lesson}`).broke;
    const notes = [finished && `✓ ${done}`, won && broke, tally(link).asked && scoreText(score, tally(link))];
    link.querySelector(".progress")?.replaceChildren(notes.filter(Boolean).join(" · "));
  }
  const course = linksMatching("#path [data-lesson]");
  showWayOn(course);
  showScore(course);
  showNextPath();
}
