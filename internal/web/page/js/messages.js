// Messages between lanes, the caption of this step, and what the server was asked.
/** @import { Frame } from "./frame.js" */
/** @import { Spot } from "./labels.js" */
import { shape } from "./dom.js";
import { valueAt } from "./runs.js";
import { actorOf, say } from "./text.js";

/**
 * Returns the outline of an arrow's head.
 * @param {number} x
 * @param {number} y
 * @param {number} angle
 * @param {number} size
 */
export function arrowHead(x, y, angle, size) {
  const sides = [angle - measures.headAngle, angle + measures.headAngle];
  return `M${x} ${y}${sides.map((side) => `L${x - size * Math.cos(side)} ${y - size * Math.sin(side)}`).join("")}z`;
}

/** The lengths of the heads of messages, in pixels. */
const currentHead = 7;
const pastHead = 4.5;

/**
 * Draws and returns the request that arrives in a step, which the figure may have left out as noise.
 * @param {Frame} f
 * @param {number} arrival
 */
export function drawRequest(f, arrival) {
  const sent = f.run.steps.find(({ kind, flight }, i) => kind === "send" && flight > 0 && i + flight === arrival);
  if (!sent || f.x(sent.at) < f.left) return undefined;
  const x1 = f.x(sent.at);
  const y1 = f.edge(sent.lane);
  const x2 = f.stepX(arrival);
  const y2 = f.edge(sent.peer);
  const head = arrowHead(x2, y2, Math.atan2(y2 - y1, x2 - x1), 2 * currentHead);
  return shape(f.layers.lines, "path.message.example", { d: `M${x1} ${y1}L${x2} ${y2}${head}` });
}

/** @param {Frame} f */
export function drawMessages(f) {
  const { steps } = f.run;
  const current = !f.ended && steps[f.step].at === f.view.now ? f.layout.current[f.step] : [];
  const past = { clear: "", faint: "" };
  for (let i = 1; i <= f.step; i++) {
    const { flight, lane, peer, at } = steps[i];
    const arrival = flight > 0 && i + flight <= f.step ? steps[i + flight] : undefined;
    const x2 = arrival ? f.x(arrival.at) : f.nowX + Math.min(f.fit.unit * 0.75, 2 * f.rem);
    if (!flight || x2 < f.left) continue;
    const active = current.includes(f.step - i);
    // A fixed axis gives a write no width, yet the reader must see whose it is.
    const kept = f.view.fixed && f.run.lanes[peer].role === "resource";
    if (!active && (i === f.step || (x2 - f.x(at) < 1 && !kept) || valueAt(f.layout.fleeting, i))) continue;
    const x1 = f.x(at);
    const y1 = f.edge(lane);
    const y2 = y1 + (f.edge(peer) - y1) * (arrival ? 1 : 0.75);
    let end = arrowHead(x2, y2, Math.atan2(y2 - y1, x2 - x1), active ? currentHead : pastHead);
    if (!arrival) end = `M${x2} ${y2 - 3}a3 3 0 1 0 .1 0`;
    const d = `M${x1} ${y1}L${x2} ${y2}`;
    if (active) {
      const look = `path.message.active.${f.succeeds(f.step) ? "good" : "ink"}`;
      shape(f.layers.messages, look, { d, pathLength: 1 });
      shape(f.layers.messages, `${look}.tip`, { d: end });
    } else if (kept) past.clear += d + end;
    else if (x2 - x1 < measures.leastSlant) past.faint += d;
    else past[f.layout.busy ? "faint" : "clear"] += d + end;
  }
  for (const [strength, d] of Object.entries(past)) shape(f.layers.messages, `path.message.${strength}`, { d });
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
