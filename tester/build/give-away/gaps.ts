/** Reads from a source which starter file it is a version of, and which lab parts it leaves to the students. */
import { join, posix } from "node:path";
import { unique } from "../../base/lists";
import { isFile } from "../../base/disk";
import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { labNames, labPart, protocolOfLab } from "../../course/registry";
import { parseText } from "../course-sources/parse-sources";
import { listTodoParts } from "../course-sources/source-facts";
import { inStarterOf } from "../handout/starter";

/** A starter file that students must complete. */
export interface GapFile {
  path: string;
  /** The lab parts that list it in their `gaps`. */
  labs: string[];
  /** The classes that it exports. */
  classes: string[];
}

function classesIn(text: string): string[] {
  return text.match(/(?<=^\s*export\s+class\s+)\w+/gm) ?? [];
}

/** Returns those of all lab parts, released or not. Another protocol's folder has its own copy of a service's files. */
export function listGapFiles(): GapFile[] {
  const protocols = unique(labNames().map(protocolOfLab));
  const declared = labNames().flatMap((lab) =>
    labPart(lab)
      .gaps.flatMap((gap) => [gap, ...protocols.map((protocol) => inStarterOf(protocol, gap))])
      .map((path) => ({ path, lab })),
  );
  return [...Map.groupBy(declared, ({ path }) => posix.normalize(path))]
    .filter(([path]) => isFile(join(kitRoot(), path)))
    .map(([path, rows]) => ({
      path,
      labs: rows.map(({ lab }) => lab),
      classes: classesIn(readText(kitRoot(), path)),
    }));
}

/** Returns the starter files that a text may be a copy of, because it exports the same class. */
export function listOriginals(text: string, gaps: readonly GapFile[]): GapFile[] {
  const named = gaps.filter(({ classes }) => classes.some((name) => new RegExp(`\\b${name}\\b`).test(text)));
  // Parsing takes milliseconds, and most files have no class.
  if (named.length === 0 || !/\bclass\b/.test(text) || !/\bexport\b/.test(text)) return [];
  const exported = parseText(text)?.exports ?? classesIn(text);
  return named.filter(({ classes }) => classes.some((name) => exported.includes(name)));
}

/** Returns the lab parts for which a text calls `todo`, or undefined if it has a syntax error. A comment is no call. */
export function listOpenParts(text: string): string[] | undefined {
  const parsed = parseText(text);
  return parsed && listTodoParts(parsed);
}
