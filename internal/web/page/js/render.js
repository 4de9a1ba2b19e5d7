// Brings the page in line with the state.

import { showControls, showDial, showVariants } from "./controls.js";
import { byId, el, fill, remSize, selectAll, set, shrinkToFit } from "./dom.js";
import { dialAt } from "./duel.js";
import { endingPlaces } from "./ending.js";
import { legend } from "./figure.js";
import { leastHeight } from "./frame.js";
import { headlineParts } from "./headline.js";
import { inLanguage } from "./links.js";
import { materialParts } from "./material.js";
import { shownBeside } from "./moves.js";
import { narrationParts } from "./narration.js";
import { missingNotice } from "./notice.js";
import { differingPair, panesOf } from "./panes.js";
import { data, runs } from "./runs.js";
import { sketched } from "./sketch.js";
import { followSource, showSource } from "./source.js";
import { drawStage } from "./stage.js";
import { material, state } from "./state.js";
import { listSteps, markStep } from "./steps.js";
import { markup, requestOf, say } from "./text.js";
import { words } from "./words.js";

/** @type {Partial<typeof state>} */
let rendered = {};
let entered = -1;

/** Renders the parts that depend only on the language and the variants. */
function renderTexts() {
  /** @type {Record<string, Words>} */
  const named = words;
  document.documentElement.lang = say(["en", "zh-Hans"]);
  document.title = `${say(data.title)} · lockstep`;
  for (const node of selectAll("[data-word]")) fill(node, say(named[`${node.dataset.word}`]));
  for (const node of selectAll("[data-name]")) set(node, { "aria-label": say(named[`${node.dataset.name}`]) });
  set(byId("language"), { lang: say(["zh-Hans", "en"]) });
  set(fill(byId("title"), say(data.title)), { title: say(data.title) });
  fill(byId("chapter"), say(data.chapter));
  fill(byId("links"), ...(data.links ?? []).map(({ text, href }) => set(el("a", say(text)), { href: inLanguage(href) })));
  fill(byId("lesson"), markup(state.run.lesson ?? runs[0].lesson));
  listSteps(state.run);
}

/**
 * Moves what a small window has no room for below the player, in the order of reading too.
 * @param {boolean} paired whether the panes show the code of two variants, which takes height from the figure
 */
function arrange(paired) {
  const phone = innerWidth < 760;
  const [panes, spill] = ["panes", "spill"].map(byId);
  const neighbour = byId(phone ? "links" : "title");
  if (neighbour.nextSibling !== byId("subject")) neighbour.after(byId("subject"));
  if (!state.more && !paired) return;
  const tallest = Math.max(...runs.map(leastHeight));
  const room = phone ? 0 : innerHeight / remSize();
  const least = state.compared ? 18.4 + 2 * tallest : 26.9 + tallest; // in rem, without the panes
  const needed = state.compared ? least : Math.max(least, 39.9);
  if (room < needed) spill.prepend(byId("legend"));
  else byId("figures").after(byId("legend"));
  const withPanes = paired ? least + (state.presenting ? 4 : 12) : needed + 8.5;
  if (room < withPanes) spill.append(panes);
  else if (panes.parentNode === spill) byId("run").append(panes);
}

/** Shrinks the card's text. If a few lines are still hidden, the card grows; with more, or above a dial, it scrolls. */
function fitCard() {
  const card = byId("narration");
  const { style } = byId("story");
  style.removeProperty("--card-height");
  shrinkToFit(card, 0.74);
  const hidden = card.scrollHeight - card.clientHeight;
  if (state.screen?.kind !== "dial" && hidden > 1 && hidden < 4 * remSize())
    style.setProperty("--card-height", `${card.offsetHeight + hidden}px`);
}

/** @param {boolean} paired */
function setModes(paired) {
  const { presenting, compared, ending, more } = state;
  const screen = material();
  const modes = {
    scripted: true,
    presenting,
    comparing: compared,
    ending,
    paired,
    plain: !more,
    "in-round": screen?.round,
    "on-board": screen && !screen.round,
  };
  for (const [mode, on] of Object.entries(modes)) document.documentElement.classList.toggle(mode, !!on);
  byId("blank").hidden = !state.blank;
}

/** @returns {ScreenParts} */
const variantParts = () => ({
  headline: headlineParts(),
  card: narrationParts(state.step === entered),
  request: !state.ending && requestOf(state),
});

/** @param {Cursor[]} cursors */
function currentLegend(cursors) {
  const { screen, run, step, ending } = state;
  if (screen?.round) return legend(dialAt(screen).round.positions.map(sketched));
  return legend(
    cursors.map((cursor) => cursor.run),
    ending ? Infinity : run.steps[step].at,
  );
}

/** Reports whether the reader has come to another screen of the route. */
export function render() {
  const { run, step, lang, compared, ending, screen } = state;
  const cursors = ending
    ? endingPlaces()
    : runs.flatMap((r) => (r === run ? { run, step } : r === compared ? { run: r, step: shownBeside(r) } : []));
  const pair = differingPair();
  const arrived = screen !== rendered.screen;
  if (document.activeElement?.matches(arrived ? ".choices *, #board *, #dial *, #toMove, #skip" : ".choices *"))
    byId("next").focus({ preventScroll: true });
  setModes(!!pair);
  arrange(!!pair);
  if (run !== rendered.run || lang !== rendered.lang || compared !== rendered.compared) renderTexts();
  // A variant introduces itself at the step where the reader enters it.
  if (run !== rendered.run) entered = rendered.run && !ending && !screen ? step : -1;
  else if (ending || step !== rendered.step) entered = -1;

  const parts = screen?.leg ? materialParts(screen) : variantParts();
  fill(byId("notice"), ...(state.missing ? missingNotice(state.missing) : []));
  fill(byId("headline"), ...parts.headline);
  fill(byId("narration"), ...parts.card);
  if (arrived || lang !== rendered.lang) fill(byId("board"), ...(parts.board ?? []));
  rendered = { ...state };
  const request = fill(byId("request"), parts.request);
  request.title = request.textContent;
  fill(byId("legend"), state.more && currentLegend(cursors));
  fill(byId("panes"), ...panesOf(pair));
  for (const link of selectAll("[data-site]")) set(link, { href: inLanguage(`${link.getAttribute("href")}`) });
  showVariants();
  showControls();
  showDial(arrived);
  markStep();
  shrinkToFit(byId("headline"), 0.3);
  fitCard();
  showSource();
  if (parts.board) fill(byId("figures"));
  else drawStage(cursors);
  followSource();
  if (arrived && screen) scrollTo({ top: 0, behavior: "instant" });
  return arrived;
}
