/** @import { Frame } from "./frame.js" */

/**
 * Moves values apart like Go's layout.Spread, and reports whether all fit. A test compares the two.
 * @param {Frame} f
 * @param {{x: number, width: number, chained: boolean}[]} boxes
 * @param {number} arrow its width
 */
export function spreadValues(f, boxes, arrow) {
  /** @param {number} i */
  const chain = (i) => {
    const box = boxes[i];
    const overlaps = box.x + box.width > boxes[i + 1].x;
    if (overlaps && !box.chained) Object.assign(box, { chained: true, width: box.width + arrow });
    return overlaps;
  };
  const last = boxes.length - 1;
  for (let i = 0; i < last; i++) if (chain(i)) boxes[i + 1].x = boxes[i].x + boxes[i].width;
  boxes[last].x = Math.min(boxes[last].x, f.right - measures.glyphRoom - boxes[last].width);
  for (let i = last - 1; i >= 0; i--) if (chain(i)) boxes[i].x = boxes[i + 1].x - boxes[i].width;
  return boxes[0].x >= f.left;
}
