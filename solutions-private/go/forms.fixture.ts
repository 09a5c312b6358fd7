/** Writes the Go reference, or a modified version of it, to a folder. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { stageFiles } from "../../tester/grade/candidate/stage";
import { readSubmissionFiles } from "../../tester/submission/sources";
import type { GoChange } from "./wrong-forms";

export const GO_REFERENCE = join(kitRoot(), "solutions-private", "go", "reference");

export const HAS_GO = spawnSync("go", ["version"]).status === 0;

export function changedReference(changes: readonly GoChange[]): { name: string; text: string }[] {
  return changed(readSubmissionFiles(GO_REFERENCE), changes);
}

/** @throws Error if a change doesn't apply exactly once */
export function changed(
  files: readonly { name: string; text: string }[],
  changes: readonly GoChange[],
): { name: string; text: string }[] {
  const texts = new Map(files.map(({ name, text }) => [name, text]));
  for (const [file, find, replace] of changes) {
    if (find === "") {
      texts.set(file, replace);
      continue;
    }
    const parts = texts.get(file)!.split(find);
    if (parts.length !== 2) throw new Error(`${file} has this ${parts.length - 1} times: ${find}`);
    texts.set(file, parts.join(replace));
  }
  return [...texts].map(([name, text]) => ({ name, text }));
}

export function writeForm(changes: readonly GoChange[], folder: string): string {
  stageFiles(changedReference(changes), folder);
  return folder;
}

/** Writes the reference for the course's 2020, 2022 or 2025 edition. */
export function writeEdition(year: 2020 | 2022 | 2025, folder: string, changes: readonly GoChange[] = []): string {
  const files = changedReference(changes).map(({ name, text }) => EDITIONS[year](name, text));
  stageFiles(files.flat(), folder);
  return folder;
}

const COND_INSTALL = "\nfunc (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { return true }\n";
const PERSIST_BYTES = "func (rf *Raft) PersistBytes() int { return rf.persister.RaftStateSize() }\n";

const EDITIONS: Record<number, (name: string, text: string) => { name: string; text: string }[]> = {
  2020: (name, text) => (name === "go.mod" ? [] : [{ name: `src/${name}`, text: text.replaceAll('"6.5840/', '"../') }]),
  2022: (name, text) => {
    const older = text.replaceAll("6.5840", "6.824").replace(".Save(", ".SaveStateAndSnapshot(");
    return [{ name: `src/${name}`, text: name === "raft/raft.go" ? older + COND_INSTALL : older }];
  },
  2025: (name, text) => {
    const newer = text
      .replace(
        /type ApplyMsg struct \{[^]*?\n\}/,
        "type ApplyMsg = raftapi.ApplyMsg\ntype Persister = tester.Persister",
      )
      .replace('"6.5840/labrpc"', '"6.5840/labrpc"\n"6.5840/raftapi"\n"6.5840/tester1"')
      .replace("chan ApplyMsg) *Raft {", "chan ApplyMsg) raftapi.Raft {")
      .replace("// GetState returns", `${PERSIST_BYTES}\n$&`);
    return name.startsWith("kvraft/") ? [] : [{ name: `src/${name.replace("raft/", "raft1/")}`, text: newer }];
  },
};
