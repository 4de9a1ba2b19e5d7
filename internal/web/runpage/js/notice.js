// What the page says about an address that it cannot follow.
import { el } from "./dom.js";
import { data, runNamed } from "./runs.js";
import { say } from "./text.js";

/** @param {string} word */
const shellWord = (word) => (/^[\w=./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * Returns the variant from which a changed run was made. The server names such a run "del|ttl=1s|crash A at 1s".
 * @param {string | null} name
 */
export const unchangedRun = (name) => runNamed(name?.split("|")[0].replace(/\*$/, "") ?? null);

/**
 * Says that the page lacks a run and, if the name spells out a change, which command shows it.
 * @param {string} name
 */
export function missingNotice(name) {
  const [variant, ...parts] = name.replace(/\p{C}/gu, "").split("|");
  if (!parts.length || !runNamed(variant)) return [say(words.noVariant, variant.slice(0, 80))];
  const changes = parts.map((part) => part.replaceAll("%7C", "|").replaceAll("%25", "%"));
  const flags = changes.map((change) => `${/^[^\s=]+=/.test(change) ? "--set" : "--if"} ${shellWord(change)}`);
  const command = `${data.command.replace(" ", " web ")} --variant ${shellWord(variant)} ${flags.join(" ")}`;
  return [say(words.cannotChange), el("code", command)];
}
