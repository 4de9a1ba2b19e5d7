// Follows the edges of the graph of screens.
import { inLanguage } from "./address.js";
import { showMove, strike } from "./game.js";
import { edgeOf, gameOf, graph, here, runOf, screenOf } from "./graph.js";
import { go, showEnding } from "./moves.js";
import { recordProgress } from "./progress.js";
import { data } from "./runs.js";
import { state } from "./state.js";
import { learnSign } from "./teach.js";
import { say } from "./text.js";

/**
 * @param {RouteScreen} screen
 * @param {Partial<typeof state>} also further changes
 */
export function arrive(screen, also = {}) {
  if (screen.kind === "ending") return showEnding(also);
  if (screen.move) return showMove(gameOf(screen), screen.option ?? 0, screen.kind === "outcome", also);
  const run = runOf(screen);
  const [asking, compared] = [run.questions[(screen.question ?? 0) - 1], run === state.run ? state.compared : undefined];
  go(screen.step, { run, screen, follows: !!screen.follows, asking, compared, ...also });
}

/**
 * Takes a way out of a screen. A comparison shows the answers, so it passes the questions.
 * @param {"next" | "back" | "show" | "skip"} way
 */
export function follow(way, from = here().screen) {
  const edge = edgeOf(from[way]);
  if (!edge) return;
  const to = screenOf(edge.to);
  if (to.question && state.compared && runOf(to) === state.run) follow(way, to);
  else arrive(to);
}

/**
 * @param {Game} game
 * @param {Partial<typeof state>} also further changes
 */
export const openMove = (game, also = {}) => arrive(screenOf(graph.moves[game.name]), also);

function startAgain() {
  for (const seen of [state.passed, state.guesses, state.entered, state.finished, state.tried]) seen.clear();
  follow("next");
}

/**
 * Returns what the main button does now. Pressing only that button shows the whole lesson.
 * @returns {{text: string, run(): void}}
 */
export function nextAction() {
  const { asking, ending, move, presenting } = state;
  const { next } = data;
  /** @param {"next" | "show"} way */
  const along = (way, run = () => follow(way)) => ({ text: say(edgeOf(here().screen[way])?.label), run });
  if (ending && next)
    return { text: say(next.text), run: () => location.assign(inLanguage(next.href) + (presenting ? "&present=1" : "")) };
  if (ending) return along("next", startAgain);
  if (move && !move.struck) return presenting ? along("show") : along("next", () => strike(move.index)); // a clicker cannot choose
  return asking ? along("show", answer) : along("next");
}

export function goOn() {
  learnSign();
  nextAction().run();
}

/**
 * Answers the open question and goes on.
 * @param {number} [choice] none goes on without a guess, and keeps an earlier one
 */
export function answer(choice) {
  const { asking: question, playing, guesses } = state;
  if (!question || (choice ?? 0) >= question.choices.length) return;
  learnSign();
  guesses.set(question, choice ?? guesses.get(question));
  const key = `${state.run.name}/${state.run.questions.indexOf(question) + 1}`;
  if (choice !== undefined) recordProgress(data.lesson, { answers: { [key]: choice === question.answer } });
  if (playing) go(question.step, { playing });
  else follow("next");
}

export function goBack() {
  const { screen, on } = here();
  if (on || (screen.question && state.compared)) follow("back");
  else arrive(screen);
}
