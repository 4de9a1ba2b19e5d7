// The addresses of other pages, and of the screens that show no variant: #leg=move&screen=2&dial=4. All numbers count from 1.
// A "leg" is a phase of the route. Links and the page's data use that key.
import { attackLeg, dialAt, duel, fixLeg, patchLeg } from "./duel.js";
import { graph } from "./graph.js";
import { openGuess } from "./guess.js";
import { unchangedRun } from "./notice.js";
import { adoptWin } from "./puzzle.js";
import { runNamed } from "./runs.js";
import { state } from "./state.js";

/** @param {string | null | undefined} leg */
const screensOfLeg = (leg) => graph.screens.filter((screen) => leg && screen.leg === leg);

/**
 * Returns the round whose dial chooses a screen's run.
 * @param {RouteScreen} screen
 */
const decidingRound = ({ kind, round }) => (kind === "dial" && round ? round : attackLeg);

/**
 * @param {RouteScreen} screen
 * @param {boolean} shared leaves out the attack's value, so that a friend gets to find it
 */
export function legParams(screen, shared) {
  const params = new URLSearchParams({ leg: screen.leg ?? "" });
  const number = screensOfLeg(screen.leg).findIndex(({ id }) => id === screen.id) + 1;
  if (number > 1) params.set("screen", `${number}`);
  const turns = screen.round && dialAt(screen).round.positions.length > 1;
  if (turns && !openGuess(screen) && !(shared && screen.show)) params.set("dial", `${dialAt(screen).index + 1}`);
  if (screen.round === "win" && state.games[0]?.win) params.set("moves", state.games[0].win);
  return params;
}

/**
 * Returns the leg to open for a name. A puzzle stands in for the legs and the runs of the dial that it has replaced.
 * @param {string} name
 * @param {URLSearchParams} params
 */
function legInPlaceOf(name, params) {
  if (screensOfLeg(name).length) return name;
  if (name === "lease") return "renewal"; // two sheets of redis/05 have become one
  if (!graph.puzzle) return name;
  if (name === fixLeg) return patchLeg;
  if (name === "meet") return graph.screens.find(({ leg }) => leg)?.leg ?? attackLeg; // it has always opened its lesson
  const isRunOfDial = /^[\w-]+@\d+(\||$)/.test(name) && !unchangedRun(name);
  return params.has("leg") || isRunOfDial ? attackLeg : name;
}

/**
 * Returns the screen of the leg that an address names, if it names one, and sets its dial.
 * @param {URLSearchParams} params
 */
export function openLeg(params) {
  const move = params.get("ending") === "try" ? attackLeg : [attackLeg, fixLeg][Number(params.get("move")) - 1];
  const variant = params.get("variant");
  if (graph.puzzle) adoptWin(params.get("moves") ?? "");
  const name = move ?? params.get("leg") ?? (runNamed(variant) ? "" : (variant ?? ""));
  const leg = screensOfLeg(legInPlaceOf(name, params));
  const [named, number] = [screensOfLeg(name), Number(params.get("screen"))];
  const beyondRun = number > named.length && named[0]?.kind === "why";
  const numbered = beyondRun ? named.at(-1) : named[number - 1];
  const screen = (move ? leg.find(({ kind }) => kind === "dial") : numbered) ?? leg[0];
  if (!screen?.round) return screen;
  const index = Number(params.get("dial")) - 1;
  if (!index && openGuess(screen)) return screen; // the first position is the example
  if (duel.rounds[decidingRound(screen)]?.values[index]) state.dials[decidingRound(screen)] = index;
  return screen;
}

/** @param {string} href another page of the site */
export const inLanguage = (href) => `${href.split("#")[0]}#lang=${state.lang}`;
