// Below the figure: the variant and the store's contents, or what makes two variants differ.

import { el, set } from "./dom.js";
import { graph, openingOf } from "./graph.js";
import { firstDifference, inOrder, mainRuns, valueAt } from "./runs.js";
import { codeLine } from "./source.js";
import { aboutOf, isOpen, state, staticScreen } from "./state.js";
import { duration, markup, say, sentenceOf, variantName } from "./text.js";
import { verdicts } from "./verdicts.js";

/** @param {Run} run */
const aboutPane = (run) => el("div.about", el("p", variantName(run)), markup(aboutOf(run)));

/**
 * @param {Run} run
 * @param {CodeSide} side
 */
function codePane(run, { name, hunks }) {
  const tone = isOpen(run) ? "quiet" : verdicts[run.verdict].tone;
  const rows = hunks.flatMap((hunk, i) => [
    i > 0 && el("span.code", el("i", "⋮")),
    ...hunk.map(({ n, changed, line }) => set(codeLine(n, line), changed ? { "data-changed": tone } : {})),
  ]);
  const lines = set(el("pre", ...rows), { tabindex: 0, role: "group", "aria-label": name });
  return el("div.differing", el("p", variantName(run), ` · ${name}`), lines);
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

/** @param {Cursor} cursor */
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
 * Returns the two variants whose difference to show: those of a comparison or, at a variant's
 * opening and at its first difference, the one before it on the route and itself if their code differs.
 * A sheet just before the variant has shown that code already.
 * @returns {Run[] | undefined}
 */
export function differingPair() {
  const { run, step, compared, ending } = state;
  if (compared) return inOrder([run, compared]);
  const before = mainRuns[mainRuns.indexOf(run) - 1];
  const difference = before && !ending && !staticScreen() ? firstDifference(before, run) : undefined;
  const afterSheet = graph.screens[graph.screens.findIndex(({ variant }) => variant === run.name) - 1]?.kind === "code";
  if (!difference?.code || afterSheet) return undefined;
  return [openingOf(run), difference.steps[1] - 1, difference.steps[1]].includes(step) ? [before, run] : undefined;
}

/** @param {Run[]} [pair] */
export function panesOf(pair) {
  if (!pair) return state.step && !state.run.round ? [aboutPane(state.run), storePane(state)] : []; // the first card describes the variant
  const { code, steps } = firstDifference(pair[0], pair[1]) ?? {};
  if (code) return pair.map((run, i) => codePane(run, code[i]));
  // The same code ran in both, so a setting or a fault makes the difference.
  return pair.map((run, i) => el("div", aboutPane(run), steps && el("p.parting", sentenceOf(run.steps[steps[i]]))));
}
