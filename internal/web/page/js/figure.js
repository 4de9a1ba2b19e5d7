import { drawAxis } from "./axis.js";
import { el, shape } from "./dom.js";
import { Frame } from "./frame.js";
import { drawLanes } from "./lanes.js";
import { avoidLines } from "./lines.js";
import { drawGhost, drawLocks } from "./locks.js";
import { drawCaption, drawCommands, drawMessages } from "./messages.js";
import { paint } from "./shapes.js";
import { drawSigns, labelSigns } from "./signs.js";
import { drawSteadyAxis } from "./steady.js";
import { say } from "./text.js";
import { drawCrowd, drawWaits } from "./waiting.js";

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
  drawWaits(f);
  drawLocks(f);
  drawSigns(f);
  avoidLines(f);
  labelSigns(f, false);
  if (view.ghost) drawGhost(f, view.ghost);
  if (!view.steady) {
    drawMessages(f);
    drawCaption(f);
  }
  labelSigns(f, true);
  drawCommands(f);
  return f;
}

/**
 * Explains the signs of some runs.
 * @param {Run[]} shown
 */
export function legend(shown) {
  const used = new Set(shown.flatMap((run) => run.layout.signs.map(({ style }) => style)));
  const entries = legendKeys
    .filter(({ styles }) => styles.some((style) => used.has(style)))
    .map(({ sample, meaning }) => {
      const entry = el("span");
      paint(
        shape(shape(entry, "svg", { viewBox: "-1 -7 26 14", "aria-hidden": "true" }), "path", { d: `M0 0${sample.glyph}` }),
        sample,
      );
      entry.append(say(meaning));
      return entry;
    });
  return el("div.legend", ...entries);
}
