/** The format of the file that `raftlab mutants --fakes --json FILE` writes. */

/** A fake's score in one lab part. */
export interface Earned {
  lab: string;
  points: number;
  /** The undeserved points. */
  beyond: number;
  /** The tests that the fake passed on every seed, such as `2a/lone-server`. If a pass is deserved, `right` says why. */
  passed: { name: string; points: number; right?: string | undefined }[];
}

export interface FakedReport {
  format: "raftlab/fakes/1";
  /** A prefix of the kit's hash. */
  kit: string;
  seeds: { choice: string; base: number };
  beyondMax: number;
  fakes: { name: string; does: string; earned: Earned[]; runs: number; cpuMs: number }[];
}
