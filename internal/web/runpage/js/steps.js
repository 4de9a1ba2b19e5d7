// The list of all steps, which is also the figure's alternative for screen readers.
import { byId, el, fill, set } from "./dom.js";
import { go } from "./moves.js";
import { state } from "./state.js";
import { duration, requestOf, say, sentenceOf, titleOf } from "./text.js";

/** @type {{run?: Run, lang?: Lang}} */
let listed = {};

/** @param {Run} run */
export function listSteps(run) {
  if (listed.run === run && listed.lang === state.lang) return;
  listed = { run, lang: state.lang };
  const rows = run.steps.slice(1).map((step, before) => {
    const { at, event } = run.steps[before];
    const text = el("span", sentenceOf(step));
    if (step.event - event > 1) text.append(el("span.quiet", say(words.folded, step.event - event - 1)));
    if (step.kind === "exec") text.append(requestOf({ run, step: before + 1 }) ?? "");
    for (const v of run.violations) if (v.step === before + 1) text.append(el("em", `✗ ${say(v.reason)}`));
    const link = el("a", el(before && at === step.at ? "i.same" : "i", duration(step.at)), text);
    link.onclick = (click) => {
      if (click.ctrlKey || click.metaKey) return;
      click.preventDefault();
      go(before + 1);
      if (click.detail) scrollTo(0, 0); // the keyboard stays in the list
    };
    return el("li", set(link, { href: `#${new URLSearchParams({ variant: run.name })}&step=${before + 1}` }));
  });
  fill(byId("listed"), `${say(words.allSteps)} · ${titleOf(run)}`);
  fill(byId("steps"), ...rows);
}

export function markStep() {
  const list = byId("steps");
  list.querySelector("[aria-current]")?.removeAttribute("aria-current");
  list.children[state.step - 1]?.firstElementChild?.setAttribute("aria-current", "step");
}
