/** Turns locations in a submission's files into clickable paths and quoted source lines. */
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { cutShown, applyStyle, line, paragraph, shownLine, trimEnd, type Shown } from "../base/text/shown";
import { decodeText } from "../base/text/decode";
import { isSubstitute } from "../submission/substitute-file";
import { languageOfFile } from "../submission/languages";
import { cutTo, wrapLine } from "./terminal/wrap";
import { parseFrame, withPath } from "../engine/trace/stack-frame";

/** A longer source line is cut, so that generated code can't fill the screen. */
const CODE_MAX = 240;

/**
 * Returns a file's actual path in the submission. In the Go labs, a top-level file is reported as if it were in its
 * package's folder.
 */
function resolveOnDisk(impl: string, file: string): string {
  const isAtTopLevel =
    languageOfFile(file) !== undefined && !existsSync(join(impl, file)) && existsSync(join(impl, basename(file)));
  return isAtTopLevel ? basename(file) : file;
}

/** Returns the path of a submission's file, relative to the folder in which the command was run. */
export function pathIn(impl: string, file: string): Shown {
  return shownLine(`${impl.replace(/[\\/]+$/, "")}/${resolveOnDisk(impl, file)}`);
}

/** Returns a stack frame with a path that starts at the folder in which the command was run. */
export function frameIn(impl: string, frame: Shown): Shown {
  return applyStyle(frame, (plain) => withPath(plain, (file) => pathIn(impl, file)));
}

export function escapeCode(code: string): Shown {
  return cutShown(shownLine(code.replaceAll("\t", "  ").trimEnd()), CODE_MAX);
}

/** Wraps a row such as `12 | code`. Its later rows have a gutter without a number. */
export function wrapRow(row: string, width: number): string[] {
  const bar = row.indexOf("|");
  return wrapLine(row, width, hangingIndentOf(row, width)).map((piece, i) =>
    i === 0 ? piece : `${" ".repeat(bar)}|${piece.slice(bar + 1)}`,
  );
}

/** Returns the column at which the later rows of a wrapped row begin. */
export function hangingIndentOf(row: string, width: number): number {
  return Math.min(/^[^|]*\| */.exec(row)![0].length + 4, Math.floor(width / 2));
}

/** Wrapping may create text that CI reads as a command. Escaping that widens the row, so this cuts it again. */
export function escapeRow(row: string, width: number): Shown {
  return cutTo(shownLine(row), width);
}

/** Returns the student's source line with its number, or nothing if it can't be read. */
export function readSourceLine(impl: string, file: string, number: number): Shown[] {
  let text: string | undefined;
  try {
    const whole = decodeText(readFileSync(join(impl, resolveOnDisk(impl, file)))).text;
    text = isSubstitute(whole) ? undefined : whole.split(/\r\n?|\n/)[number - 1]?.trim();
  } catch {
    // The submission is a zip file, or the file was deleted. The caller still prints the location.
  }
  return text === undefined || text === "" ? [] : [trimEnd(line`${number} | ${shownLine(text)}`)];
}

/** Quotes a source line, wrapped to `width` columns. */
export function quoteLine(impl: string, file: string, number: number, width: number): Shown[] {
  const column = `        ${number} | `.length;
  return readSourceLine(impl, file, number).map((source) => {
    const rows = wrapLine(cutShown(line`        ${source}`, CODE_MAX), width, column);
    return paragraph(rows.map((row) => escapeRow(row, width)));
  });
}

/** Quotes the source line of a stack frame. A program can write its own stack, so the file must be in its folder. */
export function quoteStackFrame(frame: string | undefined, impl: string, width: number): Shown[] {
  const place = parseFrame(frame);
  return place === undefined || place.file.includes("..") ? [] : quoteLine(impl, place.file, place.line, width);
}
