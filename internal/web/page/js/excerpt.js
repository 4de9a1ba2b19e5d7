// A few lines of code, which wrap on a phone.
import { el } from "./dom.js";
import { tokensOf } from "./source.js";

/** @param {CodeLine} line */
function excerptLine({ sign, tokens }) {
  const text = el("span", ...tokensOf(tokens.map((token, i) => (i ? token : token[0] + token.slice(1).trimStart()))));
  text.style.setProperty("--indent", `${tokens[0]?.slice(1).search(/\S|$/) ?? 0}`);
  return el(sign ? { "+": "ins", "-": "del" }[sign] : "span", el("i", sign), text);
}

/** @param {CodeLine[]} lines */
export const excerptOf = (lines) => el("code.excerpt", ...lines.map(excerptLine));
