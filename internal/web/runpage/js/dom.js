/** @typedef {Node | string | false | undefined} Child */

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {string} selector */
export const selectAll = (selector) => /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector));

/**
 * Replaces an element's children. Strings become text, never markup.
 * @param {HTMLElement} parent
 * @param {Child[]} children
 */
export function fill(parent, ...children) {
  parent.replaceChildren(...children.flatMap((child) => child || []));
  return parent;
}

/**
 * @param {string} name a tag with optional classes, such as "p.quiet"
 * @param {Child[]} children
 */
export function el(name, ...children) {
  const [tag, ...classes] = name.split(".");
  const node = document.createElement(tag);
  node.classList.add(...classes);
  return fill(node, ...children);
}

/**
 * @template {Element} T
 * @param {T} node
 * @param {Record<string, string | number | boolean>} attributes
 */
export function set(node, attributes) {
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, `${value}`);
  return node;
}

/**
 * @param {() => void} action
 * @param {Child[]} children
 */
export const button = (action, ...children) => Object.assign(el("button", ...children), { onclick: action });

/**
 * Appends an SVG element.
 * @param {Element} parent
 * @param {string} name a tag with optional classes
 * @param {Record<string, string | number>} attributes
 */
export function shape(parent, name, attributes = {}) {
  const [tag, ...classes] = name.split(".");
  const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
  return parent.appendChild(set(node, { class: classes.join(" "), ...attributes }));
}

/** @param {HTMLElement} node */
export const holdsContent = (node) => node.scrollHeight <= node.clientHeight + 1 && node.scrollWidth <= node.clientWidth + 1;

/**
 * Lowers the CSS variable --fit until the content fits, by default its own box.
 * @param {HTMLElement} node
 * @param {number} least the smallest factor
 */
export function shrinkToFit(node, least, fits = holdsContent) {
  for (let fit = 1; fit >= least; fit *= 0.93) {
    node.style.setProperty("--fit", `${fit}`);
    if (fits(node)) return;
  }
}

/**
 * Drops the second click of a double click on a main button. It would act on a screen that the reader has not seen.
 * Further quick clicks count, because that reader is hurrying on purpose.
 */
export function ignoreDoubleClicks() {
  let onMainButton = true; // the first click may have been on the page before
  /** @param {MouseEvent} event */
  function filter(event) {
    if (event.detail !== 2) onMainButton = !!(/** @type {Element} */ (event.target).closest(".primary"));
    else if (onMainButton) {
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  }
  addEventListener("click", filter, { capture: true });
}

export const remSize = () => Number.parseFloat(getComputedStyle(document.documentElement).fontSize);

/** Matches a phone, upright or on its side. */
export const smallWindow = matchMedia("(max-width: 759px), (max-height: 500px)");
