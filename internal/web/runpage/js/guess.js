// The handle of a dial, and the guess that precedes its results. Go's catalog.Guess has its words.
import { attackLeg, dialAt, duel, showLeg } from "./duel.js";
import { scoreGuess, scoreWin } from "./score.js";
import { state } from "./state.js";
import { say } from "./text.js";

/**
 * Returns the guess of a dial that still hides its results. It looks up Go's route.Dials.Guessing.
 * @param {RouteScreen} [screen]
 */
export function openGuess(screen) {
  if (screen?.kind !== "dial" || !screen.round || screen.round in state.dials) return undefined;
  return duel.rounds[screen.round].guess;
}

/**
 * Returns the position of a dial's handle: that of the guess, or else of the shown run.
 * @param {RouteScreen} screen
 */
export const handleAt = (screen) => (openGuess(screen) ? (state.marks[`${screen.round}`] ?? 0) : dialAt(screen).index);

/** The number that the reader is typing. */
let typedNumber = "";

/** The typed number if it is not a guess. It stays on the screen until the handle moves. */
export let refusedNumber = "";

/**
 * Types a guess onto the dial, as Go's catalog.Round.TypeGuess does, and reports whether the dial takes the key.
 * After a refused number, Enter only makes way for another.
 * @param {string} key
 */
export function typeGuess(key) {
  const guess = openGuess(state.screen);
  if (!guess || !state.screen) return false;
  if (key === "Backspace") {
    turn(0);
    return true;
  }
  if (key === "Enter" && typedNumber && refusedNumber) {
    typedNumber = "";
    return true;
  }
  const { places } = dialAt(state.screen).round;
  const labels = guess.values.map((label, i) => (places ? `${i + 1}` : say(label)));
  const before = places || typedNumber.endsWith("s") ? "" : typedNumber;
  if (!(before && labels[1].endsWith("s") ? /^[\d.ms]$/ : /^[\d.]$/).test(key)) return false;
  const numberOf = (/** @type {string} */ text) => Number.parseFloat(text) || 0;
  const values = labels.map(numberOf);
  const text = before + key;
  const unit = text.replace(/^[\d.]*/, "");
  const number = numberOf(text);
  const distances = values.map((value) => Math.abs(value - number));
  const beyond = number < Math.min(...values) || number > Math.max(...values);
  const index = distances.indexOf(Math.min(...distances));
  turn(beyond || (unit && !labels[index].endsWith(` ${unit}`)) ? 0 : index, text);
  return true;
}

/**
 * Moves the handle of the dial on the screen, if it has that position.
 * @param {number} index
 * @param {string} [typed] the number that leads there
 */
export function turn(index, typed = "") {
  const { screen } = state;
  if (!screen?.round) return;
  typedNumber = typed;
  const guess = openGuess(screen);
  if (!(guess ?? duel.rounds[screen.round]).values[index]) return;
  refusedNumber = index ? "" : typed;
  (guess ? state.marks : state.dials)[screen.round] = index;
  showLeg(screen);
}

/**
 * Returns how close the reader's guess was, if there was one.
 * @param {RouteScreen} screen of a dial
 */
export const outcomeOn = ({ round = "" }) => duel.rounds[round].guess?.outcomes[state.checked[round]];

/**
 * Commits to the guess on a dial, and turns the dial to its run.
 * @param {RouteScreen} screen
 */
export function checkGuess(screen) {
  const name = `${screen.round}`;
  state.checked[name] = handleAt(screen);
  const outcome = /** @type {Outcome} */ (outcomeOn(screen));
  if (name === attackLeg) {
    scoreGuess(!!outcome.right);
    if (outcome.right) scoreWin(name);
  }
  state.dials[name] = outcome.position;
  showLeg(screen);
}
