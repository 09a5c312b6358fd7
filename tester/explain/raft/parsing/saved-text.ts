/**
 * Parses a saved state that isn't JSON, but lines of words and JSON values, such as `3 1` followed by a line for each
 * entry.
 */
import { parseJson } from "../../../engine/trace/json-text";

const SEPARATOR = /[\s,;|:=]/;
const OPENS = /[[{]/;
const CLOSES = /[\]}]/;

/**
 * Parses the leading scalars as `head`, and the remaining lines as a list that may be the log. Each value is parsed as
 * JSON if possible, and is otherwise kept as a string.
 *
 * @returns undefined if a JSON value is unterminated
 */
export function parseLines(text: string): unknown {
  const lines = text.split("\n").filter((line) => line !== "");
  const pieces = lines.map(parsePieces);
  if (!pieces.every((own) => own !== undefined) || pieces.length === 0) return undefined;
  const firstCompoundLine = pieces.findIndex((own) => own.length > 1 || typeof own[0] === "object");
  // The leading numbers may each be on their own line.
  const headLineCount = firstCompoundLine === 0 ? 1 : firstCompoundLine < 0 ? pieces.length : firstCompoundLine;
  const own = pieces.slice(0, headLineCount).flat();
  const head = own.length === 1 ? own[0] : own;
  if (own.some((piece) => Array.isArray(piece))) return { head };
  return { head, log: pieces.slice(headLineCount).map((line) => (line.length === 1 ? line[0] : { ...line })) };
}

function parsePieces(line: string): unknown[] | undefined {
  const pieces: unknown[] = [];
  for (let at = 0; at < line.length;) {
    if (SEPARATOR.test(line[at])) at++;
    else {
      const end = findPieceEnd(line, at);
      if (end === undefined) return undefined;
      const piece = line.slice(at, end);
      const value = parseJson(piece);
      pieces.push(value === undefined ? piece : value);
      at = end;
    }
  }
  return pieces;
}

/** Returns the end of the word, quoted string, array or object that starts at `from`. */
function findPieceEnd(line: string, from: number): number | undefined {
  let depth = 0;
  let isQuoted = false;
  const isWord = line[from] !== '"' && !OPENS.test(line[from]);
  for (let at = from; at < line.length; at++) {
    const char = line[at];
    if (isWord) {
      if (SEPARATOR.test(char)) return at;
    } else if (isQuoted) {
      if (char === "\\") at++;
      else if (char === '"') isQuoted = false;
    } else if (char === '"') isQuoted = true;
    else if (OPENS.test(char)) depth++;
    else if (CLOSES.test(char)) depth--;
    if (!isWord && !isQuoted && depth === 0) return at + 1;
  }
  return isWord ? line.length : undefined;
}
