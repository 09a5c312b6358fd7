/** Copies the shards' timelines and submissions into the merged folder. Replays need the submissions. */
import { copyFileSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { folderName, folderWithin, olderFolderName } from "../candidate/folder-name";
import type { Merged } from "../merge";
import { TIMELINES, removeOtherTimelines, type WantedTimeline } from "../pages/timelines";
import { BANNER, PAGE_FOLDERS } from "../pages/markup";
import type { Grade } from "../result";
import { writeWholeFile } from "../../base/whole-file";
import { namesIn } from "./files";

export function gatherTimelines(
  shards: readonly string[],
  { provenance }: Merged,
  wanted: readonly WantedTimeline[],
  out: string,
): void {
  for (const shard of shards) {
    if (provenance === undefined) for (const timeline of wanted) gatherOlderTimeline(shard, timeline, out);
    else for (const pages of PAGE_FOLDERS) copyTimelines(join(shard, pages), join(out, pages));
  }
  if (provenance !== undefined) removeOtherTimelines(wanted, out);
}

/** Copies a file or a folder. It avoids `cpSync`, which garbles non-ASCII folder names on Windows in Node 22. */
function copyAll(from: string, to: string): void {
  mkdirSync(dirname(to), { recursive: true });
  if (!lstatSync(from).isDirectory()) return copyFileSync(from, to);
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from)) copyAll(join(from, name), join(to, name));
}

export function gatherSubmissions(shards: readonly string[], to: string, grades: readonly Grade[]): void {
  const renamed = new Map(grades.map(({ submission }) => [olderFolderName(submission), folderName(submission)]));
  for (const from of shards.map((shard) => join(shard, "submissions")))
    for (const name of namesIn(from)) copyAll(join(from, name), join(to, renamed.get(name) ?? name));
}

function copyTimelines(from: string, to: string): void {
  for (const name of namesIn(from)) {
    const own = join(from, name, TIMELINES);
    if (existsSync(own)) copyAll(own, join(to, name, TIMELINES));
  }
}

/** Version 0.1 stored all timelines in `students`. Moves the timelines of hidden runs to the instructor's folder. */
function gatherOlderTimeline(shard: string, { submission, file, reader }: WantedTimeline, out: string): void {
  const pages = folderWithin(join(shard, "students"), submission);
  const drawn = pages && join(pages, TIMELINES, basename(file));
  if (drawn === undefined || !existsSync(drawn)) return;
  const page = readFileSync(drawn, "utf8");
  writeWholeFile(join(out, file), reader === "students" ? page : page.replace("<body>", () => `<body>\n${BANNER}`));
}

/**
 * Returns the folder names of the submissions without a grade. This works because each shard has a copy of every
 * submission.
 */
export function ungradedIn(shards: readonly string[], grades: readonly Grade[]): string[] {
  const graded = new Set(grades.flatMap(({ submission }) => [folderName(submission), olderFolderName(submission)]));
  const kept = new Set(shards.flatMap((shard) => namesIn(join(shard, "submissions"))));
  return [...kept].filter((name) => !graded.has(name)).sort();
}
