/** uploads.jsonl, in which `raftlab upload` records what a graded folder has sent. It has an entry on each line. */
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as z from "zod";
import { readTextOrEmpty } from "../../base/read-text";
import { withFile } from "../../base/machine-error";
import { tryParseJson } from "../../base/text/json";
import { readMemoryFile } from "./memory-file";

export const UPLOADS_FILE = "uploads.jsonl";

/** One is written before each write to the platform, and one after it. */
const entrySchema = z.object({
  user: z.string(),
  /** The name of the grade's page, even if only its points were sent. It is "" for a grade that was taken back. */
  page: z.string(),
  /** The page that she has at this moment, or "" for none. If this is absent, it is `page`. */
  attached: z.string().optional(),
  /** The version of her work at this moment. */
  version: z.string().optional(),
  /** Set if the platform deducts its own penalty from these points: the deadline that it counts from. */
  penalizedFromMs: z.number().optional(),
  /** Set if her feedback is unseen, and nobody else has saved any: the cell's stamp after the write. */
  stamp: z.string().optional(),
  /** Set until a correction is over: the stage of Moodle's marking workflow that it leaves, and must return to. */
  frozenStage: z.string().optional(),
  /** Set if nothing was sent, because a person had graded her. It identifies her work, that grade and ours. */
  kept: z.string().optional(),
  /** Set once its points were read back. They have then replaced those of all earlier entries. */
  hasArrived: z.boolean().optional(),
});

export type UploadEntry = z.infer<typeof entrySchema>;

/** Returns each user's entries, oldest first. A kill may have cut a line short, whose grade was then never sent. */
export function readUploads(folder: string): Map<string, UploadEntry[]> {
  const file = join(folder, UPLOADS_FILE);
  const text = withFile(file, () => readTextOrEmpty(file));
  const entries = text.split("\n").flatMap((line) => entrySchema.safeParse(tryParseJson(line)).data ?? []);
  return Map.groupBy(entries, ({ user }) => user);
}

export function appendUploads(folder: string, entries: readonly UploadEntry[]): void {
  const file = join(folder, UPLOADS_FILE);
  withFile(file, () => appendFileSync(file, entries.map((each) => `\n${JSON.stringify(each)}`).join("")));
}

/**
 * Makes what another folder has sent for the same assignment count as sent by `out`. A student to whom `out` has sent
 * something else keeps her entries, because nothing says which came last.
 */
export function inheritUploads(from: string, out: string): void {
  const theirs = readUploads(from);
  if (theirs.size === 0 || readMemoryFile(from)?.assignment?.url !== readMemoryFile(out)?.assignment?.url) return;
  const own = readUploads(out);
  const added = [...theirs].flatMap(([user, entries]) => {
    const known = own.get(user) ?? [];
    return isDeepStrictEqual(known, entries.slice(0, known.length)) ? entries.slice(known.length) : [];
  });
  appendUploads(out, added);
}
