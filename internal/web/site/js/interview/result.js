// The end of a round: the score, and the cards and lessons to see again.
import { el } from "../../../page/js/dom.js";
import { copy, one, questionOf, say } from "./cards.js";
import { grade, WEAK } from "./drill.js";

/** @typedef {import("./cards.js").Card} Card */
/** @typedef {{card: Card, score?: [ticked: number, points: number]}} Turn one appearance of a card; without a score if skipped */

/**
 * Returns the last attempt at each card.
 * @param {Turn[]} turns
 */
function lastAttempts(turns) {
  /** @type {Map<Card, Turn>} */
  const last = new Map();
  for (const turn of turns) if (turn.score || !last.has(turn.card)) last.set(turn.card, turn);
  return [...last.values()];
}

/** @param {Turn[]} turns */
const missed = (turns) => lastAttempts(turns).filter(({ score }) => !score || grade(...score) === WEAK);

/** @param {Turn[]} turns */
export const cardsToSeeAgain = (turns) => missed(turns).map((turn) => turn.card);

/** @param {Turn[]} turns */
export function resultParts(turns) {
  const asked = lastAttempts(turns).length;
  const rows = missed(turns).map(missedRow);
  const body = rows.length > 0 ? [el("h2", say("again")), ...rows] : [];
  return { heading: say("result", asked - rows.length, asked), body };
}

/** @param {Turn} turn */
function missedRow({ card, score }) {
  const link = Object.assign(copy(one(".answer", card.source)), { target: "_blank" });
  const ticks = score ? say("tickedOf", ...score) : say("skipped");
  const lesson = `${one("small", link).textContent} ${card.source.dataset.lesson}`;
  link.replaceChildren(el("span", ...questionOf(card), el("i", lesson)), el("small", ticks));
  return link;
}
