// What a route shows besides narrated variants. Packages catalog and page document the fields.

type CodeLine = { sign?: "+" | "-"; tokens: Line };
type Sheet = { title: Words; blocks: { caption: Words; lines: CodeLine[] }[]; text: Markup };
type Patch = { label: Words; lines: CodeLine[]; right?: boolean; verdict: Markup };
type RunningCode = Pick<Run, "files" | "paths" | "source">;
type Strip = { round: string; patch: number; judged?: boolean; second?: boolean };

interface DialData {
  values: Words[];
  counted?: Words;
  places?: boolean;
  rounds: Record<string, Round>;
}
interface Duel extends DialData {
  goal: Words;
  question: Words;
  rule: Words;
  ask: Words;
  noProof: Words;
  patches: Patch[];
  strips: Strip[];
  picks: number[];
}
interface Round {
  label: Words;
  dial: Words;
  inWords: Words;
  shown: number;
  positions: Position[];
  code: RunningCode;
}
interface Position {
  breaks?: boolean;
  count?: string;
  result: Markup;
  sketch: Sketch;
  stops: ToldStop[];
}
interface Sketch {
  lanes: Lane[];
  home: number;
  layout: Omit<Layout, "signs"> & { signs: EncodedSign[]; fixed: Scale };
  times: number[];
  drawn: Record<number, Partial<Step>>;
}
interface ToldStop {
  step: number;
  text: Markup;
  headline: Headline;
  request?: Exchange;
  current: number[];
  signs: FirstSign[];
}

type Part = import("./dom.js").Child;
/** The content of a screen. One without a board shows a run. */
type ScreenParts = { headline: Part[]; card: Part[]; request?: Part; board?: Part[] };
