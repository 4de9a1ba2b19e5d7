// What the reader has done, in the browser's storage. Where that is denied or damaged, nothing is remembered.

/**
 * @typedef {object} LessonProgress
 * @property {boolean} done
 * @property {boolean} broke whether the reader has won the lesson's move
 * @property {Record<string, boolean>} answers whether each first answer was right
 */

const progressKey = "lockstep-progress";

/**
 * @param {unknown} value
 * @returns {Record<string, any>}
 */
const asRecord = (value) => (value && typeof value === "object" && !Array.isArray(value) ? value : {});

function storedProgress() {
  try {
    return asRecord(JSON.parse(localStorage.getItem(progressKey) ?? "{}"));
  } catch {
    return {};
  }
}

/**
 * @param {string} lesson
 * @returns {LessonProgress}
 */
export function progressOf(lesson) {
  const { done, broke, answers } = asRecord(storedProgress()[lesson]);
  return { done: done === true, broke: broke === true, answers: asRecord(answers) };
}

/**
 * Adds to a lesson's progress. An earlier answer to a question stays.
 * @param {string | undefined} lesson none on a page that is no lesson of a site
 * @param {Partial<LessonProgress>} news
 */
export function recordProgress(lesson, news) {
  if (!lesson) return;
  const { done, broke, answers } = progressOf(lesson);
  const merged = { done: done || !!news.done, broke: broke || !!news.broke, answers: { ...news.answers, ...answers } };
  try {
    localStorage.setItem(progressKey, JSON.stringify({ ...storedProgress(), [lesson]: merged }));
  } catch {
    // The lesson works without it.
  }
}
