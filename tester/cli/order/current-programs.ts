/** Checks whether saved results are still valid after a submission's files have changed. */
import pLimit from "p-limit";
import { KitFault } from "../../base/fault";
import type { Role } from "../../engine/realm/entries";
import { compiledHash } from "../../run/gate/compiled-hash";
import { gate } from "../../run/suite";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { codeIn, type LatestResult } from "../latest-results";

/** Compiles a program only if its sources have changed, and only once for all its lab parts. */
export class CurrentPrograms {
  private readonly hashes = new Map<string, Promise<string | undefined>>();
  private readonly oneAtATime = pLimit(1);

  /** Whether all results came from the program that the folder now compiles to for this role. */
  async haveRun(results: readonly LatestResult[], folder: string, role: Role, protocol: string): Promise<boolean> {
    const code = codeIn(folder);
    const ofOtherSources = results.filter((each) => each.code !== code);
    if (ofOtherSources.length === 0) return true;
    const key = JSON.stringify([folder, role, protocol]);
    if (!this.hashes.has(key))
      this.hashes.set(
        key,
        this.oneAtATime(() => hashIn(folder, role, protocol)),
      );
    const hash = await this.hashes.get(key);
    return hash !== undefined && ofOtherSources.every(({ compiled }) => compiled === hash);
  }
}

/** Returns undefined if the code has errors, or this machine can't compile it. */
async function hashIn(folder: string, role: Role, protocol: string): Promise<string | undefined> {
  try {
    const gated = await gate(folder, role, UNCONFINED, { protocol });
    return "program" in gated ? compiledHash(gated.program) : undefined;
  } catch (error) {
    if (error instanceof KitFault) return undefined;
    throw error;
  }
}
