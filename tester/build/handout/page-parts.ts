/**
 * Adapts a Markdown page to the lab parts that a handout has: drops the passages and links that need other parts, and
 * changes the examples to a released part.
 */
import { posix } from "node:path";

/** Matches a comment such as `<!-- needs 3a -->`, and the section or the paragraph after it. */
const CONDITIONAL =
  /^\uFEFF?<!-- *needs ([\w ,-]+?) *-->\s*\n(#+ [^]*?(?=^#+ |^<!-- *needs |(?![^]))|[^]*?(?:\n[ \t\r]*\n|(?![^])))/gm;

const LINK = /!?\[([^\]]*)\]\(([^):#\s]+)(?:#[^)\s]*)?\)/g;

/** Drops the passages that need a lab part or a language which isn't among these. */
export function withoutOtherParts(text: string, labs: readonly string[]): string {
  const remaining = text.replace(CONDITIONAL, (_, needed: string, passage: string) =>
    needed
      .toLowerCase()
      .split(/[ ,]+/)
      .every((lab) => labs.includes(lab))
      ? passage
      : "",
  );
  return remaining === text ? text : `${remaining.trimEnd()}\n`;
}

/** The manual's example is Lab 2A. Puts another part into the commands and paths that students would copy. */
export function withExample(text: string, lab: string): string {
  return text
    .replace(/(?<=\b(?:test|watch|rehearse|search)[- ]|\blabs\/|replace `)2a\b/g, lab)
    .replace(/(?<=\btests |\btests of )Lab 2A/g, `Lab ${lab.toUpperCase()}`);
}

/** The manual's example of a student's own test is in Lab 2B. Puts it into another lab part that has a log. */
export function withOwnTestsIn(text: string, lab: string): string {
  return text.replace(/(?<=\bmy-tests\/|\bjest labs\/)2b\b|\b2b(?=\/my-)/g, lab);
}

/** Returns the lab parts to whose pages a page links. */
export function partsLinkedIn(page: string, text: string): string[] {
  const targets = [...text.matchAll(LINK)].map(([, , to]) => posix.join(posix.dirname(page), to));
  return targets.flatMap((target) => /^labs\/([^/]+)\/README\.md$/.exec(target)?.[1] ?? []);
}

/** Replaces a link into labs/ with its plain text if its target isn't among these paths. */
export function withoutDeadLinks(page: string, text: string, paths: readonly string[]): string {
  return text.replace(LINK, (link, label: string, to: string) => {
    const target = posix.join(posix.dirname(page), to);
    const isDead = target.startsWith("labs/") && !paths.some((path) => path.startsWith(target));
    return isDead && !target.startsWith(`${posix.dirname(page)}/`) ? label : link;
  });
}
