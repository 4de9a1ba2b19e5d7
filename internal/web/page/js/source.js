// The lock's file beside the figure, with the line that is running.
import { byId, el, fill } from "./dom.js";
import { duel, roundBehind } from "./duel.js";
import { files, valueAt } from "./runs.js";
import { material, state, update } from "./state.js";
import { say } from "./text.js";
import { words } from "./words.js";

/** From this width in pixels, the source comes with the other tools. */
const wideWindow = 1700;

/** @type {Record<string, string>} the tones of keywords, strings and comments, by the letter of a listing.Class */
const tokenClasses = { k: "belief", s: "truth", c: "quiet" };

/** @type {SourceFile | undefined} */
let listedFile;

export const showsSource = () =>
  !state.ending &&
  !!state.run.source?.length &&
  (state.source ?? (innerWidth >= wideWindow && state.more && !material() && !state.presenting));

export const toggleSource = () => update({ source: !showsSource() });

/** @param {Line} line */
export const tokensOf = (line) =>
  line.map((token) => (tokenClasses[token[0]] ? el(`span.${tokenClasses[token[0]]}`, token.slice(1)) : token.slice(1)));

/**
 * @param {number} number
 * @param {Line} line
 */
export function codeLine(number, line) {
  const row = el("span.code", el("i", `${number}`), el("span", ...tokensOf(line)));
  row.dataset.line = `${number}`;
  return row;
}

/** @param {SourceFile} file */
function listFile({ parts }) {
  let next = 0;
  const rows = Object.entries(parts).flatMap(([first, lines]) => {
    const skips = next > 0 && +first > next + 1;
    const between = next > 0 && +first > next && el("span.code", el("i", skips ? "⋮" : `${next}`));
    next = +first + lines.length;
    return [between, ...lines.map((line, i) => codeLine(+first + i, line))];
  });
  fill(byId("lines"), ...rows);
}

/** Returns the file and the lines for the step or, in a duel, for the stop. */
function currentSource() {
  const screen = material();
  const round = screen && roundBehind(screen);
  const { paths, source } = round ? duel.rounds[round].code : state.run;
  const at = valueAt(source, screen?.stop ?? state.step);
  return at && { ...at, path: paths[at.file], running: screen && screen.kind !== "why" ? undefined : at.running };
}

export function showSource() {
  const source = currentSource();
  const file = showsSource() && source ? files.get(source.path) : undefined;
  byId("source").hidden = !file;
  if (!file || !source) return;
  if (file !== listedFile) listFile(file);
  listedFile = file;
  const note = file.copyOf ? say(words.copyOf, file.copyOf) : file.partOf && say(words.partOf, file.partOf);
  fill(byId("file"), el("b", file.name), note && ` · ${note}`);
  const [from, to] = source.running ?? [0, -1];
  for (const row of /** @type {Iterable<HTMLElement>} */ (byId("lines").children)) {
    const number = Number(row.dataset.line);
    row.classList.toggle("running", from <= number && number <= to);
  }
}

/** Scrolls to the latest line that ran. Call it when the source has its size. */
export function followSource() {
  const list = byId("lines");
  const row = list.querySelector(".running") ?? list.querySelector(`[data-line="${currentSource()?.near}"]`);
  if (byId("source").hidden || !(row instanceof HTMLElement)) return;
  const top = row.offsetTop - list.scrollTop;
  if (top < 0 || top > list.clientHeight * 0.7) list.scrollTop = row.offsetTop - list.clientHeight / 3;
}
