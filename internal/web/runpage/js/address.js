// The address names the moment: #variant=del&at=403ms.

import { attempt } from "./attempt.js";
import { byId, fill } from "./dom.js";
import { showRun } from "./duel.js";
import { graph, here, screenOf } from "./graph.js";
import { legParams, openLeg } from "./links.js";
import { go, showEnding } from "./moves.js";
import { unchangedRun } from "./notice.js";
import { arrive } from "./route.js";
import { data, runNamed, runs, stepAt, stepOfEvent } from "./runs.js";
import { atLessonEnd, onLeg, state } from "./state.js";
import { say } from "./text.js";
import { saveBookmark, savedVisit } from "./visit.js";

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

/**
 * Returns the parameters that name the screen and its step.
 * @param {boolean} shared whether they are for another reader
 */
function positionParams(shared) {
  const { run, step, ending } = state;
  if (ending) return new URLSearchParams({ ending: "1" });
  const inLeg = onLeg() && !state.compared;
  const params = inLeg ? legParams(here().screen, shared) : new URLSearchParams({ variant: run.name });
  if (inLeg ? state.screen : !step) return params;
  const at = exactTime(run.steps[step].at);
  if (step && stepNamed(run, at) === step) params.set("at", at);
  else params.set("step", `${step}`);
  return params;
}

/** @param {boolean} shared whether it is for another reader */
function fragment(shared = false) {
  const params = positionParams(shared);
  if (state.compared) params.set("compare", state.compared.name);
  if (state.langChosen) params.set("lang", state.lang);
  if (state.presenting) params.set("present", "1");
  return `#${params}`;
}

/** Whether the state is following the address, and not the reader. */
let readingAddress = false;

/** Whether the next address gets an entry of its own in the history. */
let leavingEntry = false;

/** @param {() => void} move leads away from the current screen, to which Back then returns */
export function leaveEntry(move) {
  writeAddress(false);
  leavingEntry = true;
  move();
  leavingEntry = false;
}

/** @param {boolean} arrived at another screen of the route, which gets an entry in the history, and is remembered */
export function writeAddress(arrived) {
  const walked = arrived && !readingAddress;
  const method = (walked || leavingEntry) && fragment() !== location.hash ? "pushState" : "replaceState";
  // Safari limits how often the address may change, and previews in chats forbid it.
  attempt(() => {
    if (!history.state) history.replaceState({}, "");
    history[method](savedVisit(), "", fragment());
  });
  const onRoute = !state.run.base && (onLeg() || !graph.legs.remember);
  const played = !readingAddress && (state.screen?.kind === "puzzle" || state.screen?.kind === "dial");
  if ((walked || played) && onRoute && !state.presenting) saveBookmark(atLessonEnd() ? undefined : `${positionParams(false)}`);
}

/**
 * Returns the step of a run that an address names, if it names one.
 * @param {Run} run
 * @param {URLSearchParams} params
 */
function stepIn(run, params) {
  const event = params.get("event"); // `lockstep web --at` counts the steps of the trace
  const number = event ? `${stepOfEvent(run, +event)}` : (params.get("step") ?? "");
  return /^\d+$/.test(number) ? +number : stepNamed(run, params.get("at") ?? "");
}

/** Reports whether the address names no position in the lesson. */
export function isBare() {
  const params = new URLSearchParams(location.hash.slice(1));
  return !!data.bare && !data.leg && [...params.keys()].every((key) => key === "lang");
}

/** @param {string} position parameters that take precedence over those of the address */
export function readAddress(position = "") {
  readingAddress = true;
  openAddress(new URLSearchParams(`${position}&${location.hash.slice(1)}`));
  readingAddress = false;
}

/** @param {URLSearchParams} params */
function openAddress(params) {
  if (data.leg && !["variant", "leg", "at", "step", "event", "compare", "ending"].some((key) => params.has(key)))
    params.set("variant", data.leg);
  const named = runNamed(params.get("variant")) ?? unchangedRun(params.get("variant"));
  const namesMoment = ["at", "step", "event"].some((key) => params.has(key));
  const run = named ?? runNamed(namesMoment ? data.momentOf : data.variant) ?? runs[0];
  const step = stepIn(run, params) ?? (named ? 0 : data.step);
  const lang = params.get("lang")?.toLowerCase().split(/[-_]/)[0];
  if (lang === "en" || lang === "zh") Object.assign(state, { lang, langChosen: true });
  const presenting = params.get("present") === "1";
  // The server's script makes changed runs itself.
  /** @param {string | null} name */
  const lacks = (name) => name && !runNamed(name) && !(data.live && name.includes("|"));
  const missing = [params.get("variant"), params.get("compare")].find(lacks) ?? "";
  const bare = data.bare && !namesMoment && !["variant", "compare", "ending"].some((key) => params.has(key));
  const screen = openLeg(params) ?? (bare ? screenOf(graph.start) : undefined);
  if (screen) {
    arrive(screen, { presenting });
    if (screen.kind === "why" && namesMoment) go(stepIn(state.run, params) ?? state.step);
  } else if (params.has("ending")) showEnding({ presenting });
  else {
    const other = runNamed(params.get("compare"));
    const compared = other?.headlines ? other : undefined;
    showRun(run, step, { compared, presenting, missing, follows: !!history.state?.kept?.follows });
  }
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
