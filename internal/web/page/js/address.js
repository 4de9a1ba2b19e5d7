// The address names the moment: #variant=del&at=403ms.
import { byId, fill } from "./dom.js";
import { graph, screenOf } from "./graph.js";
import { legParams, openLeg } from "./links.js";
import { go, showEnding } from "./moves.js";
import { unchangedRun } from "./notice.js";
import { arrive } from "./route.js";
import { data, runNamed, runs, stepAt, stepOfEvent } from "./runs.js";
import { material, state } from "./state.js";
import { attempt } from "./storage.js";
import { say } from "./text.js";
import { savedVisit } from "./visit.js";
import { words } from "./words.js";

/** @type {Record<string, number>} */
const millisPer = { ns: 1e-6, us: 1e-3, µs: 1e-3, ms: 1, s: 1e3, m: 6e4, min: 6e4, h: 36e5 };

/**
 * Returns the step of a mark, the last step up to a time such as 1m30s, or undefined for any other text.
 * @param {Run} run
 * @param {string} text
 */
function stepNamed(run, text) {
  const parts = [...text.matchAll(/(\d*\.?\d+) ?([nuµm]?s|min|m|h) ?/gy)];
  const time = parts.reduce((sum, [, number, unit]) => sum + +number * millisPer[unit], 0);
  return run.stops.find((stop) => stop.marks?.includes(text))?.step ?? (parts.length ? stepAt(run, time) : undefined);
}

/** @param {number} ms */
const exactTime = (ms) => (ms < 1000 ? `${ms}ms` : `${+(ms / 1000).toFixed(9)}s`);

/** @param {boolean} shared whether it is for another reader */
function fragment(shared = false) {
  const { run, compared, ending } = state;
  const screen = material();
  const step = ending ? 0 : state.step;
  const params = screen ? legParams(screen, shared) : new URLSearchParams();
  if (ending) params.set("ending", "1");
  else if (!screen) params.set("variant", run.name);
  const at = exactTime(run.steps[step].at);
  if (step && stepNamed(run, at) === step) params.set("at", at);
  else if (step) params.set("step", `${step}`);
  if (compared) params.set("compare", compared.name);
  if (state.langChosen) params.set("lang", state.lang);
  if (state.presenting) params.set("present", "1");
  return `#${params}`;
}

export function writeAddress() {
  // Safari limits how often the address may change, and previews in chats forbid it.
  attempt(() => history.replaceState(savedVisit(), "", fragment()));
}

export function readAddress() {
  const params = new URLSearchParams(location.hash.slice(1));
  const named = runNamed(params.get("variant")) ?? unchangedRun(params.get("variant"));
  const namesMoment = ["at", "step", "event"].some((key) => params.has(key));
  const run = named ?? runNamed(namesMoment ? data.momentOf : data.variant) ?? runs[0];
  const event = params.get("event"); // `lockstep web --at` counts the steps of the trace
  const number = event ? `${stepOfEvent(run, +event)}` : (params.get("step") ?? "");
  const step = /^\d+$/.test(number) ? +number : (stepNamed(run, params.get("at") ?? "") ?? (named ? 0 : data.step));
  const lang = params.get("lang")?.toLowerCase().split(/[-_]/)[0];
  if (lang === "en" || lang === "zh") Object.assign(state, { lang, langChosen: true });
  const presenting = params.get("present") === "1";
  // The server's script makes changed runs itself.
  const lacks = (/** @type {string | null} */ name) => name && !runNamed(name) && !(data.live && name.includes("|"));
  const missing = [params.get("variant"), params.get("compare")].find(lacks) ?? "";
  const bare = data.bare && !namesMoment && !["variant", "compare", "ending"].some((key) => params.has(key));
  if (bare && data.leg && !params.has("leg")) params.set("leg", data.leg);
  const screen = openLeg(params) ?? (bare ? screenOf(graph.start) : undefined);
  if (screen) arrive(screen, { presenting });
  else if (params.has("ending")) showEnding({ presenting });
  else go(step, { run, compared: runNamed(params.get("compare")), presenting, missing, follows: false });
}

/** Never copies the path of a file, which is private and useless to others. */
export async function copyLink() {
  const base = location.protocol.startsWith("http") ? location.href.split("#")[0] : "";
  try {
    await navigator.clipboard.writeText(base + fragment(true));
    for (const id of ["copy", "spoken"]) fill(byId(id), say(base ? words.copied : words.copiedPart));
  } catch {
    prompt(say(words.copy), base + fragment(true));
  }
}
