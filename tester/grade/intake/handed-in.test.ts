import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { listDownload } from "./download";
import { buildInventory, isUnlisted, type Inventory } from "./handed-in";
import { collectSubmission } from "../candidate/submission";

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "handed-in-"))));
afterEach(() => rmSync(folder, { recursive: true }));

function put(...names: string[]): void {
  for (const name of names) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), `// ${name}`);
  }
}
const takeInventory = (): Inventory => buildInventory(listDownload(folder));
const entriesThatAre = (wanted: string): string[] =>
  takeInventory()
    .rows.filter(({ state }) => state === wanted)
    .map(({ entry }) => entry);
/** Returns each submission's name, with the paths or file names that are used. */
const listCounted = (): [string, string][] =>
  takeInventory().submissions.map(({ name, path }) => [
    name,
    typeof path === "string" ? path.slice(folder.length + 1) : [...path.keys()].join(" "),
  ]);

test("every entry except system files and documents is a submission", () => {
  put("ada/raft.ts", "ada.tar.gz", "bob.tgz", "notes.txt", ".DS_Store", "Thumbs.db");
  expect(listCounted()).toEqual([
    ["ada", "ada"],
    ["bob", "bob.tgz"],
  ]);
  expect(entriesThatAre("not a submission")).toEqual([".DS_Store", "Thumbs.db", "notes.txt"]);
});

test("Canvas: uses the newest zip or individually submitted files, and marks late submissions", () => {
  put("lovelaceada_12_901_handin.zip", "lovelaceada_LATE_12_907_handin-2.zip");
  put("hoppergrace_13_902_raft-1.ts", "hoppergrace_13_903_server.ts", "hoppergrace_13_904_report.pdf");
  put("o'neil-kimjo_14_905_raft.js");
  expect(listCounted()).toEqual([
    ["hoppergrace_13", "raft.ts server.ts report.pdf"],
    ["lovelaceada_12", "lovelaceada_LATE_12_907_handin-2.zip"],
    ["o'neil-kimjo_14", "raft.js"],
  ]);
  const [grace, ada, jo] = takeInventory().submissions;
  expect([grace.isLate, ada.isLate]).toEqual([false, true]);
  expect(collectSubmission(grace.path).files.map(({ name }) => name)).toEqual(["raft.ts", "server.ts"]);
  expect(collectSubmission(jo.path).problem).toContain("raft.js is plain JavaScript");
});

test("Moodle: accepts one folder per student, or files prefixed with that folder's name", () => {
  put("Ada Lovelace_40213_assignsubmission_file_/handin.zip", "محمد علي_40214_assignsubmission_file_/raft.ts");
  put("Grace Hopper_40215_assignsubmission_file_raft.ts");
  expect(listCounted()).toEqual([
    ["Ada Lovelace_40213", "Ada Lovelace_40213_assignsubmission_file_"],
    ["Grace Hopper_40215", "raft.ts"],
    ["محمد علي_40214", "محمد علي_40214_assignsubmission_file_"],
  ]);
});

test("Gradescope: reads one folder per submission, with its owner and time from the metadata", () => {
  put("submission_901/raft.ts", "submission_902/handin.zip", "submission_903/raft.ts", "submission_904/raft.ts");
  writeFileSync(
    join(folder, "submission_metadata.yml"),
    `---
submission_901:
  :submitters:
  - :name: Ada Lovelace
    :sid: '0201'
    :email: ada@example.org
  :created_at: 2026-12-07 21:12:05.123456000 -05:00
  :results:
    tests:
    - name: "one"
      output: |
        :created_at: never
  :status: processed
submission_902:
  :submitters:
  - :name: علي حسن
    :sid:
    :email: ali@example.org
  :created_at: 2026-12-07 21:14:05.000000000 Z
submission_903:
  :submitters:
  - :name: Grace Hopper
    :sid: 203
  - :name: Alan Turing
    :sid: 204
  :history: []
`,
  );
  expect(listCounted()).toEqual([
    ["Ada Lovelace_0201", "submission_901"],
    ["Grace Hopper_203 + Alan Turing_204", "submission_903"],
    ["submission_904", "submission_904"],
    ["علي حسن_902", "submission_902"],
  ]);
  const [ada, grace] = takeInventory().submissions;
  expect(ada.submittedAtMs).toBe(Date.UTC(2026, 11, 8, 2, 12, 5));
  expect(grace.submittedAtMs).toBeUndefined();
});

const UUID = "7d1f02aa-3c55-4e0b-9a41-5be2c8d90f13";

