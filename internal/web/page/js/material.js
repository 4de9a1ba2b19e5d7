// The content of the screens that show no variant: sheet, dial, why, mend, verdict and remember.
import { button, el } from "./dom.js";
import { attackLeg, choose, dialAt, duel } from "./duel.js";
import { excerptOf } from "./excerpt.js";
import { graph } from "./graph.js";
import { answerParts } from "./headline.js";
import { javaOffer } from "./java.js";
import { data } from "./runs.js";
import { visitScore } from "./score.js";
import { state } from "./state.js";
import { patchSign, stripsOf } from "./strips.js";
import { duration, exchangeOf, markup, say, unbroken } from "./text.js";
import { words } from "./words.js";

/** @param {Words} text */
const largeText = (text) => el("p.opening", unbroken(text));

/** @param {RouteScreen} screen */
function sheetParts({ sheet = "" }) {
  const { title, text, blocks } = graph.sheets[sheet];
  const sections = blocks.map(({ caption, lines }) => el("section", caption && el("h2", say(caption)), excerptOf(lines)));
  return { headline: [largeText(title)], card: [markup(text)], board: [el("div.sheet", ...sections)] };
}

/** @param {RouteScreen} screen */
function dialParts(screen) {
  const { breaks, result } = dialAt(screen).position;
  if (screen.round !== attackLeg)
    return { headline: [largeText(duel.question)], card: [markup(result, breaks ? "div.result.breaking" : "div.result.clean")] };
  const headline = breaks
    ? [el("p.opening.win", say(state.broke ? words.didIt : words.thatBreaks)), el("p.achieved", "✓ ", unbroken(duel.goal))]
    : [el("p.ask", el("b.fault", say(words.yourMove))), largeText(duel.goal)];
  return { headline, card: [markup(result)] };
}

/** @param {RouteScreen} screen */
function whyParts(screen) {
  const { stops, sketch } = dialAt(screen).position;
  const { step, headline, text, request } = stops[screen.stop ?? 0];
  if (!step) return { headline: [markup(data.question, "p.opening")], card: [markup(text)] };
  return {
    headline: answerParts(headline),
    card: [el("p.when", el("b", duration(sketch.times[step]))), markup(text)],
    request: request && exchangeOf(request),
  };
}

function mendParts() {
  const several = duel.patches.length > 1;
  const buttons = duel.patches.map((patch, i) => {
    const mark = state.tried.has(i) ? patchSign(patch) : several && el("i.number", `${i + 1}`);
    return button(() => choose(i), el("span.label", mark, " ", unbroken(patch.label)), excerptOf(patch.lines));
  });
  const advice = !several ? words.onePatch : state.tried.size ? words.chooseAgain : words.choosePatch;
  return { headline: [largeText(duel.ask)], card: [el("p", say(advice))], board: [el("div.patches", ...buttons)] };
}

/** @param {RouteScreen} screen */
function verdictParts({ patch: index = 0 }) {
  const patch = duel.patches[index];
  const strips = duel.strips.filter((strip) => patch.right || strip.patch < 0 || state.tried.has(strip.patch));
  return {
    headline: [el(patch.right ? "p.opening.good" : "p.opening.wrong", patchSign(patch), unbroken(patch.label))],
    card: [markup(patch.verdict)],
    board: [stripsOf(strips, index), excerptOf(patch.lines)],
  };
}

function rememberParts() {
  const right = duel.patches.find((patch) => patch.right);
  const strips = stripsOf(duel.strips);
  if (right) strips.append(el("p.note", say(duel.noProof)));
  return {
    headline: [largeText(words.remember), el("p.tally", el("span", visitScore()), javaOffer())],
    card: [markup(data.ending.summary)],
    board: [strips, right && excerptOf(right.lines)],
  };
}

/** @type {Record<string, (screen: RouteScreen) => ScreenParts>} */
const partsByKind = {
  code: sheetParts,
  dial: dialParts,
  why: whyParts,
  mend: mendParts,
  verdict: verdictParts,
  remember: rememberParts,
};

/** @param {RouteScreen} screen with a leg */
export const materialParts = (screen) => partsByKind[screen.kind](screen);
