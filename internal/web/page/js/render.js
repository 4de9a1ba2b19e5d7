// Brings the page in line with the state.
import { inLanguage } from "./address.js";
import { boardOf, showOptions } from "./board.js";
import { showControls, showVariants } from "./controls.js";
import { byId, el, fill, remSize, selectAll, set, shrinkToFit } from "./dom.js";
import { endingPlaces } from "./ending.js";
import { legend } from "./figure.js";
import { leastHeight } from "./frame.js";
import { headlineParts } from "./headline.js";
import { shownBeside } from "./moves.js";
import { narrationParts } from "./narration.js";
import { missingNotice } from "./notice.js";
import { differingPair, panesOf } from "./panes.js";
import { data, runs } from "./runs.js";
import { followSource, showSource } from "./source.js";
import { drawStage } from "./stage.js";
import { state } from "./state.js";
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
  const [panes, tools, controls, spill] = ["panes", "tools", "controls", "spill"].map(byId);
  const toolsHome = phone && !state.presenting ? spill : controls;
  if (tools.parentNode !== toolsHome) toolsHome.append(tools);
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

/** Shrinks the card's text. If a few lines are still hidden, the card grows; with more, it scrolls. */
function fitCard() {
  const [card, { style }] = [byId("narration"), byId("story")];
  style.removeProperty("--card-height");
  shrinkToFit(card, 0.74);
  const hidden = card.scrollHeight - card.clientHeight;
  if (hidden > 1 && hidden < 4 * remSize()) style.setProperty("--card-height", `${card.offsetHeight + hidden}px`);
}

export function render() {
  const { run, step, lang, compared, ending } = state;
  const cursors = ending
    ? endingPlaces()
    : runs.flatMap((r) => (r === run ? { run, step } : r === compared ? { run: r, step: shownBeside(r) } : []));
  const pair = differingPair();
  const { classList } = document.documentElement;
  classList.add("scripted");
  classList.toggle("presenting", state.presenting);
  classList.toggle("comparing", !!compared);
  classList.toggle("ending", ending);
  classList.toggle("move", !!state.move);
  classList.toggle("paired", !!pair);
  byId("blank").hidden = !state.blank;
  arrange(!!pair);
  if (run !== rendered.run || lang !== rendered.lang || compared !== rendered.compared) renderTexts();
  // A variant introduces itself at the step where the reader enters it.
  if (run !== rendered.run) entered = rendered.run && !ending && !state.screen ? step : -1;
  else if (ending || step !== rendered.step) entered = -1;
  rendered = { ...state };

  if (document.activeElement?.matches(".choices *, .move #controls button, #options *, #toMove"))
    byId("next").focus({ preventScroll: true });
  fill(byId("notice"), ...(state.missing ? missingNotice(state.missing) : []));
  fill(byId("headline"), ...headlineParts());
  fill(byId("narration"), ...narrationParts(step === entered));
  const request = fill(byId("request"), !ending && requestOf(state));
  request.title = request.textContent;
  fill(byId("legend"), legend(state.move ? [boardOf(state.move)] : runs.filter((r) => r === run || r === compared)));
  fill(byId("panes"), ...panesOf(pair));
  for (const link of selectAll("[data-site]")) set(link, { href: inLanguage(`${link.getAttribute("href")}`) });
  showVariants();
  showControls();
  showOptions();
  markStep();
  shrinkToFit(byId("headline"), 0.3);
  fitCard();
  showSource();
  drawStage(cursors);
  followSource();
}
