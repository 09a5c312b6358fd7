/** The bank of Labs 1, 4 and 5: the versioned store, the lock, the state machine layer and shards. */
import type { Fake, Mutant, Variant } from "../change";
import { replicatedMutants } from "./replicated-mutants";
import { shardedFakes } from "./sharded-fakes";
import { shardedMutants } from "./sharded-mutants";
import { storeFakes } from "./store-fakes";
import { storeMutants } from "./store-mutants";
import { variants } from "./variants";

/** The first variant is the reference. */
export const versionedBank: { mutants: readonly Mutant[]; variants: readonly Variant[] } = {
  mutants: [...storeMutants, ...replicatedMutants, ...shardedMutants],
  variants,
};

export const versionedFakes: readonly Fake[] = [...storeFakes, ...shardedFakes];
