// A mock interview or a round of practice: one card at a time, and one part of it with each "go on".
import { el } from "../../../page/js/dom.js";
import { one, partsOf, questionOf, say } from "./cards.js";
import { grade, MOCK_MINUTES, returnAt, WEAK } from "./drill.js";
import { cardsToSeeAgain, resultParts } from "./result.js";
import { setState } from "./states.js";

/** @typedef {import("./cards.js").Card} Card */
/** @typedef {import("./result.js").Turn} Turn */

const round = {
  /** @type {Turn[]} */ turns: [],
  at: 0, // turns.length at the result
  /** @type {HTMLElement[]} */ hidden: [],
  began: 0, // 0 unless it is a mock interview
};

const atResult = () => round.at === round.turns.length;

export const inRound = () => !one("#round").hidden;

/**
 * @param {Card[]} cards
 * @param {boolean} timed
 */
export function beginRound(cards, timed) {
  Object.assign(round, { turns: cards.map((card) => ({ card })), at: 0, began: timed ? Date.now() : 0 });
  one("#round").hidden = false;
  ask("");
}

export function endRound() {
  one("#round").hidden = true;
  one("#round").dispatchEvent(new Event("close"));
}

export function showClock() {
  if (atResult()) return;
  const minutes = Math.floor((Date.now() - round.began) / 60_000);
  one("#clock").textContent = round.began ? say("clock", minutes, MOCK_MINUTES) : "";
}

/** @param {string} notice */
function ask(notice) {
  const { card } = round.turns[round.at];
  round.hidden = partsOf(card);
  const prompt = el("p.quiet.prompt", card.source.dataset.prompt);
  one("#position").textContent = say("questionOf", round.at + 1, round.turns.length);
  one("#notice").textContent = notice;
  one("#topic").textContent = `${card.subject} · ${one(".level-name", card.source).textContent}`;
  showClock();
  showPage([...questionOf(card)], [prompt], round.hidden[0].matches(".points") ? "compare" : "goOn");
}

/**
 * @param {(Node | string)[]} heading
 * @param {Node[]} body
 * @param {string} onward the button's word
 */
function showPage(heading, body, onward) {
  one("#question").replaceChildren(...heading);
  one("#shown").replaceChildren(...body);
  one("#skip").hidden = atResult();
  offer(onward);
  scrollTo(0, 0);
}

/** @param {string} word */
function offer(word) {
  one("#go-on").textContent = say(word);
  one("#go-on").focus({ preventScroll: true });
}

export function goOn() {
  const part = round.hidden.shift();
  if (part) reveal(part);
  else if (!atResult()) nextCard();
  else if (triesAgain()) beginRound(cardsToSeeAgain(round.turns), false);
  else endRound();
}

/** In practice, the weak cards have returned already. */
const triesAgain = () => round.began > 0 && cardsToSeeAgain(round.turns).length > 0;

/** @param {HTMLElement} part */
function reveal(part) {
  document.querySelector("#shown .prompt")?.remove();
  if (round.hidden[0]?.matches(".sight")) part.append(...round.hidden.splice(0));
  one("#shown").append(part);
  if (round.hidden.length === 0) offer("next");
  else offer(part.matches(".asked") ? "compare" : "goOn");
  if (part.matches(".points")) addBoxes(part);
  part.scrollIntoView({ block: "nearest" });
}

/**
 * The card's grade is stored with every tick, so that it counts however the round ends.
 * @param {HTMLElement} part
 */
function addBoxes(part) {
  const turn = round.turns[round.at];
  const boxes = [...part.querySelectorAll("li")].map((point) => {
    const box = Object.assign(document.createElement("input"), { type: "checkbox" });
    point.append(el("label", box, el("span", ...point.childNodes)));
    return box;
  });
  const record = () => {
    turn.score = [boxes.filter((box) => box.checked).length, boxes.length];
    setState(turn.card, grade(...turn.score));
  };
  part.addEventListener("change", record);
  record();
  boxes[0].focus({ preventScroll: true });
}

export function nextCard() {
  const { card, score } = round.turns[round.at];
  const cards = round.turns.map((turn) => turn.card);
  const again = !round.began && score && grade(...score) === WEAK ? returnAt(cards, round.at) : -1;
  if (again >= 0) round.turns.splice(again, 0, { card });
  round.at++;
  if (!atResult()) return ask(again >= 0 ? say("comesBack") : "");
  round.hidden = [];
  for (const id of ["#position", "#notice", "#topic"]) one(id).textContent = "";
  const { heading, body } = resultParts(round.turns);
  showPage([heading], body, triesAgain() ? "tryAgain" : "done");
}
