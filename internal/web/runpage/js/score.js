// What counts for the reader: only the first answer to a question in a visit, and nothing that the page has given away.
import { keepAnswers, progressOf, recordPastChoice, recordProgress, recordWin } from "./reader.js";
import { data, runs } from "./runs.js";
import { state } from "./state.js";

/** @param {string} key of a question, or the name of a round */
const counts = (key) => !state.presenting && !state.revealed.has(key);

/**
 * @param {Run} run
 * @param {Question} question
 */
const questionKey = (run, question) => `${run.name}/${run.questions.indexOf(question) + 1}`;

// The keys of the activities' predictions, as in Go's catalog.
const guessKey = "guess";
const safeKey = "safe";
const patchKey = "patch";

/** Forgets stored answers to questions that the lesson does not ask, because the reader could never correct them. */
export function dropUnaskedAnswers() {
  const asked = runs.flatMap((run) => run.questions.filter((q) => !q.aside).map((q) => questionKey(run, q)));
  if (data.lesson) keepAnswers(data.lesson, [...asked, guessKey, safeKey, patchKey]);
}

/**
 * Records a guess. Only the first one counts.
 * @param {Question} question of the current run
 * @param {number} [choice] none keeps an earlier guess
 */
export function guess(question, choice) {
  const { run, guesses } = state;
  guesses.set(question, choice ?? guesses.get(question));
  const key = questionKey(run, question);
  if (choice !== undefined) scoreAnswer(key, choice === question.answer);
  state.revealed.add(key);
}

/**
 * @param {string} key
 * @param {boolean} right
 */
function scoreAnswer(key, right) {
  if (counts(key)) recordProgress(data.lesson, { answers: { [key]: right } });
  state.revealed.add(key);
}

/** @param {boolean} right whether the guess on the attack's dial was */
export const scoreGuess = (right) => scoreAnswer(guessKey, right);

/**
 * Records a wrong claim that a patch is safe. Breaking a patch unaided on a later visit corrects it.
 * @param {{game: Game, won: boolean}} play
 */
export function scorePatch({ game, won }) {
  if (game.note === "notSafe") scoreAnswer(safeKey, false);
  else if (won && !game.aided && safeKey in progressOf(`${data.lesson}`).answers) scoreAnswer(safeKey, true);
}

/**
 * Scores the choice of a patch, unless an earlier visit has gone past it without one. A later visit can correct a wrong one.
 * @param {boolean} right
 */
export function scoreChoice(right) {
  const { done, pastChoice, answers } = progressOf(`${data.lesson}`);
  if (patchKey in answers || !(done || pastChoice)) scoreAnswer(patchKey, right);
}

/** Notes that the reader has seen a screen that follows the choice of a patch. */
export function closeChoice() {
  state.revealed.add(patchKey);
  recordPastChoice(data.lesson);
}

/** @param {string} round whose attack the reader has guessed */
export function scoreWin(round) {
  if (counts(round)) recordWin(data.lesson);
}
