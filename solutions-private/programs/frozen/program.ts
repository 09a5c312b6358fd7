/** The program that a frozen bug makes of the right one. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { applyChanges } from "../change";
import type { FrozenBug } from "./bugs";

/**
 * The text of the wrong raft.ts.
 * @throws Error naming the bug, when a change doesn't apply exactly once
 */
export function wrongProgram({ name, style, changes }: FrozenBug): string {
  const right = readFileSync(join(kitRoot(), "solutions-private", "programs", "frozen", style, "raft.ts"), "utf8");
  return applyChanges({ "raft.ts": right, "server.ts": "", "client.ts": "" }, { name, changes })["raft.ts"];
}
