/**
 * Records which hints a student has used, in case an instructor asks. The file is stored next to the code.
 *
 * This relies on honesty. The tester runs without a server, so a student can edit the file, or undo `--no-hints`. That
 * gains little, because a hint quotes only the README and the student's code.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { formatJsonFile, tryParseJson } from "../../../base/text/json";
import { projectRoot } from "../../../base/kit-root";
import { tryReadJson } from "../../../base/read-text";
import { readUserText } from "../../../base/user-path";
import { UsageError } from "../../../base/usage-error";
import { writeWholeFile } from "../../../base/whole-file";

export const HINTS_FILE = "hints.json";

const BYTES_MAX = 16 * 1024 * 1024;

const takenSchema = z.object({
  format: z.literal("raftlab/hints/1"),
  /**
   * A failure is identified by its token and its first broken rule, since new code may break another rule in the same
   * run.
   */
  failures: z.array(z.object({ token: z.string(), rule: z.string(), hints: z.int().positive() })),
});

type HintsTaken = z.infer<typeof takenSchema>;

function read(file: string): HintsTaken {
  if (!existsSync(file)) return { format: "raftlab/hints/1", failures: [] };
  const { data } = takenSchema.safeParse(tryParseJson(readUserText(file, BYTES_MAX)));
  if (data !== undefined) return data;
  throw new UsageError(`${HINTS_FILE} is damaged. Restore it, or delete it if your instructor doesn't need it.`);
}

/** Counts one more hint as used for a failure that has `total` hints. Returns the previous count. */
export function takeHint(token: string, rule: string, total: number, folder = projectRoot()): number {
  const file = join(folder, HINTS_FILE);
  const taken = read(file);
  const isThis = (each: HintsTaken["failures"][number]) => each.token === token && each.rule === rule;
  const before = taken.failures.find(isThis)?.hints ?? 0;
  if (before >= total) return before;
  const failures = [...taken.failures.filter((each) => !isThis(each)), { token, rule, hints: before + 1 }];
  writeWholeFile(file, formatJsonFile({ ...taken, failures }));
  return before;
}

/** Whether the course allows hints. `raftlab handout --no-hints` disables them in package.json. */
export function areHintsAllowed(): boolean {
  const manifest = tryReadJson(projectRoot(), "package.json");
  return (manifest as { raftlab?: { hints?: boolean } } | undefined)?.raftlab?.hints !== false;
}
