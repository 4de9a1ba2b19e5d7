// The fields that only the figure reads. Packages scene and layout document them.

interface Lane {
  short?: Words[];
}
interface Run {
  layout: Layout;
  crowd?: { peak: number; waiting: Track<number> };
  delays?: { step: number; arrives: number; from: number; to: number }[];
  incidents: { step: number; tone?: string }[];
}
/** Go declares it when it joins the modules. */
declare const signStyles: Record<string, SignStyle>;

interface Layout {
  heights: number[];
  busy: boolean;
  tagged: boolean;
  strands: number;
  dashed: boolean[];
  gaps: number[];
  leap: number;
  ticks: number[];
  cause: Track<number>;
  current: number[][];
  fleeting: Track<boolean>;
  wedges: Track<number>;
  commands: [step: number, count: number, reply: boolean][];
  signs: Sign[];
}
type Sign = [style: string, lane: number, step: number, end: number, tone: string, forms: Words[]];
type Row = { edge?: number; dy?: number };
type StyleSpot = Row & { at: "start" | "end" | "along" | "inside" | "ahead"; dx?: number; anchor?: number; open?: boolean };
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
