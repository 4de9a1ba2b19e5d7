// What counts for the reader: only the first answer to a question, and nothing that the page has given away.
import { recordProgress } from "./progress.js";
import { data } from "./runs.js";
import { state } from "./state.js";
import { say } from "./text.js";
import { words } from "./words.js";

/** @param {string} key of a question, or the name of a leg */
const counts = (key) => !state.presenting && !state.revealed.has(key);

/**
 * Records an answer if it counts. No later one will.
 * @param {string} key
 * @param {boolean} [right] none if the reader asks to be shown
 */
export function scoreAnswer(key, right) {
  if (right !== undefined && counts(key)) {
    state.answers.push(right);
    recordProgress(data.lesson, { answers: { [key]: right } });
  }
  state.revealed.add(key);
}

/**
 * @param {Question} question of the current run
 * @param {number} [choice] none keeps an earlier guess
 */
export function guess(question, choice) {
  const { run, guesses } = state;
  guesses.set(question, choice ?? guesses.get(question));
  scoreAnswer(`${run.name}/${run.questions.indexOf(question) + 1}`, choice === undefined ? choice : choice === question.answer);
}

/** @param {string} leg in which the reader has broken the lock */
export function scoreWin(leg) {
  if (!counts(leg)) return;
  state.broke = true;
  recordProgress(data.lesson, { broke: true });
}

/** Returns the score of this visit, which may be empty. */
export function visitScore() {
  const { answers, broke } = state;
  const foreseen = answers.length && say(words.score, answers.filter(Boolean).length, answers.length);
  return [broke && say(words.brokeIt), foreseen].filter(Boolean).join(" · ");
}
