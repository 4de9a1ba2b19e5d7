// The interview's page lists every card without this script, which adds the mock interview and the practice.
import { allCards, one, say } from "./cards.js";
import { mock, NEW, order, PRACTISED, WEAK } from "./drill.js";
import { beginRound, endRound, goOn, inRound, nextCard, showClock } from "./round.js";
import { stateOf } from "./states.js";

/** @param {number} state */
const cardsIn = (state) => allCards.filter((card) => stateOf(card) === state);

function showStates() {
  one("#all span").textContent = say("practisedOf", cardsIn(PRACTISED).length, allCards.length);
  one("#weak span").textContent = `${cardsIn(WEAK).length}`;
  one("#weak").hidden = cardsIn(WEAK).length === 0;
  for (const card of allCards) {
    const state = stateOf(card);
    const label = one(".state", card.source);
    label.textContent = state === NEW ? "" : say(state === WEAK ? "again" : "practised");
    label.classList.toggle("weak", state === WEAK);
  }
}

let opener = one("#mock");

/**
 * @param {HTMLElement} button
 * @param {() => import("./cards.js").Card[]} choose
 */
function startWith(button, choose) {
  button.hidden = false;
  button.addEventListener("click", () => {
    opener = button;
    beginRound(choose(), button.id === "mock");
  });
}

/** @param {KeyboardEvent} event */
function handleKey(event) {
  if (!inRound() || event.ctrlKey || event.metaKey || event.altKey) return;
  const target = /** @type {HTMLElement} */ (event.target);
  const number = [...document.querySelectorAll(".scores button")].find((button) => button.textContent === event.key);
  if (event.key === "Escape") endRound();
  else if (event.key === "Enter" && !target.closest("a, button")) goOn();
  else if (number instanceof HTMLElement) number.click();
  else return;
  event.preventDefault();
}

startWith(one("#mock"), () => mock(allCards, stateOf, (n) => Math.floor(Math.random() * n)));
startWith(one("#all"), () => order(allCards, stateOf));
startWith(one("#weak"), () => cardsIn(WEAK));
for (const section of document.querySelectorAll("#questions section")) {
  const cards = allCards.filter((card) => section.contains(card.source));
  startWith(one("button", section), () => order(cards, stateOf));
}
one("#go-on").addEventListener("click", goOn);
one("#skip").addEventListener("click", nextCard);
one("#end").addEventListener("click", endRound);
one("#round").addEventListener("close", () => {
  showStates();
  (opener.hidden ? one("#mock") : opener).focus();
});
addEventListener("keydown", handleKey);
addEventListener("hashchange", () => {
  if (!inRound()) return;
  endRound();
  document.querySelector(":target")?.scrollIntoView();
});
addEventListener("storage", showStates);
setInterval(showClock, 5000);
one("#decks").hidden = false;
showStates();
