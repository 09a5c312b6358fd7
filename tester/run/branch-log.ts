/** Collects a program's branch coverage. */
import type { Bootable, Mailbox } from "../engine/runtime/mailbox";

/** The virtual time in µs at which each branch first ran, or {@link NEVER}, indexed by branch number. */
export type BranchTimes = number[];

export const NEVER = -1;

/**
 * Wraps a program to record the branches that its realms (the isolated contexts of its servers and clients) execute,
 * without affecting its runs.
 */
export class BranchLog implements Bootable {
  readonly program: Bootable["program"];
  readonly sharedRealm: Bootable["sharedRealm"];
  /** The realms whose branches haven't been collected yet. */
  private readonly realms = new Set<Mailbox>();
  private readonly firstUs: BranchTimes;

  constructor(private readonly loaded: Bootable) {
    this.program = loaded.program;
    const { sharedRealm } = loaded;
    this.sharedRealm = sharedRealm && (() => this.watch(sharedRealm(true)));
    this.firstUs = (loaded.program.branches ?? []).map(() => NEVER);
  }

  realm(isInspected?: boolean): Mailbox {
    return this.watch(this.loaded.realm(isInspected));
  }

  private watch(realm: Mailbox): Mailbox {
    this.realms.add(realm);
    const { ended } = realm;
    // Collect a realm's branches as soon as it ends, so that its memory is freed as in any other run.
    realm.ended = () => {
      this.collect(realm);
      realm.ended = undefined;
      ended?.();
    };
    return realm;
  }

  /** Returns the coverage. Call this after the runs have finished. */
  times(): BranchTimes {
    this.releaseRealms();
    return this.firstUs;
  }

  /** Collects the branches of the realms that outlived their runs. Call this between runs, or their memory adds up. */
  releaseRealms(): void {
    for (const realm of this.realms) realm.ended?.();
  }

  private collect(realm: Mailbox): void {
    this.realms.delete(realm);
    const { firstUs } = this;
    // The realm returns pairs of a branch number and a time, as a list with a leading comma.
    const numbers = JSON.parse(`[${realm.branches?.().slice(1) ?? ""}]`) as number[];
    for (let i = 0; i < numbers.length; i += 2) {
      const branch = numbers[i];
      const atUs = numbers[i + 1];
      if (firstUs[branch] === NEVER || atUs < firstUs[branch]) firstUs[branch] = atUs;
    }
  }
}
