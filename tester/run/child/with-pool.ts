/** Runs a task with a pool of child processes, and closes the pool afterward. */
import type { Program } from "../../engine/runtime/program";
import type { Runner } from "../runner";
import type { Confinement } from "../sandbox/sandbox";
import { Pool } from "./pool";
import type { SpareChildren } from "./spare-children";

export interface PoolOptions {
  jobs: number;
  /** Cancels the runs in progress, which ends the task. */
  signal: AbortSignal;
  confinement?: Confinement;
  /** Gives each server a fresh JavaScript context, instead of a faster shared one. */
  needsFreshRealms?: boolean;
  /** Provides the children, and keeps them afterward. */
  spare?: SpareChildren | undefined;
}

export async function withPool<Result>(
  program: Program,
  { jobs, signal, confinement, needsFreshRealms, spare }: PoolOptions,
  use: (run: Runner["run"]) => Promise<Result>,
): Promise<Result> {
  const pool = new Pool(program, jobs, confinement, undefined, spare);
  if (needsFreshRealms) pool.isShared = false;
  const close = (): void => pool.close();
  signal.addEventListener("abort", close);
  try {
    return await use((request) => pool.run(request));
  } finally {
    signal.removeEventListener("abort", close);
    close();
  }
}
