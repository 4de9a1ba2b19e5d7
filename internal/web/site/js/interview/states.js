// The cards' states, in the browser's storage. Where that is denied, they last until the page is closed.

import { storedRecord } from "../../../page/js/storage.js";
import { NEW, PRACTISED, WEAK } from "./drill.js";

const statesKey = "lockstep-cards";

/** @type {Record<string, string>} */
const unsaved = {};

/** @returns {Record<string, unknown>} "weak" or "practised" by card */
const storedStates = () => ({ ...storedRecord(statesKey), ...unsaved });

/** @param {{id: string}} card */
export function stateOf(card) {
  const state = storedStates()[card.id];
  if (state === "weak") return WEAK;
  return state === "practised" ? PRACTISED : NEW;
}

/**
 * @param {{id: string}} card
 * @param {number} state
 */
export function setState(card, state) {
  unsaved[card.id] = state === WEAK ? "weak" : "practised";
  try {
    localStorage.setItem(statesKey, JSON.stringify(storedStates()));
    delete unsaved[card.id];
  } catch {
    // The practice works without it.
  }
}
