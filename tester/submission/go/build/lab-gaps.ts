/** The lab parts that a program in Go can't take, although it builds. */
import type { GoProgram } from "../../../engine/realm/go/program";
import { gapSentence } from "../gaps";

type Tests = readonly { snapshotEvery?: number | undefined }[];

/** Returns why this lab part has no grade, or undefined if the program can take it. */
export function gapInLab({ go, role }: GoProgram, lab: string, tests: Tests): string | undefined {
  return go.lacksSnapshots && role === "raft" ? gapWithoutSnapshots(lab, tests) : undefined;
}

/** The same for a Raft that has no Snapshot. */
export function gapWithoutSnapshots(lab: string, tests: Tests): string | undefined {
  if (tests.every(({ snapshotEvery }) => snapshotEvery === undefined)) return undefined;
  return gapSentence(`can't test Lab ${lab.toUpperCase()} with the 2020 edition, whose Raft has no Snapshot`);
}
