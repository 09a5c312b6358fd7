/** Detects lab parts that can't test a Go program even though it builds. */
import type { GoProgram } from "../../../engine/realm/go/program";
import { gapSentence } from "../gaps";

type Tests = readonly { snapshotEvery?: number | undefined }[];

/** Returns why this lab part can't be graded, or undefined if it can. */
export function gapInLab({ go, role }: GoProgram, lab: string, tests: Tests): string | undefined {
  return go.lacksSnapshots && role === "raft" ? gapWithoutSnapshots(lab, tests) : undefined;
}

/** Like {@link gapInLab}, for a Raft that has no Snapshot method. */
export function gapWithoutSnapshots(lab: string, tests: Tests): string | undefined {
  if (tests.every(({ snapshotEvery }) => snapshotEvery === undefined)) return undefined;
  return gapSentence(`can't test Lab ${lab.toUpperCase()} with the 2020 edition, whose Raft has no Snapshot`);
}
