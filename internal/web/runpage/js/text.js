// Puts data into the reader's language.
import { el, set } from "./dom.js";
import { isOpen, state } from "./state.js";
import { verdicts } from "./verdicts.js";

/**
 * @param {Words} text
 * @param {(string | number)[]} args
 */
export function say(text = "", ...args) {
  const chosen = typeof text === "string" ? text : text[+(state.lang === "zh")];
  return chosen.replace(/\{(\d)\}/g, (slot, i) => `${args[i] ?? slot}`);
}

/**
 * Returns a text in which a number and its unit stay on one line.
 * @param {Words | undefined} text
 */
export const unbroken = (text) => say(text).replace(/(\d) (m?s)\b/g, "$1\u00a0$2");

/**
 * The only way from data to HTML.
 * @param {Markup | undefined} html
 */
export const markup = (html, name = "div") => Object.assign(el(name), { innerHTML: unbroken(html) });

/**
 * Formats a time as Go's i18n.Duration does; a test compares the two.
 * @param {number} ms not negative
 */
export function duration(ms) {
  const nanos = Math.round(ms * 1e6);
  const fine = Math.round(nanos / 1e3) / 1e3;
  return fine < 1e3 ? `${fine} ms` : `${Math.round(nanos / 1e6) / 1e3} s`;
}

/**
 * Names a step's actor, or its peer if given that lane.
 * @param {Run} run
 * @param {Step} step
 */
export function actorOf(run, step, lane = step.lane) {
  const { role, name } = run.lanes[lane] ?? {};
  return say(role === "crowd" || role === "monitor" ? step.member : name);
}

/** @param {Run} run */
export const titleOf = (run) => say(run.title ?? run.name);

/**
 * Returns a variant's name, and its sign unless that would give away an answer. A duel's run has none.
 * @param {Run} run
 */
export function variantName(run, withSign = !isOpen(run)) {
  const { sign, tone, text, always } = verdicts[run.verdict];
  if (run.round || (!withSign && !always)) return el("span.variant", el("bdi", titleOf(run)));
  return el("span.variant", set(el(`b.${tone}`, sign), { role: "img", "aria-label": say(text) }), " ", el("bdi", titleOf(run)));
}

/** @param {Step} step */
export const sentenceOf = (step) => say(step.sentence || step.text);

/**
 * Returns the request that a step belongs to, with as much of the reply as has come.
 * @param {Cursor} cursor
 */
export function requestOf({ run, step }) {
  const exchange = run.exchanges[run.exchange[step] - 1];
  if (!exchange) return undefined;
  const { from, to, text, reply, tone = "truth" } = exchange;
  const answer = reply && el(`b.${tone}`, ` → ${say(reply)}`);
  return el("code.request", el("span.quiet", `${say(from)} → ${say(to)} `), say(text), answer);
}
