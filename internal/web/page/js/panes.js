// The running code and the store's contents.
import { el } from "./dom.js";
import { firstDifference, valueAt } from "./runs.js";
import { aboutOf } from "./state.js";
import { duration, markup, say, stepText, variantName } from "./text.js";
import { words } from "./words.js";

/** @param {Place} place */
const excerptAt = ({ run, step }) => run.excerpts[Math.abs(valueAt(run.running, step) ?? 0) - 1];

/** @param {Run} run */
const aboutPane = (run) => el("div.about", el("p", variantName(run)), markup(aboutOf(run)));

/**
 * @param {Place} place
 * @param {Node | string} title
 */
function codePane(place, title) {
  const excerpt = excerptAt(place);
  if (!excerpt) return aboutPane(place.run);
  const lines = excerpt.lines.map((text, i) => {
    const number = Math.max(excerpt.line - 1, 1) + i;
    return el(number === excerpt.line ? "div.code.running" : "div.code", el("i", `${number}`), text);
  });
  return el("div", el("p", title, ` · ${excerpt.file}`), ...lines);
}

/**
 * @param {StoredKey} key
 * @param {number} now
 */
function keyRow({ name, value, note, deleted, expires, ttl }, now) {
  const pair = deleted ? el("code", el("s", say(name))) : el("code", el("span", say(name)), value && el("b", ` = ${say(value)}`));
  pair.title = pair.textContent;
  if (!expires || !ttl) return el("div.key", pair, el("small", say(note)));
  const left = Math.max(expires - now, 0);
  const gauge = el("span.gauge");
  gauge.style.setProperty("--left", `${(100 * left) / ttl}%`);
  return el("div.key", pair, gauge, el("small", say(words.left, duration(left), duration(ttl))));
}

/** @param {Place} place */
function storePane({ run, step }) {
  const { store, down, keys = [], more, resource } = valueAt(run.contents, step) ?? {};
  const where = store && say(resource ? words.inBoth : words.inStore, say(store));
  return el(
    "div",
    el("p", where, down && ` · ${say(words.down)}`, !!more && say(words.more, more)),
    ...keys.map((i) => keyRow(run.keys[i], run.steps[step].at)),
    !keys.length && !down && el("small", say(words.empty)),
  );
}

/**
 * Returns code and store for one run, or what makes the first difference between two.
 * @param {Place[]} places
 */
export function panesOf(places) {
  const [first, second] = places;
  const title = (valueAt(first.run.running, first.step) ?? 0) > 0 ? words.running : words.ranLast;
  if (!second) return [codePane(first, say(title)), first.step > 0 && storePane(first)];
  const steps = firstDifference(first.run, second.run)?.steps ?? [0, 0];
  // A request is shown where it is executed, which for a script is inside the script.
  const diverged = places.map(({ run }, i) => {
    const { kind, flight } = run.steps[steps[i]];
    return { run, step: steps[i] + (kind === "send" && flight > 0 ? flight : 0) };
  });
  const [a, b] = diverged.map(excerptAt);
  if (a?.file !== b?.file || a?.line !== b?.line) return diverged.map((place) => codePane(place, variantName(place.run)));
  // The same code ran in both, so a setting or a fault makes the difference.
  return diverged.map(({ run, step }) => el("div", aboutPane(run), el("div.code.running", stepText(run, run.steps[step]))));
}
