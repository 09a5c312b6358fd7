/**
 * Removes the comments that esbuild keeps, such as those on class members. A program can read its own source and the
 * positions in its stack traces, so stripping comments ensures that two sources that differ only in comments behave
 * identically.
 */
import { decodedMappings, encodedMappings, TraceMap, type EncodedSourceMap } from "@jridgewell/trace-mapping";
import { parse, type Comment } from "acorn";

/** A script, and the JSON of its source map. */
export interface MappedScript {
  script: string;
  map: string;
}

/**
 * Finds the comments to remove. esbuild puts a line break after each one. Its own annotations, such as `@__PURE__`, are
 * kept.
 */
function findRemainingComments(script: string): Comment[] {
  const comments: Comment[] = [];
  parse(script, { ecmaVersion: 2026, locations: true, onComment: comments });
  return comments.filter(({ end }) => script[end] === "\n");
}

/**
 * Returns where the whitespace before a comment starts: at the end of the previous line, if the comment is on its own
 * line.
 */
function spaceBefore(script: string, { start }: Comment): number {
  let from = start;
  while (script[from - 1] === " ") from--;
  return script[from - 1] === "\n" ? from - 1 : from;
}

/** @param lines 1-based line numbers */
function withoutLines(map: string, lines: ReadonlySet<number>): string {
  const encoded = JSON.parse(map) as EncodedSourceMap;
  const mappings = decodedMappings(new TraceMap(encoded)).filter((_, i) => !lines.has(i + 1));
  return JSON.stringify({ ...encoded, mappings: encodedMappings(new TraceMap({ ...encoded, mappings })) });
}

export function withoutComments({ script, map }: MappedScript): MappedScript {
  const pieces: string[] = [];
  const removedLines = new Set<number>();
  let at = 0;
  for (const comment of findRemainingComments(script)) {
    const from = spaceBefore(script, comment);
    const { start, end } = comment.loc!;
    for (let line = script[from] === "\n" ? start.line : start.line + 1; line <= end.line; line++)
      removedLines.add(line);
    pieces.push(script.slice(at, from));
    at = comment.end;
  }
  return { script: pieces.join("") + script.slice(at), map: withoutLines(map, removedLines) };
}
