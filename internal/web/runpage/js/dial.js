// The dial of a lesson: a strip of cells over a native slider.
import { el, fill, set } from "./dom.js";
import { say, unbroken } from "./text.js";

/**
 * Returns a cell of a strip. It has a sign or a count besides its colour.
 * @param {Pick<Position, "breaks" | "count">} position
 */
export function cellOf({ breaks, count }) {
  return el(breaks ? "span.cell.breaking" : "span.cell.clean", el("b", count || (breaks ? "✗" : "✓")));
}

export class Dial {
  input = Object.assign(document.createElement("input"), { type: "range", autocomplete: "off" });
  reading = set(el("p.reading"), { "aria-hidden": true });
  cells = set(el("div.cells"), { "aria-hidden": true });
  inWords = set(el("p"), { id: "dialInWords", hidden: "" });

  /**
   * @param {HTMLElement} box
   * @param {Duel} duel
   * @param {(index: number) => void} onTurn
   */
  constructor(box, { counted }, onTurn) {
    this.counted = counted;
    const { input } = this;
    this.box = box;
    const track = el("div.track", set(input, { "aria-describedby": this.inWords.id }), this.cells);
    this.track = track;
    input.oninput = () => onTurn(+input.value);

    // A native slider does not line up with the cells, and some phones move it only by its thumb.
    track.onpointermove = (move) => {
      if (!track.hasPointerCapture(move.pointerId)) return;
      const { left, width } = track.getBoundingClientRect();
      const cell = Math.floor(((move.clientX - left) / width) * (+input.max + 1));
      const index = Math.max(0, Math.min(cell, +input.max));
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
   * Shows the outcomes of all positions.
   * @param {Round} round
   * @param {number} index
   */
  show(round, index) {
    const { values, positions } = round;
    const { counted } = this;
    // A count on the handle would read as the dial's value, and a tick or a cross as a verdict on the guess.
    const cells = positions.map(({ breaks }) => cellOf({ breaks, count: breaks ? "■" : "·" }));
    const count = counted ? ` · ${say(words.counts, say(counted), positions[index].count ?? "")}` : "";
    const hint = this.place(round, cells, index);
    fill(this.reading, el("span", say(round.dial), " ", el("b", unbroken(values[index])), count), el("small", ...hint));
    fill(this.inWords, say(round.inWords));
    const outcome = positions[index].breaks ? words.breaksAt : words.holdsAt;
    set(this.input, { "aria-label": say(round.dial), "aria-valuetext": say(outcome, say(values[index])) });
  }

  /**
   * Shows a guess, and no outcome but that of the example at the first position.
   * @param {Round} round
   * @param {Guess} guess
   * @param {number} index
   * @param {string} refused a typed number that is not a guess, or ""
   */
  showGuess(round, { label, values, none, refusal }, index, refused) {
    const cells = values.map((_, i) =>
      i ? el("span.cell", (i === index || !!round.places) && el("b", "?")) : cellOf({ count: "·" }),
    );
    const hint = this.place({ ...round, values }, cells, index);
    const why = refused && say(refusal, refused);
    const value = el("span", say(label), " ", el("b", index ? unbroken(values[index]) : "?"));
    fill(this.reading, value, why ? el("small.refusal", why) : el("small", ...hint));
    fill(this.inWords);
    set(this.input, { "aria-label": say(label), "aria-valuetext": why || say(index ? values[index] : none) });
  }

  /**
   * Puts the cells on the track and the handle at a position, and returns the hint on how to move it.
   * @param {Round} round
   * @param {HTMLElement[]} cells
   * @param {number} index
   */
  place({ values, places }, cells, index) {
    if (!this.track.isConnected) fill(this.box, this.reading, this.track, this.inWords);
    cells[index].classList.add("current");
    set(this.input, { max: cells.length - 1 }).value = `${index}`;
    if (places) for (const [i, cell] of cells.entries()) cell.append(el("span", unbroken(values[i])));
    else fill(cells[index], el("span.handle", ...cells[index].children));
    fill(this.cells, ...cells);
    this.box.className = places ? "places" : "";
    return [say(places ? words.pickPlace : words.drag), " ", el("kbd", "←"), " ", el("kbd", "→")];
  }
}
