// Messages between lanes, and the caption of this step.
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
  const reply = step.paraphrase ? "" : step.reply && f.labels.cut(` → ${say(step.reply)}`, room * 0.45, look);
  const actor = actorOf(f.run, step, step.kind === "exec" && step.peer >= 0 ? step.peer : step.lane);
  const fitting = f.labels.cut(`${actor}  ${say(step.paraphrase || step.text)}`, room - f.labels.width(reply, look), look);
  const text = fitting.replace(/[，（][^，（]*…$/, ""); // half a Chinese clause says nothing
  if (room < 16 * f.rem && (text.endsWith("…") || reply.endsWith("…"))) return; // a stub would only repeat the text above the figure
  const y = (f.ys[step.lane] + f.ys[step.peer < 0 ? step.lane : step.peer]) / 2;
  const rows = [0, 1, -1, 2, -2, 3, -3, 4, 6]
    .map((n) => y + n * f.rem)
    .filter((row) => row > f.top + f.rem && row < f.bottom - 0.6 * f.rem);
  /** @type {Spot[]} */
  const spots = rows.map((row) => [f.nowX + gap, row]);
  const node = f.labels.put(text + reply, spots, look);
  if (!node) return;
  node.textContent = text;
  shape(node, "tspan").textContent = reply;
}
