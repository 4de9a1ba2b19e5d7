// Shrinks the text of a slide that holds too much, such as one from a user's plan.
import { shrinkToFit } from "../../runpage/js/dom.js";

/** Lets Chinese headings break between words. Browsers know only breaks between any two characters. */
function markWords() {
  const segmenter = Intl.Segmenter && new Intl.Segmenter("zh", { granularity: "word" });
  for (const heading of segmenter ? document.querySelectorAll("h1, h2, .opening p") : []) {
    for (const text of [...heading.childNodes].filter((node) => node instanceof Text)) {
      const parts = [...segmenter.segment(text.data)];
      const breaks = (/** @type {number} */ i) => parts[i - 1]?.isWordLike && parts[i].segment.length > 1;
      text.replaceWith(...parts.flatMap((part, i) => (breaks(i) ? [document.createElement("wbr"), part.segment] : part.segment)));
    }
  }
}

/**
 * Lengths on a slide are shares of its width, so one measurement holds for every window.
 * @param {HTMLElement[]} slides all must be displayed
 */
export function fitAll(slides) {
  if (document.documentElement.lang.startsWith("zh")) markWords();
  for (const slide of slides) {
    // An answer keeps room for the longest wrong choice.
    const misses = [...slide.querySelectorAll(".miss")].sort((a, b) => b.innerHTML.length - a.innerHTML.length);
    misses[0]?.removeAttribute("hidden");
    shrinkToFit(/** @type {HTMLElement} */ (slide.querySelector(".content")), 0.2);
  }
}
