/** The verdict catalog.DataRight. */
export const dataRight = 1;

/** Indexed by catalog.Verdict. A sign that answers no question is always shown. */
export const verdicts = [
  { sign: "✓", tone: "good", text: words.staysRight },
  { sign: "✓", tone: "good", text: words.dataRight },
  { sign: "✗", tone: "wrong", text: words.goesWrong },
  { sign: "!", tone: "wrong", text: words.unexpected, always: true },
  { sign: "?", tone: "quiet", text: words.notJudged, always: true },
];
