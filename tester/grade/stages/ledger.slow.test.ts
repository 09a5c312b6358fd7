import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "../folder/files.fixture";
import { listDownload } from "../intake/download";
import { anyTruth, downloadOf, write, zipOf, type DownloadFiles, type Truth } from "../intake/downloads.fixture";
import type { HandedIn } from "../intake/handed-in";
import { collectSubmission } from "../candidate/submission";
import { mainFileOf } from "../candidate/rivals";

import { Roster } from "../roster/roster";
import { Teams } from "../students/teams";
import { buildLedger, type Ledger } from "./ledger";
import { pickChoices } from "../options";
import { matchSubmission } from "../students/match/owners";

const scratch = join(folderWith(), "class");

function ledgerFor(files: DownloadFiles, roster?: string, all?: string[]): Ledger {
  rmSync(scratch, { recursive: true, force: true });
  write(scratch, { ".keep": "", ...files });
  const typed = pickChoices({ match: all });
  const options = {
    roster: roster === undefined ? undefined : new Roster(roster),
    options: typed,
    typedMatches: all ?? [],
  };
  return buildLedger(listDownload(scratch), options).value;
}

/** Returns the text of the main file that would be graded. */
function outcomeOf({ path, open }: HandedIn): string {
  return open === undefined ? (mainFileOf(collectSubmission(path).files)?.text ?? "0 points") : "open";
}

function checkBooks(truth: Truth): void {
  const { files, roster: table, owed } = downloadOf(truth);
  const { rows, submissions, table: roster } = ledgerFor(files, table);
  const teams = new Teams(roster, submissions);
  const entries = new Set([".keep", ...Object.keys(files).map((path) => path.split("/")[0])]);
  expect(rows.map(({ entry }) => entry)).toEqual([...entries].sort());
  for (const { logins, text, isClear } of owed)
    for (const login of logins) {
      const own = submissions.filter((each) => teams.ownershipOf(each).owners.some((one) => one.login === login));
      const right = text === undefined ? [] : [text];
      expect(isClear ? [right] : [right, ["open"]]).toContainEqual(own.map(outcomeOf));
    }
  const open = rows.filter(({ state }) => state === "open");
  for (const { reason } of open) expect(reason).toContain("To settle this");
  if (owed.every(({ isClear }) => isClear)) expect(open).toEqual([]);
}

test("each student gets the newest attempt or a reason, and a clear download has no open entry", async () => {
  await fc.assert(fc.property(anyTruth, checkBooks), { seed: 1, numRuns: 40 });
});

const OLD = "export class Raft {} // old";
const NEW = "export class Raft {} // new";
const STARTER = readFileSync(join(kitRoot(), "starter/raft.ts"), "utf8");
const FIRST = "leekim_5014_90001_";
const SECOND = "leekim_5014_90002_";
const DATED = "Lab 2_kim_attempt_2026-12-0";

test.each<[string, DownloadFiles]>([
  ["a newer .rar", { [`${FIRST}raft.ts`]: OLD, [`${SECOND}lab.rar`]: "Rar!" }],
  ["newer JavaScript", { [`${FIRST}raft.ts`]: OLD, [`${SECOND}lab.zip`]: zipOf({ "raft.js": NEW }) }],
  ["a newer file of another name", { [`${FIRST}raft.ts`]: OLD, [`${SECOND}final.ts`]: NEW }],
  ["a newer service alone", { [`${FIRST}lab.zip`]: zipOf({ "raft.ts": OLD }), [`${SECOND}server.ts`]: "" }],
  [
    "a helper left behind",
    {
      [`${DATED}1-10-00-00_a.zip`]: zipOf({ "raft.ts": OLD, "log.ts": "" }),
      [`${DATED}2-10-00-00_raft.ts`]: 'import "./log";',
    },
  ],
  ["a report alone", { [`${FIRST}report.pdf`]: "%PDF" }],
  ["a source file named after its student", { "kim.ts": NEW }],
  ["two folders", { "kim/a/raft.ts": OLD, "kim/b/raft.ts": NEW }],
  ["a numbered copy beside the file", { "kim/raft.ts": OLD, "kim/raft (1).ts": NEW }],
  ["another version in a subfolder", { "kim/raft.ts": OLD, "kim/resubmission/raft.ts": NEW }],
  ["an archive beside the file", { "kim/raft.ts": OLD, "kim/lab.zip": zipOf({ "raft.ts": NEW }) }],
  ["work beside an untouched starter", { "kim/starter/raft.ts": STARTER, "kim/src/raft.ts": NEW }],
  [
    "an archive beside an untouched starter",
    { "kim.zip": zipOf({ "starter/raft.ts": STARTER, "mine.zip": zipOf({ "raft.ts": NEW }) }) },
  ],
  ["work beside an empty file", { "kim/raft.ts": "", "kim/src/raft.ts": NEW }],
  ["an archive beside the folder", { "kim/old/raft.ts": OLD, "kim/lab.zip": zipOf({ "raft.ts": NEW }) }],
  ["a file of another name beside the folder", { "kim/2a/raft.ts": OLD, "kim/final.ts": NEW }],
  ["newer code in a text file", { [`${FIRST}lab.zip`]: zipOf({ "raft.ts": OLD }), [`${SECOND}code.txt`]: NEW }],
])("%s is open until the advice is followed", (_what, files) => {
  const [{ open = "" }] = ledgerFor(files).submissions;
  const [, names, folder = names] = /^(.+?): .* a folder (?:(.+) )?that holds/.exec(open)!;
  const kept = Object.entries(files).filter(([path]) => !names.split(", ").includes(path.split("/")[0]));
  const settled = ledgerFor({ ...Object.fromEntries(kept), [`${folder}/raft.ts`]: NEW });
  expect(settled.submissions.map(outcomeOf)).toEqual([NEW]);
});

