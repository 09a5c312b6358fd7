import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { inScratchFolder } from "./scratch-folder";

let mockTemporary: string | undefined;
jest.mock("node:os", () => {
  const os = jest.requireActual<typeof import("node:os")>("node:os");
  return { ...os, tmpdir: () => mockTemporary ?? os.tmpdir() };
});

test("the folder of an ended process is deleted, but not that of a running one, or of another machine", async () => {
  const [, machine] = (await inScratchFolder(basename)).split("-");
  const ended = spawnSync(process.execPath, ["--version"]).pid;
  const abandoned = `raftlab-${machine}-${ended}-aB3dE6`;
  const kept = [`raftlab-${machine}-${process.pid}-aB3dE6`, `raftlab-0000000x-${ended}-aB3dE6`, `${abandoned}.notes`];
  const parent = mkdtempSync(join(tmpdir(), "scratch-"));
  for (const name of [abandoned, ...kept]) {
    mkdirSync(join(parent, name));
    writeFileSync(join(parent, name, "raft.ts"), "");
  }
  mockTemporary = parent;
  await inScratchFolder(() => undefined);
  expect(readdirSync(parent).sort()).toEqual(kept.sort());
  rmSync(parent, { recursive: true });
});
