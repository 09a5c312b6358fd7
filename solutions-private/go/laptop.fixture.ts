/** Writes the reference as a student might keep it on a laptop. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import type { Trace } from "../../tester/engine/trace/trace";
import { stageFiles } from "../../tester/grade/candidate/stage";
import { changedReference } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";

const ON_A_LAPTOP: GoChange[] = [
  ["raft/election.go", "go rf.askForVote(peer, args, count)", "go func() { rf.askForVote(peer, args, count) }()"],
  ["raft/election.go", "\trf.currentTerm++\n", '\trf.currentTerm++\ndebugf("stands in term %d", rf.currentTerm)\n'],
  ["raft/raft.go", "\tgo rf.ticker()\n", "\tcompute()\ngo rf.ticker()\nif me == 0 { go spin() }\n"],
];

/**
 * The copy has no go.mod and is next to a backup. The files from laptop/ panic if anything behaves differently than on
 * a laptop.
 */
export function writeLaptop(folder: string): string {
  const files = changedReference(ON_A_LAPTOP).filter(({ name }) => name.startsWith("raft/"));
  stageFiles(files, join(folder, "src"));
  stageFiles([{ name: "backup/raft.go", text: "package raft" }], folder);
  cpSync(join(__dirname, "laptop"), join(folder, "src"), { recursive: true });
  return folder;
}

export function printsOf({ events }: Trace): string[] {
  return events.flatMap((event) => (event.kind === "log" ? event.text : []));
}
