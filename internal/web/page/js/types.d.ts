// The data that Go writes into the page. scene/scene.go, variant.go and write.go document the fields.

type Lang = "en" | "zh";
/** One text for both languages, or [English, Chinese]. */
type Words = string | string[];
/** Words that Go has made safe to use as HTML. */
type Markup = Words & { readonly safe: true };
type Track<T> = [step: number, value: T][] | null | undefined;

interface Step {
  event: number;
  at: number;
  id: string;
  kind: string;
  lane: number;
  peer: number;
  member: Words;
  text: Words;
  reply: Words;
  short: Words;
  flight: number;
  headline: number;
}
interface Lane {
  name: Words;
  role: "client" | "crowd" | "free" | "store" | "monitor" | "resource";
  status: Track<string>;
  until: Track<number>;
  doing: Track<Words>;
  verb: Track<Words>;
  state: Track<string>;
  has: Track<Words>;
}
type Side = { tone: string; label: Words; value: Words; note?: Words };
type Headline = { ask: Words; sides: Side[]; sign?: string };
type Stop = { step: number; marks?: string[]; text: Markup };
type Question = { step: number; answerStep: number; text: Words; choices: Words[]; answer: number };
type StoredKey = { name: Words; value?: Words; note?: Words; deleted?: boolean; expires?: number; ttl?: number };
type SiteLink = { text: Words; href: string };

interface Run {
  name: string;
  /** A run that the reader has changed shows a title instead of its name, and has a variant as its base. */
  title?: Words;
  base?: string;
  question?: Markup;
  intro?: Markup;
  command?: string;
  verdict: number;
  about: Markup;
  spoiler?: boolean;
  lesson?: Markup;
  summary?: Markup;
  lanes: Lane[];
  home: number;
  steps: Step[];
  plans: Words[];
  lines: { name: Words; own?: boolean; lane: Track<number> }[];
  headlines: Headline[];
  violations: { step: number; invariant: string; reason: Words }[];
  broken: Track<number[]>;
  rules: Record<string, Words>;
  waits: Track<{ lane: number; for: number; text: Words; circle?: boolean }[]>;
  waiting: Track<number>;
  woken: Track<number>;
  keys: StoredKey[];
  contents: Track<{ store: Words; down?: boolean; keys?: number[]; more?: number; resource?: boolean }>;
  excerpts: { file: string; line: number; lines: string[] }[];
  running: Track<number>;
  stops: Stop[];
  questions: Question[];
  differs: Record<string, number[]>;
  mistaken: number;
  requests: number;
}
/** A run as Page.Encode writes it. Go writes an empty list as null. */
type EncodedRun = Omit<Run, "steps"> & { steps: { [Field in keyof Step]: Step[Field][] } };

interface PageData {
  title: Words;
  chapter: Words;
  question: Markup;
  intro: Markup;
  variants: EncodedRun[];
  lang: Lang | "";
  variant: string;
  step: number;
  tour?: string[];
  counterparts: string[];
  links: SiteLink[] | null;
  next?: SiteLink;
  command: string;
}

/** A step of a run. */
type Place = { run: Run; step: number };

/** Elastic time: the instants, and the position of each in units. */
type Scale = { times: number[]; units: number[] };

/** What one figure shows. */
interface View extends Place {
  /** The runs that share its scale. */
  runs: Run[];
  now: number;
  width: number;
  height: number;
  rem: number;
  ghost?: Place;
  /** The time of the first difference from the other run. */
  difference?: number;
  moving?: boolean;
  printed?: boolean;
}

declare var lockstep: typeof import("./hook.js").hook;
