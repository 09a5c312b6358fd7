/** Tests that the changes for each edition and each modified version still apply to the reference. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findScenario, labPart } from "../../../tester/course/registry";
import { LAB_PARTS, writeRepository, YEARS } from "./forms.fixture";
import { RIGHT_FORMS } from "./right-forms";
import { WRONG_FORMS } from "./wrong-forms";

const scratch = mkdtempSync(join(tmpdir(), "raftlab-go-versioned-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const newFolder = (): string => mkdtempSync(join(scratch, "form-"));

test.each(YEARS)("the %i edition has Kill only if its tester calls it", (year) => {
  const folder = writeRepository(year, newFolder());
  for (const file of ["raft1/raft.go", "kvsrv1/server.go", "kvraft1/server.go", "shardkv1/shardgrp/server.go"]) {
    expect(readFileSync(join(folder, "src", file), "utf8").includes(") Kill()")).toBe(year === 2025);
  }
});

test.each([...WRONG_FORMS, ...RIGHT_FORMS])("$name applies to both editions", ({ changes }) => {
  for (const year of YEARS) expect(() => writeRepository(year, newFolder(), changes)).not.toThrow();
});

test("each lab part has mutants", () => {
  expect([...new Set(WRONG_FORMS.map(({ lab }) => lab))]).toEqual(LAB_PARTS);
});

test.each(WRONG_FORMS)("a test of the Go course's own scope catches $name", ({ lab, caughtBy }) => {
  const [part, name] = caughtBy.token.split("/");
  expect([part, findScenario(part, name) !== undefined]).toEqual([lab, true]);
  expect(Object.keys(labPart(lab).scopes?.["go-labs"]?.beyond ?? {})).not.toContain(name);
});
