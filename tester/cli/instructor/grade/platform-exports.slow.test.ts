/** Tests that one command turns a platform's export into a filled-in gradebook. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { zipSync } from "fflate";
import { raftlab } from "../../command.fixture";
import { sampleOf } from "../../../dev/sample.fixture";
import { badSubmission } from "../../../run/bad-submissions.fixture";

/** A submission that passes the test used here. */
const RAFT = join(badSubmission("todo-in-2b"), "raft.ts");

const scratch = mkdtempSync(join(tmpdir(), "exports-"));
afterAll(() => rmSync(scratch, { recursive: true }));

const raft = readFileSync(RAFT);
const zipped = Buffer.from(zipSync({ handin: { "raft.ts": raft } }));

interface Export {
  /** The files in the platform's download. */
  files: Record<string, Buffer>;
  /** The platform's gradebook, with `_` in place of each grade. */
  book: string;
  /** Extra arguments for the command. */
  more?: string[];
}

const EXPORTS: Record<string, Export> = {
  Canvas: {
    files: {
      "lovelaceada_LATE_5012_90001_handin-2.zip": zipped,
      "hopper-murraygrace_5013_90002_raft-7d1f02aa-3c55-4e0b-9a41-5be2c8d90f13.ts": Buffer.from(
        `${raft.toString()}import "./step-3";\n`,
      ),
      "hopper-murraygrace_5013_90004_step-3.ts": Buffer.from("export {};\n"),
      "team_4_5014_90003_raft.js": Buffer.from(""),
    },
    book: `Student,ID,SIS Login ID,Section,Raft (17)
    Points Possible,,,,3
"Lovelace, Ada",5012,al1,A,_3
"Hopper-Murray, Grace",5013,gh2,A,_3
"Turing, Alan",5014,at3,B,_0
`,
  },
  Moodle: {
    files: {
      "Kites_40214_assignsubmission_file/handin.zip": zipped,
      "Kites_40214_assignsubmission_onlinetext/onlinetext.html": Buffer.from(""),
      "صقور_40213_assignsubmission_file/raft.js": raft,
    },
    book: `Identifier,"Full name","Email address",Status,Group,Grade,"Maximum Grade","Last modified (submission)"
"Participant 40213","Ada Lovelace",ada@example.org,Submitted,Kites,_3,3.00,"Monday, 7 December 2026, 9:12 PM"
"Participant 40214","علي حسن",ali@example.org,Submitted,صقور,_0,3.00,"Monday, 7 December 2026, 9:14 PM"
"Participant 40215","Kim Lee",kim@example.org,Submitted,Kites,_3,3.00,"Monday, 7 December 2026, 9:12 PM"
`,
  },
  "GitHub Classroom": {
    files: {
      "raft-labs-ada-l/starter/raft.ts": raft,
      "raft-labs-ada-l/tester/cli.ts": raft,
      "raft-labs-gh/raft.ts": raft,
    },
    book: `assignment_name,github_username,roster_identifier,student_repository_name,points_awarded,points_available
raft-labs,ada-l,ada@example.org,raft-labs-ada-l,_3,3
raft-labs,gh,,raft-labs-gh,_3,3
`,
  },
  // Gradescope has no gradebook to fill in, so this case uses a Canvas gradebook, which also serves as the roster.
  Gradescope: {
    files: {
      "submission_901/raft.ts": raft,
      "submission_902/handin.zip": zipped,
      "submission_metadata.yml": Buffer.from(`---
submission_901:
  :submitters:
  - :name: Ada Lovelace
    :sid: u12
  :created_at: 2026-12-09 10:12:05.123456000 -05:00
...
submission_902:
  :submitters:
  - :name: Grace Hopper
    :sid: u13
  - :name: علي حسن
    :sid: u14
  :created_at: 2026-12-07 10:12:05.123456000 -05:00
`),
    },
    book: `Student,ID,SIS User ID,SIS Login ID,Section,Raft (17)
    Points Possible,,,,,3
"Lovelace, Ada",5012,u12,al1,A,_1.5
"Hopper, Grace",5013,u13,gh2,A,_3
"حسن, علي",5014,u14,ah3,B,_3
`,
    more: ["--due", "2026-12-07T23:59-05:00", "--late-penalty", "25", "--anonymous", "--roster"],
  },
};

test.each(sampleOf(Object.entries(EXPORTS), 4))("%s", async (platform, { files, book, more = [] }) => {
  const [folder, csv, out] = ["class", "book.csv", "grades"].map((name) => join(scratch, platform, name));
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  writeFileSync(csv, book.replace(/_[\d.]+/g, ""));
  const few = ["--labs", "2a/lone-server", "--seeds", "1", "--timelines", "none", "--sandbox", "none"];
  const { code, stdout } = await raftlab([
    "grade",
    folder,
    "--out",
    out,
    "--gradebook",
    csv,
    ...few,
    ...more,
    ...(more.length === 0 ? [] : [csv]),
  ]);
  expect({ code, stdout }).toEqual({
    code: 0,
    stdout: expect.not.stringMatching(/matches no student|no (confirmed )?submission/),
  });
  expect(readFileSync(join(out, "gradebook.csv"), "utf8")).toBe(book.replaceAll(/_(?=\d)/g, ""));
});
