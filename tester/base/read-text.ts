/** Reads whole files, given the parts of their paths. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { tryParseJson } from "./text/json";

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

/** Like {@link readText}, but returns "" if the file doesn't exist. */
export function readTextOrEmpty(...path: string[]): string {
  return existsSync(join(...path)) ? readText(...path) : "";
}

/** Like {@link readJson}, but returns undefined if the file doesn't exist, or isn't JSON. */
export function tryReadJson(...path: string[]): unknown {
  return tryParseJson(readTextOrEmpty(...path));
}

/** Returns the bytes of these files, by their paths below `root`. */
export function readFiles(root: string, paths: readonly string[]): Map<string, Buffer> {
  return new Map(paths.map((path) => [path, readFileSync(join(root, path))]));
}
