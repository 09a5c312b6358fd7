/** The reference's editions and forms still apply to its text. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeRepository, YEARS } from "./forms.fixture";

const scratch = mkdtempSync(join(tmpdir(), "raftlab-go-versioned-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const newFolder = (): string => mkdtempSync(join(scratch, "form-"));

test.each(YEARS)("the edition of %i has Kill only if its tester calls it", (year) => {
  const folder = writeRepository(year, newFolder());
  for (const file of ["raft1/raft.go", "kvsrv1/server.go", "kvraft1/server.go", "shardkv1/shardgrp/server.go"]) {
    expect(readFileSync(join(folder, "src", file), "utf8").includes(") Kill()")).toBe(year === 2025);
  }
});
