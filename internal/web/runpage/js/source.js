// The lock's file with the line that is running. It stands beside the figure only on request.
import { byId, el, fill, smallWindow } from "./dom.js";
import { dialAt } from "./duel.js";
import { tokensOf } from "./excerpt.js";
import { files, valueAt } from "./runs.js";
import { onPanel, onWholeRun, state, update } from "./state.js";
import { say } from "./text.js";

/** @type {SourceFile | undefined} */
let listedFile;

/**
 * Returns the step whose code belongs to the screen. For a whole run, its round names that step.
 * @param {Cursor} cursor
 * @returns {Cursor}
 */
function sourceCursor(cursor) {
  if (!state.screen || !onWholeRun()) return cursor;
  const { positions, shown, codeStep } = dialAt(state.screen).round;
  return { run: positions[shown].run, step: codeStep };
}

export const hasSource = () => !state.ending && !onPanel() && !!state.run.source?.length;

export const showsSource = () => hasSource() && state.source;

export function toggleSource() {
  update({ source: !showsSource() });
  if (smallWindow.matches) byId("source").scrollIntoView({ block: "center" });
}

/**
 * @param {number} number
 * @param {Line} line
 */
export function codeLine(number, line) {
  const row = el("span.code", el("i", number > 0 && `${number}`), el("span", ...tokensOf(line)));
  row.dataset.line = `${number}`;
  return row;
}

/** @param {SourceFile} file */
function listFile({ parts }) {
  let next = 0;
  const rows = Object.entries(parts).flatMap(([first, lines]) => {
    const skips = next > 0 && +first > next + 1;
    const between = next > 0 && +first > next && el("span.code", el("i", skips && "⋮"));
    next = +first + lines.length;
    return [between, ...lines.map((line, i) => codeLine(+first + i, line))];
  });
  fill(byId("lines"), ...rows);
}

/**
 * Scrolls to the latest line that ran.
 * @param {number} near the line to keep in view if none runs
 */
function followSource(near) {
  const list = byId("lines");
  const row = list.querySelector(".running") ?? list.querySelector(`[data-line="${near}"]`);
  if (!(row instanceof HTMLElement)) return;
  const top = row.offsetTop - list.scrollTop;
  if (top < 0 || top > list.clientHeight * 0.7) list.scrollTop = row.offsetTop - list.clientHeight / 3;
}

/**
 * Call it when everything above and below the source has its size.
 * @param {Cursor} cursor
 */
export function showSource(cursor) {
  const { run, step } = sourceCursor(cursor);
  const source = showsSource() ? valueAt(run.source, step) : undefined;
  const file = source && files.get(run.paths[source.file]);
  byId("source").hidden = !file;
  if (!file) return;
  if (file !== listedFile) listFile(file);
  listedFile = file;
  const note = file.copyOf ? say(words.copyOf, file.copyOf) : file.partOf && say(words.partOf, file.partOf);
  fill(byId("file"), el("b", file.name), note && ` · ${note}`);
  const [from, to] = (run === state.run && source.running) || [0, -1];
  for (const row of /** @type {Iterable<HTMLElement>} */ (byId("lines").children)) {
    const number = Number(row.dataset.line);
    row.classList.toggle("running", from <= number && number <= to);
  }
  followSource(source.near);
}