test.each<[string, DownloadFiles, string[]]>([
  ["a folder and its zip", { "kim/raft.ts": NEW, "kim.zip": zipOf({ "raft.ts": NEW }) }, [NEW]],
  ["a folder and another zip", { "kim/raft.ts": OLD, "kim.zip": zipOf({ "raft.ts": NEW }) }, ["open"]],
  ["a backup", { "kim/old/raft.ts": OLD, "kim/src/raft.ts": NEW }, [NEW]],
  [
    "a leftover archive in a repository",
    { "kim/Makefile": "", "kim/src/raft.ts": NEW, "kim/a.zip": zipOf({ "raft.ts": OLD }) },
    [NEW],
  ],
  ["no source file", { "kim/README.md": "" }, ["0 points"]],
  ["a course's own names", { "ds_2026_7001_ines/raft.ts": OLD, "ds_2026_7002_omar/raft.ts": NEW }, [OLD, NEW]],
  [
    "dates in another language",
    { "1-2 - Kim - 7 Dez 2026 1000/raft.ts": NEW, "1-2 - Kim - 7 Nov 2026 1000/raft.ts": OLD },
    [NEW],
  ],
  [
    "a folder that Gradescope lists but lacks",
    { "submission_metadata.yml": "submission_1:\n  :submitters:\n  - :name: Kim" },
    ["open"],
  ],
])("%s", (_what, files, outcomes) => {
  expect(ledgerFor(files).submissions.map(outcomeOf)).toEqual(outcomes);
});

test.each(["raft.test.ts", "run.log.gz", "README-1"])("a later upload of %s is no attempt", (name) => {
  const { rows } = ledgerFor({ [`${FIRST}lab.zip`]: zipOf({ "raft.ts": NEW }), [`${SECOND}${name}`]: "text" });
  expect(rows.slice(1).map(({ state }) => state)).toEqual(["graded", "not a submission"]);
});

test("a finished Raft is no rival of another protocol's untouched starter", () => {
  const replica = readFileSync(join(kitRoot(), "starter/vr/replica.ts"), "utf8");
  const handout = folderWith({ "starter/raft.ts": NEW, "starter/vr/replica.ts": replica });
  expect(collectSubmission(handout, "vr", { looksForRivals: true })).toMatchObject({
    files: [{ name: "replica.ts" }],
    doubt: undefined,
  });
});

test("the roster shows that names aren't Canvas's", () => {
  const files = { "cs_4510_7001_ines/raft.ts": OLD, "cs_4510_7002_omar/raft.ts": NEW };
  const { submissions, table } = ledgerFor(files, "id,login\n7001,ines\n7002,omar");
  expect(submissions.map((each) => matchSubmission(table!.directory, each.name, each).owners[0].login)).toEqual([
    "ines",
    "omar",
  ]);
});

test("an unclaimed submission withholds the grade of a possible author's team", () => {
  const ledger = ledgerFor({ "omar/raft.ts": OLD, "ines-final/raft.ts": NEW }, "login,team\nines,herons\nomar,herons");
  expect(ledger.rows.slice(1).map(({ state }) => state)).toEqual(["open", "open"]);
  expect([...ledger.waiting.keys()]).toEqual(["ines", "omar"]);
});

test("a second repository withholds its student's grade until it is matched", () => {
  const files = { "raft-labs-ines/raft.ts": OLD, "raft-labs-ines-1/raft.ts": NEW };
  expect(ledgerFor(files, "login\nines").submissions.map(outcomeOf)).toEqual(["open", "open"]);
  const settled = ledgerFor(files, "login\nines", ["raft-labs-ines-1=ines", "raft-labs-ines="]);
  expect(settled.submissions.map(outcomeOf)).toEqual([OLD, NEW]);
});

