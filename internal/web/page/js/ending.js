// The point of the lesson: wrong and right side by side, or a table of the variants.
import { el, set } from "./dom.js";
import { javaOffer } from "./java.js";
import { data, runNamed } from "./runs.js";
import { visitScore } from "./score.js";
import { markup, say, titleOf } from "./text.js";
import { words } from "./words.js";

/** @returns {Cursor[]} the steps to draw */
export const endingPlaces = () =>
  data.ending.table
    ? []
    : (data.ending.outcomes ?? []).flatMap(({ variant, step }) => [runNamed(variant) ?? []].flat().map((run) => ({ run, step })));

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
  const { table, ask } = data.ending;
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

export function endingText() {
  const score = visitScore() && ` · ${visitScore()}`;
  return [el("p.when", el("b", say(words.remember)), score, javaOffer()), markup(data.ending.summary)];
}
