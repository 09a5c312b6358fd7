import { gradeOf, provenanceWith } from "../grade.fixture";
import type { GradesFile } from "../result";
import { reasonsToRegrade } from "./regrading";

const PROVENANCE = provenanceWith(["ada", "bob"]);
const BEFORE: GradesFile = {
  format: "raftlab/grades/1",
  provenance: PROVENANCE,
  grades: [gradeOf("ada"), gradeOf("bob")],
};

test("there is no reason to regrade an unchanged class with unchanged options", () =>
  expect(reasonsToRegrade(BEFORE, PROVENANCE, {})).toEqual([]));

test("names the requested submissions, and leaves the changed ones to the list of changes", () => {
  const submissions = [
    { name: "ada", hash: "new" },
    { name: "cyd", hash: "c0ffee" },
  ];
  expect(reasonsToRegrade(BEFORE, { ...PROVENANCE, submissions }, { only: ["ada"] })).toEqual([
    "Named by --only: ada.",
  ]);
});

test("other submissions with changed files are regraded despite --only", () => {
  const submissions = ["ada", "bob"].map((name) => ({ name, hash: "new" }));
  expect(reasonsToRegrade(BEFORE, { ...PROVENANCE, submissions }, { only: ["ada"] })).toContain(
    "Also regraded despite --only, because the old results are for other files: bob.",
  );
});

test("a different Node version regrades everyone, despite --only", () => {
  const now = { ...PROVENANCE, kit: { ...PROVENANCE.kit, nodeMajor: 24 } };
  expect(reasonsToRegrade(BEFORE, now, { only: ["ada"] }).slice(0, 2)).toEqual([
    "This grading uses a different major version of Node: 24 instead of 20.",
    "That changes the tests for everyone, so all submissions are regraded despite --only.",
  ]);
});

test("the settings are named as a reason only within one version, whose defaults they include", () => {
  const reasonsWith = (version: string) =>
    reasonsToRegrade(BEFORE, { ...PROVENANCE, settings: { bound: 2 }, kit: { ...PROVENANCE.kit, version } }, {}).join();
  expect(reasonsWith(PROVENANCE.kit.version)).toContain("different settings");
  expect(reasonsWith("next")).toContain("a different version of raftlab");
  expect(reasonsWith("next")).not.toContain("settings");
});

test("approving a starter file is no reason to regrade", () => {
  const withSettings = (settings: object) => ({ ...PROVENANCE, settings });
  const before = { ...BEFORE, provenance: withSettings({ bound: 2 }) };
  expect(reasonsToRegrade(before, withSettings({ bound: 2, approvedFiles: ["raft.ts 1f"] }), {})).toEqual([]);
});
