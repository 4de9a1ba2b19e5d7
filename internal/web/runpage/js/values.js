// The written values of a row, which move aside instead of giving way.
/** @import { Frame } from "./frame.js" */
/** @import { Spot } from "./labels.js" */
import { set } from "./dom.js";
import { fontOf } from "./fonts.js";
import { spreadValues } from "./spread.js";
import { say } from "./text.js";

/** The font size in rem of values that do not fit otherwise. */
const smallValues = 0.7;

/** Ends a value that the next one follows directly. */
const valueArrow = "\u00a0\u00a0→";

/**
 * Writes all written values of a lane, and reports whether they fit.
 * @param {Frame} f
 * @param {number} lane
 * @returns {boolean}
 */
export function labelValues(f, lane, largest = Infinity) {
  const boxes = f.signs
    .filter((sign) => sign.written && sign.lane === lane)
    .map((sign) => {
      const font = fontOf(f, sign);
      font.size = Math.min(font.size, largest);
      const text = f.labels.cut(say(sign.forms[0]), (sign.look.cut ?? Infinity) * f.rem, font);
      const x = Math.max(f.stepX(sign.step), f.left) + measures.glyphRoom;
      return { sign, font, text, x, width: f.labels.width(text, font) + measures.labelGap * f.rem, chained: false };
    });
  if (!boxes.length) return true;
  if (!spreadValues(f, boxes, f.labels.width(valueArrow, boxes[0].font)))
    return largest > smallValues && labelValues(f, lane, smallValues);
  for (const [i, { sign, font, text, x, width, chained }] of boxes.entries()) {
    const limit = boxes[i - 1]?.chained ? x : Math.min(f.endX(sign), boxes[i + 1]?.x ?? f.right) - width;
    /** @type {Spot[]} */
    const spots = [[x, f.ys[lane]]];
    for (let at = x; at <= limit; at += measures.slideStep) spots.push([at, f.ys[lane]]);
    const node = f.labels.put(chained ? text + valueArrow : text, spots, { ...font, force: true });
    if (node) set(node, { "data-sign": sign.id });
  }
  return true;
}