test("the advice for several uploads says to replace them all", () => {
  const { submissions } = ledgerFor({ [`${FIRST}raft.ts`]: OLD, [`${SECOND}raft_final.ts`]: NEW });
  expect(submissions[0].open).toContain("replace these files with a folder");
});

test("an open submission records what is in doubt, which its student may see", () => {
  const code = "export class Raft {}";
  const files = {
    "ada.zip": "not a zip",
    "bob/raft.ts": code,
    "bob/raft (1).ts": `${code} // newer`,
    "cyd/raft.ts": code,
    "cyd.zip": zipOf({ "raft.ts": `${code} // other` }),
    "smith/raft.ts": code,
    "dov/raft.ts": code,
  };
  const roster = "login,name\nada,Ada Ash\nbob,Bob Ray\ncyd,Cyd Fenn\ndov,Dov Tal\nes1,Eve Smith\nfs2,Fay Smith\n";
  const kinds = ledgerFor(files, roster).submissions.map(({ name, openKind }) => `${name}: ${openKind}`);
  expect(kinds).toEqual(["ada: unreadable", "bob: files", "cyd: attempts", "dov: undefined", "smith: author"]);
});

describe("a user's number outlasts her name", () => {
  const WORKSHEET = "Identifier,Full name,Email address\nParticipant 40213,Noor Haddad,noor";
  const outcomesOf = ({ submissions, table }: Ledger): string[] =>
    submissions.map(
      (each) => `${matchSubmission(table!.directory, each.name, each).owners.at(0)?.login}: ${outcomeOf(each)}`,
    );

  test.each([
    ["name,id,login\nNoor Haddad,31,noor", "haddadnoor_31_9001_raft.ts", "khannura_31_9555_raft.ts", NEW],
    [
      "name,login\nNoor Haddad,noor",
      "31-9 - Noor Haddad - Dec 6, 2026 912 PM/raft.ts",
      "31-9 - Nura Khan - Dec 7, 2026 912 PM/raft.ts",
      NEW,
    ],
    [
      WORKSHEET,
      "Noor Haddad_40213_assignsubmission_file/raft.ts",
      "Nura Khan_40213_assignsubmission_file/raft.ts",
      "open",
    ],
  ])("with the roster %j, and %s before %s", (roster, older, newer, outcome) => {
    expect(outcomesOf(ledgerFor({ [older]: OLD, [newer]: NEW }, roster))).toEqual([`noor: ${outcome}`]);
  });

  test("she waits if Moodle has her number with another name", () => {
    expect(ledgerFor({ "Nura Khan_40213_assignsubmission_file/raft.ts": NEW }, WORKSHEET).waiting.size).toBe(1);
  });
});

describe("a name that isn't in Unicode", () => {
  const FILES = { "ada/raft.ts": OLD, "Łukasz Żółć/raft.ts": NEW };
  /** Łukasz's name in Windows-1250, as Windows-1252 reads it. */
  const MISREAD = "name,login\nAda Quill,ada\n£ukasz ¯ó³æ,u1\nBob Roe,bob\n";

  function withheldIn(files: Record<string, string>, roster: Roster, hasLegacyNames = false): [string[], string[]] {
    const download = { ...listDownload(folderWith(files)), unpacked: { skipped: [], notes: [], hasLegacyNames } };
    const { submissions, waiting, table } = buildLedger(download, { roster, options: {} }).value;
    const open = submissions.filter((each) => each.open !== undefined);
    for (const each of open) expect(each.open).toContain("UTF-8");
    return [
      open.map(({ name }) => name),
      table!.students
        .filter(({ key }) => waiting.has(key))
        .map(({ login }) => login)
        .sort(),
    ];
  }

  test("in the roster withholds its student's grade, and that of a submission that matches nobody", () => {
    expect(withheldIn(FILES, new Roster(MISREAD, { isLegacy: true }))).toEqual([["Łukasz Żółć"], ["u1"]]);
    expect(withheldIn(FILES, new Roster(MISREAD))).toEqual([[], []]);
  });

  test("in the roster withholds nothing if every submission has its student", () => {
    expect(withheldIn({ "ada/raft.ts": OLD }, new Roster(MISREAD, { isLegacy: true }))).toEqual([[], []]);
  });

  test("in the download withholds its grade, and those of all students without a submission", () => {
    const roster = new Roster("name,login\nAda Quill,ada\n张三,u1\nBob Roe,bob\n");
    const files = { "ada/raft.ts": OLD, "╒┼╚²/raft.ts": NEW, "stranger/raft.ts": NEW };
    expect(withheldIn(files, roster, true)).toEqual([["╒┼╚²"], ["bob", "u1"]]);
  });
});
