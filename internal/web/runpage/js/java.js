// The lesson's mistake and its cure in Java, in a dialog.
import { button, byId, el, fill, set } from "./dom.js";
import { data } from "./runs.js";
import { markup, say } from "./text.js";

const javaDialog = /** @type {HTMLDialogElement} */ (byId("inJava"));

export function showJava() {
  const close = button(() => javaDialog.close(), say(words.close));
  fill(javaDialog, set(close, { class: "primary" }), markup(data.java)).onkeydown = (event) => {
    if (event.key !== "J") return;
    event.preventDefault(); // or the page would open the dialog again
    javaDialog.close();
  };
  javaDialog.showModal();
}

/** Returns the ending's button, if the lesson has Java. */
export const javaOffer = () => !!data.java && set(button(showJava, say(words.inJava), " ", el("kbd", "J")), { class: "offer" });
