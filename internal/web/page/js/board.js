// "Your move" on the screen: the goal, a button for each option, and the run with its places.
/** @import { Frame } from "./frame.js" */
import { button, byId, el, fill, reducedMotion, set, shape } from "./dom.js";
import { showMove, strike } from "./game.js";
import { withObjects } from "./runs.js";
import { state } from "./state.js";
import { say, unbroken } from "./text.js";
import { words } from "./words.js";

/** How long a run takes to play, in milliseconds. */
const playTime = 850;

/** @param {Move} move */
export function moveHeadline({ game, option, struck }) {
  if (!struck) return [el("p.ask", el("b.fault", say(words.yourMove))), el("p.opening", unbroken(game.goal))];
  const tone = option.wins ? "fault" : game.rematch ? "good" : "ink";
  return [el("p.ask", el(`b.${tone}`, say(option.title))), el(`p.opening.${tone}`, unbroken(option.result))];
}

/** @param {Move} move */
export const moveCard = ({ game, option, struck }) => [el("p", unbroken(struck ? option.why : game.given))];

/** @param {Move} move */
export function spokenMove({ game, index, option, struck }) {
  if (struck) return `${say(option.title)}. ${say(option.result)} ${say(option.why)}`;
  return `${index + 1}/${game.options.length}: ${say(option.label)}. ${say(game.goal)} ${say(game.given)}`;
}

/**
 * A click strikes, and the mouse selects by pointing.
 * @param {number} index
 */
function optionButton(index) {
  const node = button(() => strike(index));
  node.onpointermove = ({ pointerType }) => {
    const { move } = state;
    if (pointerType === "mouse" && move && !move.struck && move.index !== index) showMove(move.game, index);
  };
  return node;
}

/** Reuses the buttons, so that a click survives the change of selection. */
export function showOptions() {
  const row = byId("options");
  const options = state.move?.game.options ?? [];
  while (row.children[options.length]) row.lastChild?.remove();
  for (const [i, option] of options.entries()) {
    const node = /** @type {HTMLElement} */ (row.children[i] ?? row.appendChild(optionButton(i)));
    const tried = state.tried.has(option);
    const note = tried && el("small", say(option.wins ? words.won : words.survived));
    set(fill(node, el("kbd", `${i + 1}`), el("span", unbroken(option.label), " ", note)), {
      class: tried && !option.wins ? "spent" : "",
      "aria-current": option === state.move?.option,
    });
  }
}

/**
 * Returns the run that a move shows now.
 * @param {Move} move
 * @returns {Run}
 */
export function boardOf({ game, option, struck }) {
  return withObjects(struck ? option.run : game.baselines[option.variant]);
}

/**
 * Draws a line from an option's button to its place, and a bar for a length.
 * @param {Frame} f
 * @param {number} index
 * @param {Place} place
 */
function drawPlace(f, index, { lane, from, to }) {
  const figure = /** @type {SVGElement} */ (f.layers.names.closest(".figure")).getBoundingClientRect();
  const { left, width, bottom } = byId("options").children[index].getBoundingClientRect();
  const zoom = figure.width / f.right;
  const [startX, startY] = [(left + width / 2 - figure.left) / zoom, (bottom - figure.top) / zoom];
  const [x, y, bend] = [f.x(Math.min(to, f.view.now)), f.ys[lane], startY / 2];
  const chosen = index === state.move?.index;
  const group = shape(f.layers.names, chosen ? "g.place.chosen" : "g.place");
  shape(group, "path", { d: `M${startX} ${startY}C${startX} ${bend} ${x} ${bend} ${x} 4V${y - 8}` });
  if (state.move?.struck) return;
  if (chosen && to > from) shape(group, "path.length", { d: `M${f.x(from)} ${y}H${x}` });
  shape(group, "circle", { cx: x, cy: y, r: 0.45 * f.rem }).onclick = () => strike(index);
}

/** @type {Move | undefined} */
let played;

/**
 * Marks the places in a move's figure. After a strike it uncovers the run from left to right, and then the verdict.
 * @param {Frame} f
 * @param {Move} move
 */
export function markPlaces(f, move) {
  const { game, index, option, struck } = move;
  for (const [i, other] of game.options.entries())
    if (!struck && i !== index && other.variant === option.variant) drawPlace(f, i, other.place);
  drawPlace(f, index, struck ? option.struck : option.place);
  if (struck && move !== played && !reducedMotion.matches) {
    f.layers.plot.animate({ clipPath: ["inset(0 100% 0 0)", "inset(0)"] }, playTime);
    for (const node of document.querySelectorAll(
      "#story p, #next span, #options [aria-current=true] small, .sign-glow, .sign-note",
    ))
      node.animate({ opacity: [0, 1] }, { delay: playTime - 100, duration: 200, fill: "backwards" });
  }
  played = move;
}
