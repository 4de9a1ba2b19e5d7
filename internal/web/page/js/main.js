// Connects the reader's input to the state, and the state to the page.
import { copyLink, readAddress, restoreVisit, writeAddress } from "./address.js";
import { reveal } from "./controls.js";
import { byId, fill } from "./dom.js";
import { prepareHandout } from "./handout.js";
import { hook } from "./hook.js";
import { keysDialog, onKey, press } from "./keys.js";
import { toggleBlank } from "./moves.js";
import { spokenText } from "./narration.js";
import { schedulePlay } from "./playback.js";
import { recordProgress } from "./progress.js";
import { render } from "./render.js";
import { follow } from "./route.js";
import { data } from "./runs.js";
import { startScrub } from "./stage.js";
import { state } from "./state.js";

const buttonKeys = {
  previous: "PgUp",
  back: "←",
  play: "P",
  forward: "→",
  next: "enter",
  toMove: "y",
  code: "s",
  java: "J",
  compare: "c",
  present: "p",
  language: "L",
  help: "?",
};
for (const [id, key] of Object.entries(buttonKeys)) byId(id).onclick = () => press(key);
byId("java").hidden = !data.java;
byId("showMe").onclick = () => follow("show");
byId("skip").onclick = () => follow("skip");
byId("read").onclick = () => reveal("lesson");
byId("list").onclick = () => reveal("all");
byId("copy").onclick = copyLink;
byId("close").onclick = () => keysDialog.close();
byId("figures").onpointerdown = startScrub;
byId("blank").onclick = toggleBlank;
// After a click with the mouse, Enter goes on instead of pressing that button again.
addEventListener("click", ({ detail }) => {
  if (detail && document.activeElement?.matches("main button")) byId("next").focus({ preventScroll: true });
});

// Opening the page neither speaks nor changes the address.
readAddress();
restoreVisit();
render();

document.addEventListener("lockstep", () => {
  render();
  writeAddress();
  schedulePlay();
  if (state.ending) recordProgress(data.lesson, { done: true });
  if (!state.playing || state.asking) fill(byId("spoken"), spokenText());
});
addEventListener("keydown", onKey);
addEventListener("hashchange", readAddress);
addEventListener("resize", render);
addEventListener("beforeprint", prepareHandout);
window.lockstep = hook;
