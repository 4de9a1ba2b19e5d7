// Messages between lanes, the caption of this step, and what the server was asked.
/** @import { Frame } from "./frame.js" */
/** @import { Spot } from "./labels.js" */
import { shape } from "./dom.js";
import { cornersOf, drawEnds } from "./lines.js";
import { paint } from "./shapes.js";
import { actorOf, say } from "./text.js";

/**
 * Draws the current messages. One that is under way ends in a dot, short of its receiver.
 * @param {Frame} f
 */
export function drawMessages(f) {
  const { steps } = f.run;
  if (f.ended || steps[f.step].at !== f.view.now) return;
  const { message, underWay } = measures;
  const tone = f.succeeds(f.step) ? "good" : "ink";
  for (const age of f.layout.current[f.step]) {
    const { flight, lane, peer, at } = steps[f.step - age];
    const down = Math.sign(peer - lane);
    const arrived = flight > 0 && flight <= age;
    const end = arrived ? { at: steps[f.step - age + flight].at } : { at: f.view.now, dx: underWay, dy: -down * underWay };
    const corners = cornersOf(f, [
      { at, lane, edge: down },
      { ...end, lane: peer, edge: -down },
    ]);
    paint(shape(f.layers.messages, `path.message.${tone}`, { d: `M${corners.join("L")}`, pathLength: 1 }), message);
    drawEnds(f.layers.messages, arrived ? message : { ...message, tip: message.tail }, corners, tone);
  }
}

/** @param {Frame} f */
export function drawCaption(f) {
  const step = f.run.steps[f.step];
  if (step.lane < 0 || f.ended || step.at !== f.view.now || f.view.runs.length > 1) return;
  const tone = f.succeeds(f.step) ? "inverse.safe" : "inverse";
  const look = { size: f.narrow ? 0.78 : 0.86, weight: 600, mono: true, plate: "caption", tone };
  const gap = Math.min(f.fit.unit * 0.75, 2 * f.rem) + 0.5 * f.rem;
  const ahead = f.right - f.nowX - gap - 1.2 * f.rem;
  const room = Math.min(ahead, 32 * f.rem);
  const reply = step.gist ? "" : step.reply && f.labels.cut(` → ${say(step.reply)}`, room * 0.45, look);
  const actor = actorOf(f.run, step, step.kind === "exec" && step.peer >= 0 ? step.peer : step.lane);
  const fitting = f.labels.cut(`${actor}  ${say(step.gist || step.text)}`, room - f.labels.width(reply, look), look);
  const text = fitting.replace(/[，（][^，（]*…$/, ""); // half a Chinese clause says nothing
  if (room < 16 * f.rem && (text.endsWith("…") || reply.endsWith("…"))) return; // a stub would only repeat the text above the figure
  const y = (f.ys[step.lane] + f.ys[step.peer < 0 ? step.lane : step.peer]) / 2;
  const rows = [0, 1, -1, 2, -2, 3, -3, 4, 6]
    .map((n) => y + n * f.rem)
    .filter((row) => row > f.top + f.rem && row < f.bottom - 0.6 * f.rem);
  const spots = rows.map((row) => /** @type {Spot} */ ([f.nowX + gap, row]));
  const node = f.labels.put(text + reply, spots, look);
  if (!node) return;
  node.textContent = text;
  shape(node, "tspan").textContent = reply;
}

/**
 * Lists commands and replies below the lanes, that of this step first.
 * @param {Frame} f
 */
export function drawCommands(f) {
  if (!f.listsCommands) return;
  const mostCommands = 150;
  const commands = f.layout.commands.map(([step, count, replies]) => ({ step, count, replies }));
  const shown = commands.filter(({ step }) => step <= f.step && f.stepX(step) > f.left);
  const currentFirst = shown.toSorted((a, b) => +(b.step === f.step) - +(a.step === f.step));
  for (const { step: i, count, replies } of currentFirst.slice(0, mostCommands)) {
    const { short, reply } = f.run.steps[i];
    const x = f.stepX(i);
    const look = { mono: true, size: 0.76, ...(i === f.step && { tone: "ink", weight: 700 }) };
    const name = f.labels.cut(say(short), 9 * f.rem, look) + (count > 1 ? ` ×${count}` : "");
    const spots = (reply ? [0.5, 0.25, 0.1] : [0.95]).map((anchor) => /** @type {Spot} */ ([x, f.bottom + 0.7 * f.rem, anchor]));
    if (!f.labels.put(name, spots, look) || !replies || f.view.fixed) continue;
    // A reply may reach halfway to its neighbours.
    const gaps = shown.map(({ step }) => Math.abs(f.stepX(step) - x) || Infinity);
    const room = Math.min(...gaps, 2 * (x - f.left), 2 * (f.right - x), 12 * f.rem) - 0.5 * f.rem;
    f.labels.put(f.labels.cut(`→ ${say(reply)}`, Math.max(room, 4.8 * f.rem), look), [[x, f.bottom + 1.75 * f.rem, 0.5]], look);
  }
}
