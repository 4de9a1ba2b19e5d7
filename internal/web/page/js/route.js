// Walks the route that Go has laid out: the halts of each variant, the ending, the next lesson.
import { inLanguage } from "./address.js";
import { go, showEnding } from "./moves.js";
import { recordProgress } from "./progress.js";
import { data, route } from "./runs.js";
import { state } from "./state.js";
import { say, titleOf } from "./text.js";
import { words } from "./words.js";

/** @param {Halt} halt */
const questionOf = ({ asks }) => (asks ? state.run.questions[asks - 1] : undefined);

/**
 * Returns a positive number for a halt ahead, and a negative one for a halt behind. A question follows its step.
 * @param {Halt} halt
 */
function distanceTo(halt) {
  const asked = state.asking ? state.run.questions.indexOf(state.asking) + 1 : 0;
  return halt.step - state.step || (halt.asks ?? 0) - asked;
}

function nextHalt() {
  return state.run.halts.find((halt) => {
    const question = questionOf(halt);
    return distanceTo(halt) > 0 && !(question && (state.compared || state.passed.has(question)));
  });
}

/** @param {Halt} halt */
const rest = (halt) => go(halt.step, { asking: questionOf(halt) });

/** @param {Run} run */
const enter = (run) => go(run.opening, { run, compared: undefined });

/** Returns the variant after the current one. From off the route, it is the first one not yet finished. */
function nextVariant() {
  const index = route.indexOf(state.run);
  return index < 0 ? route.find((run) => !state.finished.has(run)) : route.at(index + 1);
}

function startAgain() {
  for (const seen of [state.passed, state.guesses, state.entered, state.finished]) seen.clear();
  enter(route[0]);
}

/**
 * Returns what the dark button does now. Pressing only that button shows the whole lesson.
 * @returns {{text: string, run(): void}}
 */
export function nextAction() {
  const { asking, run, step, ending, presenting } = state;
  const { next } = data;
  if (ending && next)
    return { text: say(next.text), run: () => location.assign(inLanguage(next.href) + (presenting ? "&present=1" : "")) };
  if (ending) return { text: say(words.again), run: startAgain };
  if (asking) return { text: say(nextHalt()?.step === asking.answerStep ? words.showAnswer : words.skip), run: answer };
  const halt = nextHalt();
  if (halt) return { text: say(step ? words.goOn : words.start), run: () => rest(halt) };
  const other = nextVariant();
  const text = other ? say(route.includes(run) ? words.nowWith : words.backTo, titleOf(other)) : say(words.toEnd);
  return {
    text,
    run() {
      state.finished.add(run);
      if (other) enter(other);
      else showEnding();
    },
  };
}

export const goOn = () => nextAction().run();

/**
 * Answers the open question and goes on.
 * @param {number} [choice] none goes on without a guess
 */
export function answer(choice) {
  const { asking: question, playing } = state;
  if (!question || (choice ?? 0) >= question.choices.length) return;
  state.guesses.set(question, choice);
  const key = `${state.run.name}/${state.run.questions.indexOf(question) + 1}`;
  if (choice !== undefined) recordProgress(data.lesson, { answers: { [key]: choice === question.answer } });
  const halt = nextHalt();
  if (playing || !halt) go(question.step, { playing });
  else rest(halt);
}

/** Goes back along the route, and asks its questions again. */
export function goBack() {
  const index = route.indexOf(state.run);
  const before = state.ending ? route.at(-1) : index > 0 && state.step <= state.run.opening && !state.asking && route[index - 1];
  if (before) return go(before.halts[before.halts.length - 1].step, { run: before, compared: undefined });
  const halt = state.run.halts.findLast((h) => distanceTo(h) < 0 && !(h.asks && state.compared));
  if (!halt) return;
  for (const question of state.run.questions.filter((q) => q.step > halt.step)) {
    state.passed.delete(question);
    state.guesses.delete(question);
  }
  rest(halt);
}
