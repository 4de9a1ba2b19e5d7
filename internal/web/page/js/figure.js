import { drawAxis } from "./axis.js";
import { el } from "./dom.js";
import { Frame } from "./frame.js";
import { drawLanes } from "./lanes.js";
import { drawLocks } from "./locks.js";
import { drawCaption, drawCommands, drawDelays, drawMessages } from "./messages.js";
import { drawSigns } from "./signs.js";
import { drawSteadyAxis } from "./steady.js";
import { say } from "./text.js";
import { drawCrowd, drawWaits } from "./waiting.js";
import { words } from "./words.js";

/**
 * Appends the figure of a run. A label keeps clear of the labels and lines before it, and the
 * frame's layers decide what lies on top.
 * @param {Element} parent
 * @param {View} view
 */
export function drawFigure(parent, view) {
  const f = new Frame(parent, view);
  drawLanes(f);
  if (view.steady) drawSteadyAxis(f);
  else drawAxis(f);
  drawCrowd(f);
  drawSigns(f, "beforeLines");
  drawWaits(f);
  drawLocks(f);
  drawDelays(f);
  drawSigns(f, "afterLines");
  if (!view.steady) {
    drawMessages(f);
    drawSigns(f, "withMessages");
    drawCaption(f);
  }
  drawSigns(f, "afterCaption");
  drawCommands(f);
  return f;
}

export function legend() {
  const entries = {
    lock: words.legendLock,
    holds: words.legendHolds,
    wrong: words.legendWrong,
    works: words.legendWorks,
    waits: words.legendWaits,
  };
  return el("div.legend", ...Object.entries(entries).map(([look, text]) => el("span", el(`i.${look}`), say(text))));
}