test.each([
  [[`leekim_14_905_raft-${UUID}.ts`], [["leekim_14", "raft.ts"]]],
  [["leekim_14_905_raft.ts", "leekim_14_906_raft-12.ts"], [["leekim_14", "raft.ts"]]],
  [["group_12_5014_90005_raft.ts"], [["group_12_5014", "raft.ts"]]],
  [["group_12_LATE_5014_90005_raft.ts"], [["group_12_5014", "raft.ts"]]],
  [["leekim_5014_90005_2026_12_raft.zip"], [["leekim_5014", "leekim_5014_90005_2026_12_raft.zip"]]],
  [
    ["cs_4510_5014_90005_raft.ts", "leekim_15_90001_raft.ts", "wu_16_90002_20261207_a.ts"],
    [
      ["cs_4510_5014", "raft.ts"],
      ["leekim_15", "raft.ts"],
      ["wu_16", "20261207_a.ts"],
    ],
  ],
  [
    ["anon_Qx7pL_905_raft-1.ts", "LATE_anon_Qx7pL_906_server.ts", "anon_40213_907_raft.ts"],
    [
      ["anon_40213", "raft.ts"],
      ["anon_Qx7pL", "raft.ts server.ts"],
    ],
  ],
])("Canvas: %j", (names, submissions) => {
  put(...names);
  expect(listCounted()).toEqual(submissions);
});

test("Canvas: imports distinguish a version suffix from part of a file's name", () => {
  put(...["2_step-3.ts", "3_log-1.ts", `4_part-2-${UUID}.ts`, "5_spare-4.ts"].map((name) => `leekim_14_900${name}`));
  const imports = `import "./step-3"; import { a } from './log.js'; export * from "./part-2.ts";`;
  writeFileSync(join(folder, "leekim_14_9001_raft-2.ts"), imports);
  expect(listCounted()).toEqual([["leekim_14", "raft.ts step-3.ts log.ts part-2.ts spare-4.ts"]]);
});

test("online text isn't a submission, and Moodle's default team has no id", () => {
  const texts = [
    "Kites_8_assignsubmission_onlinetext",
    "Swifts_9_assignsubmission_onlinetext_",
    "leekim_LATE_14_text.html",
  ];
  put(`${texts[0]}/onlinetext.html`, `${texts[1]}/onlinetext.html`, texts[2]);
  put("Kites_8_assignsubmission_file/raft.ts", "Default group_assignsubmission_file/raft.ts");
  expect(listCounted().map(([name]) => name)).toEqual(["Default group", "Kites_8"]);
  expect(entriesThatAre("not a submission")).toEqual(texts);
});

const LIST = `---
submission_901:
  :submitters:
  - :name: Ada Lovelace
    :sid: 0201
  :created_at: 2026-12-07 21:12:05.123456000 -05:00
  :results:
    output: |+
      done

...
submission_902:
  :results:
    output: 'one

'
  :submitters:
  - :name: Kim Lee
  :created_at: !ruby/object:ActiveSupport::TimeWithZone
    utc: 2026-12-08 10:00:00.000000000 Z
`;

function readWithMetadata(list: string | Buffer): unknown {
  put("submission_901/raft.ts", "submission_902/raft.ts");
  writeFileSync(join(folder, "submission_metadata.yml"), list);
  return takeInventory().submissions.map(({ name, submittedAtMs }) => [name, submittedAtMs]);
}

test.each([
  ["as it is", LIST],
  ["with a new document", LIST.replace("...", "...\n---")],
  ["in UTF-16 with CR LF", Buffer.from(`\uFEFF${LIST.replaceAll("\n", "\r\n")}`, "utf16le")],
  ["indented further", LIST.replace(/^ +/gm, "$&  ")],
])("Gradescope: an end-of-document marker doesn't cut the metadata short, %s", (_how, list) => {
  expect(readWithMetadata(list)).toEqual([
    ["Ada Lovelace_0201", Date.UTC(2026, 11, 8, 2, 12, 5)],
    ["Kim Lee_902", Date.UTC(2026, 11, 8, 10)],
  ]);
});

test.each([
  [
    LIST.replace("- :name: Kim Lee", "- :name: Kim: Lee"),
    /submission_metadata\.yml, line 18: .+ Export the submissions/,
  ],
  [LIST.replace("2026-12-07 21", "2026-12-37 21"), /submission_metadata\.yml, submission_901: ".+" is not a time/],
  [LIST.replace(":submitters:", ":people:"), /submission_901: Its submitters can't be read/],
  ["", /It lists no submissions/],
])("Gradescope: unreadable metadata stops the command (%#)", (list, sentence) => {
  expect(() => readWithMetadata(list)).toThrow(sentence);
});

test("Gradescope: a folder missing from the metadata is reported", () => {
  put("submission_903/raft.ts");
  readWithMetadata(LIST);
  expect(
    takeInventory()
      .submissions.filter(isUnlisted)
      .map(({ name }) => name),
  ).toEqual(["submission_903"]);
});
