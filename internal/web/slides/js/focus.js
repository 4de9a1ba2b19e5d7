/**
 * Takes the focus from a button after a mouse click, or Space would press it again.
 * @param {MouseEvent} event
 */
export function blurClickedButton(event) {
  if (event.detail && document.activeElement instanceof HTMLButtonElement) document.activeElement.blur();
}
