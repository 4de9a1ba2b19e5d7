// The front page's sentence with a slider and a switch, and the recorded run of their position.
/** @import { Frame } from "./frame.js" */
import { byId, el, fill, reducedMotion, remSize, set, shape } from "./dom.js";
import { drawFigure } from "./figure.js";
import { data, unpack, withObjects } from "./runs.js";
import { say } from "./text.js";

/** @type {SliderData} */
const slider = unpack(/** @type {Packed} */ (data.slider));
const [range, cure] = ["work", "cure"].map((id) => /** @type {HTMLInputElement} */ (byId(id)));

/**
 * Draws A's release as an arrow to the store, which the figure would omit where it changes nothing.
 * @param {Frame} f
 * @param {Shot} shot
 */
function drawRelease(f, { at, release }) {
  const [x, from, to] = [f.x(at), f.ys[0], f.ys[f.run.home] - 4];
  shape(f.layers.messages, `path.release.${release.tone}`, { d: `M${x} ${from}V${to}m-6 -9l6 9l6 -9` });
  f.labels.put(say(release.text), [[x + 4, from]], { size: 0.9, weight: 700, tone: release.tone, force: true });
}

function showPosition() {
  const { value, runs } = slider.positions[+range.value];
  const shot = runs[+cure.checked];
  fill(byId("length"), value);
  set(range, { "aria-valuetext": value });
  fill(byId("verdict"), ...shot.verdict.flatMap(({ tone, text }, i) => [el(`${i ? "span" : "b"}.${tone}`, say(text)), " "]));
  const run = withObjects(shot.figure);
  const canvas = fill(byId("figure"));
  const width = Math.max(canvas.clientWidth, 200);
  const size = { width, height: canvas.clientHeight, rem: remSize() * (width > 900 ? 1.1 : 1) };
  const whole = { run, step: run.steps.length - 1, runs: [run], now: slider.axis, bare: true };
  drawRelease(drawFigure(canvas, { ...whole, steady: { at: shot.at }, ...size }), shot);
}

/** Moves the slider once from safe to broken. Touching it leaves it where it is; any other input skips to the end. */
function playOnce() {
  let timer = 0;
  const touched = new AbortController();
  /** @param {Event} [event] */
  function stop(event) {
    clearTimeout(timer);
    touched.abort();
    if (event?.target !== range) range.value = `${slider.start}`;
    showPosition();
    set(byId("verdict"), { role: "status" }); // a screen reader is spared the animation
  }
  /** @param {number} position */
  function moveTo(position) {
    if (position === slider.start) return stop();
    range.value = `${position}`;
    showPosition();
    timer = setTimeout(() => moveTo(position + 1), position ? 330 : 1200);
  }
  for (const type of ["pointerdown", "keydown"]) addEventListener(type, stop, { signal: touched.signal, capture: true });
  moveTo(reducedMotion.matches ? slider.start : 0);
}

byId("slider").hidden = false;
byId("slider").oninput = showPosition;
range.max = `${slider.positions.length - 1}`;
addEventListener("resize", showPosition);
playOnce();
