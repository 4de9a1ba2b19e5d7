// The figures on the screen: one, or two in a comparison or an ending. Clicking or dragging them moves now.
/** @import { Frame } from "./frame.js" */

import { byId, el, fill, remSize, selectAll, shape } from "./dom.js";
import { endingTable } from "./ending.js";
import { drawFigure } from "./figure.js";
import { leastHeight, roomyHeight } from "./frame.js";
import { headlineAt, sidesOf } from "./headline.js";
import { mayMove } from "./motion.js";
import { go } from "./moves.js";
import { wholeView } from "./rounds.js";
import { brokenAt, data, firstDifference, stepAt } from "./runs.js";
import { onPanel, state, staticScreen } from "./state.js";
import { drawExplained } from "./teach.js";
import { duration, markup, say, variantName } from "./text.js";

const stage = byId("figures");

/** @type {Frame[]} */
let shownFrames = [];

/** @param {Cursor} cursor */
const comparedHeading = (cursor) =>
  el(
    "div.compared",
    variantName(cursor.run),
    sidesOf(headlineAt(cursor)),
    el("p.wrong", ...brokenAt(cursor).map((v) => `✗ ${say(v.reason)} `)),
  );

/** @param {Run} run */
function canvasFor(run, height = leastHeight) {
  const box = el("div.canvas");
  box.style.minHeight = `${Math.max(...(run.family ?? [run]).map(height))}rem`;
  return box;
}

/** On a projector, lines grow with the text. */
const zoomOfLines = () => Math.max(1, remSize() / 17);

/** @param {HTMLElement} box */
function sizeOf(box) {
  const zoom = zoomOfLines();
  return { width: Math.max(box.clientWidth, 200) / zoom, height: box.clientHeight / zoom, rem: remSize() / zoom };
}

/**
 * Draws the ending's table, or the history of each outcome.
 * @param {Cursor[]} cursors
 */
function drawEnding(cursors) {
  const { charts, scale, otherScale } = data.ending;
  const boxes = cursors.map(({ run }, i) => (charts ? markup(charts[i]) : canvasFor(run, roomyHeight)));
  fill(stage, endingTable(), ...cursors.map(({ run }, i) => el("div.outcome", el("div.compared", variantName(run)), boxes[i])));
  for (const [i, { run, step }] of charts ? [] : cursors.entries()) {
    const beside = scale
      ? { runs: cursors.map((cursor) => cursor.run), scale }
      : { runs: [run], otherScale: i ? otherScale : undefined };
    drawFigure(boxes[i], { run, step, now: run.steps[step].at, bare: true, ...beside, ...sizeOf(boxes[i]) });
  }
}

/**
 * Shows the faint copy of a round's run only after now.
 * @param {Frame} frame
 */
function clipFuture({ nowX, right }) {
  for (const future of selectAll("#figures .future")) future.style.clipPath = `inset(0 0 0 ${(100 * nowX) / right}%)`;
}

/**
 * Puts a faint copy of all of a round's run behind its figure.
 * @param {HTMLElement} box
 * @param {Frame} frame
 */
function drawFuture(box, frame) {
  const { width, height, rem, run } = frame.view;
  const { hatch, bars, lines, marks } = drawFigure(el("div"), { ...wholeView(run), width, height, rem }).layers;
  shape(box, "svg.future", { viewBox: `0 0 ${width} ${height}`, "aria-hidden": "true" }).append(hatch, bars, lines, marks);
  clipFuture(frame);
}

export const shownScale = () => shownFrames[0].fit.scale;

/**
 * Redraws the only figure at a time between two stops. It measures nothing, so that a frame is cheap.
 * @param {number} step the last one up to now
 * @param {number} now
 */
export function drawPassing(step, now) {
  const [box] = selectAll("#figures .canvas");
  for (const old of box.querySelectorAll(".figure, .sign-note")) old.remove();
  shownFrames = [drawFigure(box, { ...shownFrames[0].view, step, now, moving: false, passing: true })];
  clipFuture(shownFrames[0]);
}

/**
 * Call it last, when everything around the figures has its size.
 * @param {Cursor[]} cursors
 */
export function drawStage(cursors) {
  if (staticScreen() || state.ending) shownFrames = [];
  if (onPanel()) return void fill(stage);
  if (!stage.clientWidth) return; // hidden, as while printing
  if (state.ending) return drawEnding(cursors);
  const shown = cursors.map(({ run }) => run);
  const difference = shown[1] && firstDifference(shown[0], shown[1])?.at;
  const boxes = shown.map((run) => canvasFor(run));
  fill(stage, ...cursors.flatMap((cursor, i) => [shown[1] && comparedHeading(cursor), boxes[i]]));
  if (staticScreen()) return void drawFigure(boxes[0], { ...wholeView(shown[0]), ...sizeOf(boxes[0]) });
  const now = Math.max(...cursors.map(({ run, step }) => run.steps[step].at));
  shownFrames = cursors.map(({ run, step }, i) => {
    const before = shownFrames[i];
    const moving = before?.run === run && before.step < step && mayMove();
    const axis = run.family && !shown[1] ? { runs: run.family, fixed: run.layout.fixed } : { runs: shown };
    const view = { run, step, now, difference, moving, ghost: state.ghost, captioned: state.more, ...axis };
    const frame = drawExplained(boxes[i], () => drawFigure(boxes[i], { ...view, ...sizeOf(boxes[i]) }));
    if (view.fixed && view.runs.length > 1) drawFuture(boxes[i], frame);
    return frame;
  });
  if (difference === undefined) return;
  const tag = el("b.difference-tag", say(words.difference, duration(difference)));
  tag.style.left = `clamp(7rem, ${shownFrames[0].x(difference) * zoomOfLines()}px, 100% - 7rem)`;
  boxes[0].append(tag);
}

/**
 * Goes to the instant nearest to x, and there to its stop if it has one.
 * @param {Frame} frame
 * @param {number} x
 */
function snapTo(frame, x) {
  const { run } = state;
  const { at } = run.steps.reduce((best, s) => (Math.abs(frame.x(s.at) - x) < Math.abs(frame.x(best.at) - x) ? s : best));
  const step = run.stops.findLast((stop) => run.steps[stop.step].at === at)?.step ?? stepAt(run, at);
  if (step !== state.step) go(step);
}

/**
 * Now follows the pointer. In a window, the pointer pulls the run past now instead.
 * @param {PointerEvent} down
 */
export function startScrub(down) {
  if (down.button || !shownFrames.length) return;
  const [frame] = shownFrames;
  const { left, width } = stage.getBoundingClientRect();
  const zoom = width / frame.right;
  let dragged = false;
  stage.setPointerCapture(down.pointerId);
  stage.onpointermove = ({ clientX }) => {
    dragged ||= Math.abs(clientX - down.clientX) > 6;
    if (dragged) snapTo(frame, frame.fit.windowed ? frame.nowX + (down.clientX - clientX) / zoom : (clientX - left) / zoom);
  };
  stage.onpointerup = () => {
    if (!dragged) snapTo(frame, (down.clientX - left) / zoom);
  };
  stage.onlostpointercapture = () => Object.assign(stage, { onpointermove: null, onpointerup: null });
}
