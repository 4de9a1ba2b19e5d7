// What the reader does in a duel: turn the dial, and choose a patch.
import { graph, screenOf } from "./graph.js";
import { go } from "./moves.js";
import { addFiles, data, route, runNamed } from "./runs.js";
import { scoreAnswer, scoreWin } from "./score.js";
import { state } from "./state.js";

/** Only the screens of a duel may use it. */
export const duel = /** @type {Duel} */ (graph.duel);

for (const { code } of Object.values(graph.duel?.rounds ?? {})) addFiles(code);

export const attackLeg = "move";
export const mendLeg = "mend";
export const fixLeg = "rematch";

/**
 * Looks up Go's route.Dials.Position.
 * @param {RouteScreen} screen with a round
 */
export function dialAt({ kind, round: name = "", stop = 0 }) {
  const round = duel.rounds[name];
  const attack = state.dials[attackLeg] ?? 0;
  const told = round.positions[attack]?.stops.length ? attack : round.shown;
  const index = kind === "dial" ? (state.dials[name] ?? (name === attackLeg ? 0 : told)) : told;
  const position = round.positions[index];
  return { round, index, position, stop: kind === "why" ? position.stops[stop] : undefined };
}

/**
 * Notes what a screen gives away.
 * @param {RouteScreen} screen
 */
function noteSeen(screen) {
  const { kind, leg, round, patch = 0 } = screen;
  if (round === attackLeg) {
    const { index, position } = dialAt(screen);
    state.visited.add(index);
    if (position.breaks) state.revealed.add(attackLeg);
  }
  if (kind === "verdict") state.tried.add(patch);
  if (kind === "verdict" || kind === "remember" || leg === fixLeg) state.revealed.add(attackLeg).add(mendLeg);
}

/**
 * Returns the narrated variant on which the keys for comparison and changes act.
 * @param {RouteScreen} screen
 */
function variantBehind(screen) {
  const mended = screen.leg === fixLeg || roundBehind(screen) === fixLeg;
  return (mended && runNamed(data.ending.outcomes?.at(-1)?.variant ?? null)) || route[0];
}

/**
 * Returns the name of the round that a screen shows or speaks of, if there is one.
 * @param {RouteScreen} screen
 */
export function roundBehind(screen) {
  if (screen.kind === "verdict") return duel.strips.find(({ patch }) => patch === (screen.patch ?? 0))?.round;
  const before = graph.screens.slice(0, graph.screens.indexOf(screen));
  return screen.round ?? (before.some(({ kind }) => kind === "mend") ? fixLeg : before.findLast((s) => s.round)?.round);
}

/**
 * @param {RouteScreen} screen with a leg
 * @param {Partial<typeof state>} also further changes
 */
export function showMaterial(screen, also = {}) {
  noteSeen(screen);
  go(0, { run: variantBehind(screen), screen, compared: undefined, ...also });
}

/**
 * Turns the dial on the screen, if it has that position.
 * @param {number} index
 */
export function turn(index) {
  const { screen } = state;
  const position = screen?.round && duel.rounds[screen.round].positions[index];
  if (!screen?.round || !position) return;
  if (screen.round === attackLeg && position.breaks) scoreWin(attackLeg);
  state.dials[screen.round] = index;
  showMaterial(screen);
}

export function showWinner() {
  state.revealed.add(attackLeg);
  turn(duel.rounds[attackLeg].shown);
}

/** @param {number} index of a patch */
export function choose(index) {
  const edge = state.screen?.choices?.[index];
  if (!edge) return;
  if (duel.patches.length > 1) scoreAnswer(mendLeg, !!duel.patches[index].right);
  showMaterial(screenOf(edge.to));
}
