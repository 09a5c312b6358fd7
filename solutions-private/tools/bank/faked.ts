/** What fakes earn, as `raftlab mutants --fakes --json FILE` writes it. */

/** What a fake earns in one lab part. */
export interface Earned {
  lab: string;
  points: number;
  /** The part of the points that it doesn't deserve. */
  beyond: number;
  /** The tests that it passed on every seed, such as `2a/lone-server`. `right` says why that is deserved, if it is. */
  passed: { name: string; points: number; right?: string | undefined }[];
}

export interface FakedReport {
  format: "raftlab/fakes/1";
  /** The first digits of the kit's hash. */
  kit: string;
  seeds: { choice: string; base: number };
  /** The most undeserved points that a fake may earn in a lab part. */
  beyondMax: number;
  fakes: { name: string; does: string; earned: Earned[]; runs: number; cpuMs: number }[];
}
