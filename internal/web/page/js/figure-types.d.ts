// The fields that only the figure reads. Packages scene and layout document them.

interface Lane {
  short?: Words[];
}
interface Run {
  layout: Layout;
  crowd?: { peak: number; waiting: Track<number> };
  incidents: { step: number; tone?: string }[];
}
/** Go declares it when it joins the modules. */
declare const signStyles: Record<string, SignStyle>;
declare const legendKeys: { styles: string[]; sample: Shape; meaning: Words }[];

interface Layout {
  heights: number[];
  middles: number[];
  storyEnd: number;
  ahead: number;
  busy: boolean;
  tagged: boolean;
  strands: number;
  dashed: boolean[];
  gaps: number[];
  ticks: number[];
  current: number[][];
  fleeting: Track<boolean>;
  wedges: Track<number>;
  commands: [step: number, count: number, reply: boolean][];
  signs: Sign[];
}
type Sign = [style: string, lane: number, step: number, end: number, tone: string, forms: Words[], points: Point[]];
type Row = { edge?: number; dy?: number; lanes?: number };
type Point = Row & { at: number; lane: number; dx?: number };
type SignLine = Shape & { grows?: boolean; tip: "arrow" | "hollow" | "cross" };
type StyleSpot = Row & {
  at: "start" | "end" | "along" | "inside" | "ahead" | "turn" | "names";
  dx?: number;
  anchor?: number;
  open?: boolean;
};
interface SignStyle {
  turn: "beforeLines" | "afterLines" | "withMessages" | "afterCaption";
  size?: number;
  bold?: boolean;
  ground?: "plate" | "pill" | "bare";
  cut?: number;
  roomy?: boolean;
  once?: boolean;
  spots?: StyleSpot[];
  shapes?: Shape[];
  line?: SignLine;
  leased?: boolean;
  apart?: number;
}
interface Shape extends Row {
  glyph?: string;
  height?: number;
  band?: boolean;
  fill?: string;
  opacity?: number;
  stroke?: string;
  width?: number;
  dashes?: string;
}
