// The point of the lesson: the wrong run and the right one, or a table or chart of the variants.
import { el, set } from "./dom.js";
import { javaOffer } from "./java.js";
import { data, runNamed, signOf, unpack } from "./runs.js";
import { markup, say, titleOf } from "./text.js";

/**
 * Returns the run of an outcome. Of two, each has only the signs in which it differs.
 * @param {Run} run
 * @param {number} outcome
 * @returns {Run}
 */
function reduced(run, outcome) {
  const signs = unpack({ ...data.ending, shared: [] }).signs?.[outcome];
  return signs ? { ...run, layout: { ...run.layout, signs: signs.map(signOf) } } : run;
}

/** @returns {Cursor[]} the steps to draw */
export function endingPlaces() {
  const { table, outcomes } = data.ending;
  if (table || !outcomes) return [];
  return outcomes.flatMap(({ variant, step }, i) => {
    const run = runNamed(variant);
    return run ? [{ run: reduced(run, i), step }] : [];
  });
}

/** @returns {Headline} */
export function endingHeadline() {
  const { ask, table, outcomes } = data.ending;
  const sides = (outcomes ?? []).map(({ variant, answer }) => {
    const sign = { good: "✓ ", wrong: "✗ " }[answer.tone] ?? "";
    const run = runNamed(variant);
    return { ...answer, label: sign + (run ? titleOf(run) : variant) };
  });
  return { ask, sides: table ? [] : sides };
}

export function endingTable() {
  const { table, ask, charts, outcomes } = data.ending;
  if (charts && !outcomes) return markup(charts[0], "div.bars");
  if (!table) return undefined;
  const heads = table.columns.map((column) => set(el(column ? "th" : "td", say(column)), column ? { scope: "col" } : {}));
  const rows = table.rows.map((row) =>
    el(
      "tr",
      ...row.map(({ tone, text }, i) => set(el(`${i ? "td" : "th"}.${tone || "ink"}`, say(text)), i ? {} : { scope: "row" })),
    ),
  );
  const box = el("div.outcomes", el("table", el("thead", el("tr", ...heads)), el("tbody", ...rows)));
  return set(box, { tabindex: 0, role: "group", "aria-label": say(ask) });
}

export const endingText = () => [el("p.when", el("b", say(words.remember)), javaOffer()), markup(data.ending.summary)];
