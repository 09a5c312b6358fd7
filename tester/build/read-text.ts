/** Reads a text file, given the parts of its path. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

export function readText(...path: string[]): string {
  return readFileSync(join(...path), "utf8");
}

/** Reads a text with Unix line ends, which a checkout on Windows may have changed. */
export function readUnixText(...path: string[]): string {
  return readText(...path).replaceAll("\r\n", "\n");
}

export function readJson(...path: string[]): unknown {
  return JSON.parse(readText(...path));
}
