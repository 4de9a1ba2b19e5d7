// The printed page: two variants in full, with their stops numbered in figure and text.
import { byId, el, fill, shrinkToFit } from "./dom.js";
import { drawFigure, legend } from "./figure.js";
import { violationText } from "./headline.js";
import { counterpart, data, firstDifference, lastStep, mainRuns, runs } from "./runs.js";
import { state } from "./state.js";
import { duration, markup, say, sentenceOf, variantName } from "./text.js";

/**
 * @param {Run} run
 * @param {Run} [earlier] stops that it narrates under the same number are left out
 */
function narratedStops(run, earlier) {
  const rows = run.stops.map(({ step, text }, i) => {
    if (text && say(text) === say(earlier?.stops[i]?.text)) return false;
    const body = text ? markup(text) : violationText({ run, step }) || sentenceOf(run.steps[step]);
    return el("div.narrated", el("i", `${i + 1}`), el("b", `${duration(run.steps[step].at)} `), body);
  });
  return [el("h3", variantName(run, true)), ...rows];
}

export function prepareHandout() {
  const own = state.run.round ? mainRuns[0] : state.run;
  const other = state.compared ?? counterpart(own);
  const pair = runs.filter((run) => run === own || run === other);
  const difference = other && firstDifference(own, other)?.at;
  const now = Math.max(...pair.map((run) => run.steps[lastStep(run)].at));
  const figures = pair.map((run) => {
    const box = el("div", el("div.shown", el("b", variantName(run, true)), " ", markup(run.about, "div.quiet")));
    const height = Math.min(90 + 27 * run.lanes.length, 250);
    drawFigure(box, { run, step: lastStep(run), runs: pair, now, difference, width: 700, height, rem: 12, printed: true });
    return box;
  });
  const key = legend(pair);
  if (difference !== undefined) key.append(el("span", `┊ ${say(words.difference, duration(difference))}`));
  const summary = markup(own.summary ?? data.ending.summary);
  const sheet = fill(
    byId("handout"),
    el("p.quiet", el("b.ink", "lockstep "), say(data.chapter)),
    el("h2", say(data.title)),
    markup(data.question, "p.lead"),
    ...figures,
    key,
    el("div.columns", ...pair.flatMap((run, i) => narratedStops(run, pair[i - 1])), el("h3", say(words.remember)), summary),
    el("code.quiet", own.command ?? data.command),
  );
  sheet.className = "measuring";
  shrinkToFit(sheet, 0.68);
  const java = sheet.insertBefore(markup(data.java, "div.in-java"), sheet.lastChild);
  if (sheet.scrollHeight > sheet.clientHeight) java.remove();
  sheet.className = "";
}
