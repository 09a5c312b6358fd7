import { gradeOf, provenanceWith } from "../grade.fixture";
import type { GradesFile } from "../result";
import { reasonsToRegrade } from "./regrading";

const PROVENANCE = provenanceWith(["ada", "bob"]);
const BEFORE: GradesFile = {
  format: "raftlab/grades/1",
  provenance: PROVENANCE,
  grades: [gradeOf("ada"), gradeOf("bob")],
};

test("the same class, graded in the same way, has no reason", () =>
  expect(reasonsToRegrade(BEFORE, PROVENANCE, {})).toEqual([]));

test("it names the submissions that differ, and those that were asked for", () => {
  const submissions = [
    { name: "ada", hash: "new" },
    { name: "cyd", hash: "c0ffee" },
  ];
  expect(reasonsToRegrade(BEFORE, { ...PROVENANCE, submissions }, { only: ["ada"] })).toEqual([
    "Other files: ada.",
    "New in the class: cyd.",
    "Gone from the class: bob.",
    "Named by --only: ada.",
  ]);
});

test("another Node grades everybody again, in spite of --only", () => {
  const now = { ...PROVENANCE, kit: { ...PROVENANCE.kit, nodeMajor: 24 } };
  expect(reasonsToRegrade(BEFORE, now, { only: ["ada"] }).slice(0, 2)).toEqual([
    "It grades with another Node major: 24, instead of 20.",
    "That changes how everybody is tested, so --only can't spare the others.",
  ]);
});
