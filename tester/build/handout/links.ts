/** Finds the files that a page or a picture links to. A handout and the site hold those, and no other files. */
import { posix } from "node:path";

const LINKING_FILE = /\.(md|html?|svg)$/i;

/** Code and comments, where a link is only text. */
const LITERAL = /^ *(`{3,}|~{3,})[^]*?^ *\1|<!--[^]*?-->|(`+)(?:[^`\n]|\n(?!\n))+\2/gm;

/** Markdown's inline links and definitions, and HTML's attributes. The address is the only group that matches. */
const LINKS = [
  /\]\(\s*(?:<([^>\n]+)>|((?:[^\s()]|\([^\s()]*\))+))/g,
  /^ {0,3}\[[^\]\n]+\]:\s*(?:<([^>\n]+)>|(\S+))/gm,
  /\b(?:href|src|srcset|poster|data)\s*=\s*(?:"([^"]+)"|'([^']+)'|([^\s"'>]+))/gi,
];

function decode(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return address; // A `%` that begins no escape is part of the name.
  }
}

/** Returns the paths that a file links to, relative to the kit. They needn't exist. */
export function linksIn(path: string, bytes: Buffer): string[] {
  if (!LINKING_FILE.test(path)) return [];
  const text = bytes.toString("utf8").replace(LITERAL, "");
  return LINKS.flatMap((link) => [...text.matchAll(link)])
    .map(([, ...groups]) => groups.find((group) => group !== undefined)!.replace(/[#?].*/s, ""))
    .filter((address) => address !== "" && !/^([a-z][\w+.-]*:|\/\/)/i.test(address))
    .map((address) => posix.join(address.startsWith("/") ? "." : posix.dirname(path), decode(address)));
}
