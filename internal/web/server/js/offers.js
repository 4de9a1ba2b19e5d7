// The menu of what can happen at the cursor.
import { ask } from "./api.js";
import { commandAction, downloadAction } from "./export.js";
import { button, byId, duration, el, fill, say, set } from "./helpers.js";
import { addActions, notify, showPanel, work } from "./panel.js";
import { change } from "./trial.js";
import { undone } from "./variants.js";

/**
 * @param {Offer} offer
 * @param {Offer} [above]
 */
function offerRow({ subject, options, chosen }, above) {
  const main = set(
    button(() => change(options[chosen].run)),
    { class: "offer", "aria-live": "polite" },
  );
  const less = button(() => lengthen(-1), "−");
  const more = button(() => lengthen(1), "+");
  /** @param {number} by */
  function lengthen(by) {
    chosen = Math.max(0, Math.min(chosen + by, options.length - 1));
    const { text, note } = options[chosen];
    fill(main, el("span.unseen", `${say(subject)} `), el("span", say(text)), " ", el("small.quiet", say(note)));
    set(less, { "aria-label": say(words.less, say(text)), "aria-disabled": chosen === 0 });
    set(more, { "aria-label": say(words.more, say(text)), "aria-disabled": chosen === options.length - 1 });
  }
  lengthen(0);
  const first = say(above?.subject) !== say(subject);
  const name = set(el("b", first && say(subject)), { "aria-hidden": true });
  const row = el(first ? "li.first" : "li", name, main, ...(options.length > 1 ? [less, more] : []));
  row.onkeydown = (event) => {
    if (!event.key.startsWith("Arrow") || event.altKey) return;
    event.preventDefault();
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (by) lengthen(by);
    else (event.key === "ArrowUp" ? row.previousElementSibling : row.nextElementSibling)?.querySelector("button")?.focus();
  };
  return row;
}

/** @param {string} run */
function faultField(run) {
  const attributes = {
    id: "fault",
    placeholder: "pause A at 100ms for 2s",
    maxlength: 1000,
    spellcheck: false,
    autocapitalize: "off",
  };
  const input = set(document.createElement("input"), attributes);
  const form = el("form", set(el("label.quiet", say(words.typed)), { for: "fault" }), input, el("button", say(words.run)));
  form.onsubmit = (event) => {
    event.preventDefault();
    const text = input.value.trim().replace(/[%|]/g, encodeURIComponent); // as in name.go
    if (text) change(`${run}|${text}`);
  };
  return form;
}

export function whatIf() {
  const { variant, event, at } = lockstep.now();
  const list = el("ul");
  showPanel(say(words.whatIfAt, duration(at)), list, faultField(variant));
  notify(say(words.looking));
  addActions({ label: words.breakIt, key: "b", run: () => byId("breakIt").click() }, downloadAction, commandAction);
  work(async (signal) => {
    const offers = await ask("offers", { run: variant, event }, signal);
    const last = undone.get(variant);
    if (last?.matters && !lockstep.title(last.data.name))
      offers.unshift({ subject: words.again, options: [{ text: last.title, note: "", run: last.data.name }], chosen: 0 });
    fill(list, ...offers.map((offer, i) => offerRow(offer, offers[i - 1])));
    notify(offers.length ? "" : say(words.noOffers));
    if (document.activeElement === byId("lab")) list.querySelector("button")?.focus();
  });
}
