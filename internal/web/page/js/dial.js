// The dial of a lesson and of the front page: a strip of cells over a native slider.
import { el, fill, set } from "./dom.js";
import { say, unbroken } from "./text.js";
import { words } from "./words.js";

/**
 * Returns a cell of a strip. It has a sign besides its colour.
 * @param {Position} position
 * @param {boolean} known whether to show its outcome
 */
export function cellOf({ breaks, count }, known = true) {
  if (!known) return el("span.cell");
  return el(breaks ? "span.cell.breaking" : "span.cell.clean", el("b", count || (breaks ? "✗" : "✓")));
}

export class Dial {
  input = Object.assign(document.createElement("input"), { type: "range", autocomplete: "off" });
  reading = set(el("p.reading"), { "aria-hidden": true });
  cells = set(el("div.cells"), { "aria-hidden": true });
  inWords = set(el("p"), { id: "dialInWords", hidden: "" });

  /**
   * @param {HTMLElement} box
   * @param {DialData} scale
   * @param {(index: number) => void} onTurn
   */
  constructor(box, scale, onTurn) {
    this.scale = scale;
    const { input } = this;
    const last = scale.values.length - 1;
    const track = el("div.track", set(input, { max: last, "aria-describedby": this.inWords.id }), this.cells);
    fill(box, this.reading, track, this.inWords).classList.toggle("places", !!scale.places);
    input.oninput = () => onTurn(+input.value);

    // A native slider does not line up with the cells, and some phones move it only by its thumb.
    track.onpointermove = ({ clientX, pointerId }) => {
      if (!track.hasPointerCapture(pointerId)) return;
      const { left, width } = track.getBoundingClientRect();
      const index = Math.max(0, Math.min(Math.floor(((clientX - left) / width) * (last + 1)), last));
      if (index !== +input.value) onTurn(index);
    };
    track.onpointerdown = (down) => {
      if (down.button) return;
      track.setPointerCapture(down.pointerId);
      this.focus();
      track.onpointermove?.(down);
    };
    track.onmousedown = (down) => down.preventDefault(); // or it would take the focus away
  }

  focus() {
    this.input.focus({ preventScroll: true });
  }

  /**
   * @param {Round} round
   * @param {number} index
   * @param {Set<number>} [visited] the only positions whose outcome is shown
   */
  show(round, index, visited) {
    const { values, places, counted } = this.scale;
    const cells = round.positions.map((position, i) => {
      const cell = cellOf(position, visited?.has(i));
      cell.classList.toggle("current", i === index);
      if (places) cell.append(el("span", unbroken(values[i])));
      else if (i === index) fill(cell, el("span.handle", ...cell.children));
      return cell;
    });
    const hint = el("small", say(places ? words.pickPlace : words.drag), " ", el("kbd", "←"), " ", el("kbd", "→"));
    fill(this.cells, ...cells);
    const count = counted ? ` · ${say(counted)} ${round.positions[index].count}` : "";
    fill(this.reading, el("span", say(round.dial), " ", el("b", unbroken(values[index])), count), hint);
    fill(this.inWords, !visited && say(round.inWords));
    const outcome = round.positions[index].breaks ? words.breaksAt : words.holdsAt;
    set(this.input, { "aria-label": say(round.dial), "aria-valuetext": say(outcome, say(values[index])) }).value = `${index}`;
  }
}
