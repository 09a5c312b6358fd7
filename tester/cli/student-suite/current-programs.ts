/** Checks whether saved results are still valid after a submission's files have changed. */
import pLimit from "p-limit";
import { getOrInsert } from "../../base/get-or-insert";
import { KitError } from "../../base/fault";
import type { Role } from "../../engine/runtime/entries";
import { hashCompiledProgram } from "../../run/gate/compiled-hash";
import { gate } from "../../run/gate/gate";
import { defaultConfinement } from "../../run/sandbox/sandbox";
import { hashSources, type LatestResult } from "../latest-results";

/** Recompiles a submission only if its sources have changed, and only once for all lab parts that share a program. */
export class CurrentPrograms {
  private readonly hashes = new Map<string, Promise<string | undefined>>();
  private readonly oneAtATime = pLimit(1);

  /** Whether the code now in `folder` compiles, for this role, to the same program that produced all of `results`. */
  async haveRun(results: readonly LatestResult[], folder: string, role: Role, protocol: string): Promise<boolean> {
    const code = hashSources(folder);
    const fromOtherSources = results.filter((each) => each.code !== code);
    if (fromOtherSources.length === 0) return true;
    const key = JSON.stringify([folder, role, protocol]);
    const hash = await getOrInsert(this.hashes, key, () =>
      this.oneAtATime(() => compileAndHash(folder, role, protocol)),
    );
    return hash !== undefined && fromOtherSources.every(({ compiled }) => compiled === hash);
  }
}

/** Returns the hash of the compiled program, or undefined if the code has errors or this machine can't compile it. */
async function compileAndHash(folder: string, role: Role, protocol: string): Promise<string | undefined> {
  try {
    const gated = await gate(folder, role, defaultConfinement(), { protocol });
    return "program" in gated ? hashCompiledProgram(gated.program) : undefined;
  } catch (error) {
    if (error instanceof KitError) return undefined;
    throw error;
  }
}
