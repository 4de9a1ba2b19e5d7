// The fields that only the figure reads. scene/scene.go documents them.

interface Lane {
  short?: Words[];
  plan?: Words;
  holds: Track<Words>;
  /** Its English form, "read" or "write", is also the class of the bar. */
  mode: Track<Words>;
  side: Track<number>;
  woken: Track<boolean>;
}
interface Run {
  crowd?: { size: number; waiting: Track<number>; woken: Track<number> };
  incidents: { step: number; tone?: string }[];
}
