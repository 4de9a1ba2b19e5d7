// The figures on the screen: one, or two in a comparison or an ending. Clicking or dragging them moves now.
/** @import { Frame } from "./frame.js" */

import { byId, el, fill, remSize, shape } from "./dom.js";
import { endingTable } from "./ending.js";
import { drawFigure } from "./figure.js";
import { leastHeight, roomyHeight } from "./frame.js";
import { headlineAt, sidesOf } from "./headline.js";
import { mayMove } from "./motion.js";
import { go } from "./moves.js";
import { wholeView } from "./rounds.js";
import { brokenAt, data, firstDifference, stepAt } from "./runs.js";
import { material, onBoard, state } from "./state.js";
import { drawExplained } from "./teach.js";
import { duration, markup, say, variantName } from "./text.js";
import { words } from "./words.js";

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
  const height = cursors.some(({ run }) => run.lanes.some(({ role }) => role === "state")) ? roomyHeight : leastHeight;
  const boxes = cursors.map(({ run }, i) => (charts ? markup(charts[i]) : canvasFor(run, height)));
  fill(stage, endingTable(), ...cursors.map(({ run }, i) => el("div.outcome", el("div.compared", variantName(run)), boxes[i])));
  for (const [i, { run, step }] of charts ? [] : cursors.entries()) {
    const beside = scale
      ? { runs: cursors.map((cursor) => cursor.run), scale }
      : { runs: [run], otherScale: i ? otherScale : undefined };
    drawFigure(boxes[i], { run, step, now: run.steps[step].at, bare: true, ...beside, ...sizeOf(boxes[i]) });
  }
}

/**
 * Draws faintly what follows now in a round's run.
 * @param {Frame} frame
 */
function drawFuture({ view, layers, nowX, bottom }) {
  const whole = drawFigure(el("div"), { ...view, ...wholeView(view.run), moving: false }).layers;
  const width = Math.max(view.width - nowX, 1);
  const future = shape(layers.ground, "svg.future", { x: nowX, width, height: bottom, viewBox: `${nowX} 0 ${width} ${bottom}` });
  future.append(whole.hatch, whole.bars, whole.lines, whole.marks);
}

export const shownScale = () => shownFrames[0].fit.scale;

/**
 * Call it last, when everything around the figures has its size.
 * @param {Cursor[]} cursors
 * @param {number} [passing] the time, while it travels between two stops
 */
export function drawStage(cursors, passing) {
  if (material() || state.ending) shownFrames = [];
  if (onBoard()) return void fill(stage);
  if (!stage.clientWidth) return; // hidden, as while printing
  if (state.ending) return drawEnding(cursors);
  const shown = cursors.map(({ run }) => run);
  const difference = shown[1] && firstDifference(shown[0], shown[1])?.at;
  const boxes = shown.map((run) => canvasFor(run));
  fill(stage, ...cursors.flatMap((cursor, i) => [shown[1] && comparedHeading(cursor), boxes[i]]));
  if (material()) return void drawFigure(boxes[0], { ...wholeView(shown[0]), ...sizeOf(boxes[0]) });
  const now = passing ?? Math.max(...cursors.map(({ run, step }) => run.steps[step].at));
  const rests = passing === undefined;
  shownFrames = cursors.map(({ run, step }, i) => {
    const before = shownFrames[i];
    const moving = rests && before?.run === run && before.step < step && mayMove();
    const axis = run.family && !shown[1] ? { runs: run.family, fixed: run.layout.fixed } : { runs: shown };
    const view = { run, step, now, difference, moving, ghost: state.ghost, captioned: state.more, ...axis };
    const draw = () => drawFigure(boxes[i], { ...view, ...sizeOf(boxes[i]) });
    const frame = rests ? drawExplained(boxes[i], draw) : draw();
    if (view.fixed && view.runs.length > 1) drawFuture(frame);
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
