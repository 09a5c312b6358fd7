import { FAILED_TEST, gradeOf, labWith, provenanceWith, testWith, THREW_TEST } from "../../grade.fixture";
import type { GradesFile } from "../../result";
import { UNKNOWN_SALT, type RememberedOptions } from "../memory-file";
import { folderWith } from "../files.fixture";
import { inferSavedOptions } from "./inferred-options";
import { makeSubmissionNameMatcher } from "../outputs";
import { findOutputsByName } from "./older-layout";

const FORMAT = "raftlab/grades/1";
const WHOLE = labWith([testWith({ points: 100, earned: 100 })]);

function memoryOf(file: Omit<GradesFile, "format">): RememberedOptions {
  return inferSavedOptions({ format: FORMAT, ...file }, "", []);
}

test("the salt, deadline and shard are inferred from provenance, but the roster must be given again", () => {
  const late = { dueMs: Date.UTC(2026, 11, 7, 22, 59), percentADay: 10 };
  const provenance = provenanceWith(["ada"], { late, shard: "1/2" });
  expect(memoryOf({ provenance, grades: [gradeOf("ada", [WHOLE])], absent: [] })).toEqual({
    choices: {
      labs: ["2a"],
      seeds: 100,
      shard: { number: 1, of: 2 },
      due: "2026-12-07T22:59:00.000Z",
      latePenalty: 10,
    },
    sources: {},
    salt: "5a17",
    unnamed: ["roster"],
  });
  expect(memoryOf({ provenance: { ...provenance, hunt: "ab" }, grades: [], absent: [] }).unnamed).toEqual(["hunt"]);
});

test("without provenance, test names, --run-all and hidden seeds are inferred from the tests", () => {
  const lost = labWith([{ ...FAILED_TEST, earned: 3 }, THREW_TEST]);
  expect(memoryOf({ grades: [gradeOf("ada", [lost, { ...WHOLE, lab: "2b" }])] })).toMatchObject({
    choices: { labs: ["2a/re-election", "2a/lone-server", "2b"], runAll: true },
    salt: UNKNOWN_SALT,
  });
});

test("the use of hidden seeds can't be inferred if the class passed everything", () => {
  const file: GradesFile = {
    format: FORMAT,
    grades: [gradeOf("ada", [labWith([testWith(), testWith({ seedsPlanned: 4 })])])],
  };
  expect(memoryOf(file).choices.seeds).toBeUndefined();
  expect(memoryOf(file).salt).toBeUndefined();
});

test("output files and their formats are recognized by name, even for a student who has left", () => {
  const ours = {
    "grades.json": "",
    "gradebook.csv": "",
    "students/ada/index.html": "",
    "anonymous/students/student-1/index.html": "",
    "gradescope/ada.json": '{\n  "visibility": "visible",\n      "visibility": "after_published"',
    "gradescope/gone.json": "",
    "junit/junit.xml": "",
  };
  const others = {
    "gradescope/settings.json": "",
    "students/mail/index.html": "",
    "autolab/notes.txt": "",
    "canvas.csv": "",
  };
  const folder = folderWith({ ...ours, ...others, "journal.jsonl": '{"submission":"gone"}\n{"subm' });
  const file: GradesFile = { format: FORMAT, provenance: provenanceWith(["ada"]), grades: [gradeOf("ada")] };
  const paths = [...findOutputsByName(folder, file, makeSubmissionNameMatcher(folder, file)).keys()];
  expect(paths).toEqual(Object.keys(ours));
  expect(inferSavedOptions(file, folder, paths).choices).toMatchObject({
    format: ["gradescope", "junit"],
    hiddenTests: "after_published",
    anonymous: true,
  });
});

test("--run-all is inferred from provenance", () => {
  expect(memoryOf({ provenance: provenanceWith([], { runsAll: true }), grades: [] }).choices.runAll).toBe(true);
});
