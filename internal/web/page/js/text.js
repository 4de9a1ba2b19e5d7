// Puts data into the reader's language.
import { el, set } from "./dom.js";
import { state } from "./state.js";
import { verdicts } from "./words.js";

/**
 * @param {Words} text
 * @param {(string | number)[]} args
 */
export function say(text = "", ...args) {
  const chosen = typeof text === "string" ? text : text[+(state.lang === "zh")];
  return chosen.replace(/\{(\d)\}/g, (slot, i) => `${args[i] ?? slot}`);
}

/**
 * The only way from data to HTML. It also keeps a number and its unit on one line.
 * @param {Markup | undefined} html
 */
export const markup = (html, name = "div") =>
  Object.assign(el(name), { innerHTML: say(html).replace(/(\d) (m?s)\b/g, "$1\u00a0$2") });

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
 * Returns a variant's sign and name.
 * @param {Run} run
 */
export function variantName(run) {
  const { sign, tone, text } = verdicts[run.verdict];
  return el("span.variant", set(el(`b.${tone}`, sign), { role: "img", "aria-label": say(text) }), " ", el("bdi", titleOf(run)));
}

/**
 * Returns what happens in a step, without its actor.
 * @param {Run} run
 * @param {Step} step
 */
export function stepText(run, step) {
  const arrow = { send: "→", push: "→", recv: "←" }[step.kind];
  const peer = arrow && el("span.quiet", `${arrow} ${actorOf(run, step, step.peer)} `);
  return el("span", peer, say(step.text), step.reply && el("b", ` → ${say(step.reply)}`));
}
