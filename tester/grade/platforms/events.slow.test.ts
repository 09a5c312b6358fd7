/**
 * The same event has the same result on every platform. Each submission earns half of 3 points, unless it says
 * otherwise.
 */
import { parse } from "csv-parse/sync";
import { unzipSync } from "fflate";
import { readFileSync } from "node:fs";
import { ADJUSTMENTS, courseWith, LATE, RAFT } from "../students/course.fixture";
import { PLATFORMS } from "./platforms";

type Files = Record<string, string>;

/** The deadline is on the 7th. */
type Day = 5 | 6 | 9;

interface Player {
  /** Returns the name of an attempt's entry, and what it adds to the class folder. */
  attempt(who: string, day: Day, files: Files): [name: string, Files];
  /** Returns the tables, given the day of Ann's last attempt. */
  tables(day: Day): Files;
  /** Whether its files give a time that has a zone. */
  hasTimes: boolean;
  /** Whether its download can have several attempts of a student. */
  hasAttempts: boolean;
}

function named(files: Files, nameOf: (file: string, i: number) => string): Files {
  return Object.fromEntries(Object.entries(files).map(([file, text], i) => [`class/${nameOf(file, i)}`, text]));
}

function inFolder(folder: string, files: Files): [string, Files] {
  return [folder, named(files, (file) => `${folder}/${file}`)];
}

const NUMBERS: Record<string, number> = { Ann: 11, Bob: 12, Zed: 19 };
const loginOf = (who: string): string => `u${NUMBERS[who]}`;
const PLAIN_BOOK = { "book.csv": "name,login,grade\nAnn Smith,u11,\nBob Jones,u12,\n" };
const NAMES: Record<string, string> = { Ann: "Ann Smith", Bob: "Bob Jones", Zed: "Zed Young" };

const PLAYERS: Record<string, Player> = {
  Brightspace: {
    attempt: (who, day, files) => inFolder(`${NUMBERS[who]}-412 - ${NAMES[who]} - Dec ${day}, 2026 1000 AM`, files),
    tables: () => ({
      "book.csv":
        "Username,Last Name,First Name,Lab 2A Points Grade <Numeric MaxPoints:3>,End-of-Line Indicator\n#u11,Smith,Ann,,#\n#u12,Jones,Bob,,#\n",
    }),
    hasTimes: false,
    hasAttempts: true,
  },
  Blackboard: {
    attempt(who, day, files) {
      const start = `Lab 2A_${loginOf(who)}_attempt_2026-12-0${day}-10-00-00`;
      return [start, named(files, (file) => `${start}_${file}`)];
    },
    tables: () => ({
      "book.csv":
        "Last Name\tFirst Name\tUsername\tLab 2A [Total Pts: 3 Score] |66\nSmith\tAnn\tu11\t\nJones\tBob\tu12\t\n",
    }),
    hasTimes: false,
    hasAttempts: true,
  },
  Moodle: {
    attempt: (who, _day, files) => inFolder(`${NAMES[who]}_${NUMBERS[who]}_assignsubmission_file`, files),
    tables: (day) => ({
      "book.csv": `Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (submission)
Participant 11,Ann Smith,u11,Submitted for grading,,3,2026-12-0${day} 10:00\nParticipant 12,Bob Jones,u12,,,3,-\n`,
    }),
    hasTimes: true,
    hasAttempts: false,
  },
  Canvas: {
    attempt(who, day, files) {
      const start = `${who.toLowerCase()}_${day > 7 ? "LATE_" : ""}${NUMBERS[who]}_900${day}`;
      return [`${start}0_raft.ts`, named(files, (file, i) => `${start}${i}_${file}`)];
    },
    tables: () => ({
      "book.csv":
        "Student,ID,SIS Login ID,Section,Lab 2A (41)\nPoints Possible,,,,3\nAnn Smith,11,u11,A,\nBob Jones,12,u12,A,\n",
    }),
    hasTimes: false,
    hasAttempts: true,
  },
  Gradescope: {
    attempt(who, day, files) {
      const [folder, own] = inFolder(`submission_${NUMBERS[who]}${day}`, files);
      const author = `  - :name: ${NAMES[who]}\n    :sid: "7${NUMBERS[who]}"\n    :email: ${loginOf(who)}`;
      const metadata = `${folder}:\n  :submitters:\n${author}\n  :created_at: 2026-12-0${day} 10:00:00 Z\n`;
      return [folder, { ...own, [`class/submission_metadata-${who}${day}.yml`]: metadata }];
    },
    tables: () => PLAIN_BOOK,
    hasTimes: true,
    hasAttempts: true,
  },
  "Classroom 50": {
    attempt: (who, day, files) =>
      inFolder(`ds-raft-${loginOf(who)}`, {
        ...files,
        ".git/HEAD": "ref: refs/heads/main\n",
        ".git/packed-refs": `${String(day).repeat(40)} refs/heads/main\n`,
      }),
    tables: (day) => ({
      ...PLAIN_BOOK,
      "roster.csv": `username,datetime,submission_tag\nu11,2026-12-0${day}T10:00:00Z,submit/2026-12-0${day}T10-00-05Z-${String(day).repeat(7)}\nu12,,\n`,
    }),
    hasTimes: true,
    hasAttempts: false,
  },
};

const WORK = { "raft.ts": RAFT };

/** Returns the points that an import gives a student, or undefined if it has no row for her. */
function cellOf(csv: string, login: string): string | undefined {
  const [header, ...rows] = parse(csv);
  const column = header.findIndex((name) => /^(Lab 2A|grade)/i.test(name));
  return rows.find((row) => row.includes(login) || row.includes(`#${login}`))?.[column];
}

test("each platform whose files an instructor downloads is played here", () => {
  const played = PLATFORMS.filter(({ names, table }) => names ?? table).map(({ name }) => name);
  expect(Object.keys(PLAYERS)).toEqual(played);
});

describe.each(Object.entries(PLAYERS))("on %s", (name, player) => {
  const filesOf = (who: string, day: Day, files: Files = WORK): Files => player.attempt(who, day, files)[1];

  test("punctual work keeps its points", async () => {
    const { grade, imported } = courseWith({ ...filesOf("Ann", 6), ...player.tables(6) });
    expect([(await grade(LATE)).exitCode, cellOf(imported(), "u11")]).toEqual([0, "1.5"]);
  });

  test("late work pays, or else waits for a roster with its time, which leaves the others in the import", async () => {
    const { at, grade, imported, write } = courseWith({
      ...filesOf("Ann", 9),
      ...filesOf("Bob", 6),
      ...player.tables(9),
    });
    const { exitCode } = await grade(LATE);
    expect([exitCode, cellOf(imported(), "u11")]).toEqual(player.hasTimes ? [0, "1.2"] : [2, undefined]);
    write({ "late.csv": "login,submitted\nu11,2026-12-10 10:00\n" });
    await grade({ ...LATE, roster: at("late.csv") });
    expect(["u11", "u12"].map((login) => cellOf(imported(), login))).toEqual(["1.05", "1.5"]);
  });

  test("an upload of only the changed file never earns 0 for lack of the others", async () => {
    const main = `import "./log";\n${RAFT}`;
    const first = filesOf("Ann", 5, { "raft.ts": main, "log.ts": "export {};" });
    const { grade, imported } = courseWith({
      ...first,
      ...filesOf("Ann", 6, { "raft.ts": `${main} // earns 0.2` }),
      ...player.tables(6),
    });
    await grade();
    // Where attempts have no bounds, the new file takes the old one's place.
    const isMerged = !player.hasAttempts || name === "Canvas";
    expect(cellOf(imported(), "u11")).toBe(isMerged ? "0.6" : undefined);
  });

  test.each([-1, 1])("an adjustment of %i gives no grade while a submission has no student", async (points) => {
    const adjustments = { "out/adjustments.csv": `${ADJUSTMENTS}u11,${points},Style\nu12,${points},Style\n` };
    const { grade, imported } = courseWith({
      ...filesOf("Ann", 6),
      ...filesOf("Zed", 6),
      ...player.tables(6),
      ...adjustments,
    });
    await grade();
    expect(["u11", "u12"].map((login) => cellOf(imported(), login))).toEqual([String(1.5 + points), undefined]);
  });
});

describe.each(Object.entries(PLAYERS).filter(([, { hasAttempts }]) => hasAttempts))("on %s", (_name, player) => {
  test("the newest attempt counts, or the one before if the instructor discards it", async () => {
    const [retry, files] = player.attempt("Ann", 9, { "raft.ts": `${RAFT} // earns 0.2` });
    const { grade, imported } = courseWith({
      ...player.attempt("Ann", 6, { "raft.ts": `${RAFT} // earns 1` })[1],
      ...files,
      ...player.tables(9),
    });
    const cells = [];
    for (const options of [{}, { ...LATE, match: [`${retry}=`] }, {}]) {
      await grade({ seeds: 5, ...options });
      cells.push(cellOf(imported(), "u11"));
    }
    expect(cells).toEqual(["0.6", "3", "3"]);
  });
});

test("a push after the one that the roster dates withholds the grade", async () => {
  const player = PLAYERS["Classroom 50"];
  const { grade, imported, said } = courseWith({ ...player.attempt("Ann", 9, WORK)[1], ...player.tables(6) });
  expect([(await grade(LATE)).exitCode, cellOf(imported(), "u11")]).toEqual([2, undefined]);
  expect(said()).toContain("git checkout 6666666");
});

describe("on Brightspace", () => {
  const { tables } = PLAYERS.Brightspace;
  const folderOf = (author: string): string => `11-412 - ${author} - Dec 6, 2026 1000 AM`;

  test.each(["Ann Smith", "Smith Ann u11", "u11 Ann Smith", "Ann Smith (u11)", "Ann Smith 101007731"])(
    "%s gets her grade and her page",
    async (author) => {
      const { at, grade, imported } = courseWith({ ...inFolder(folderOf(author), WORK)[1], ...tables(6) });
      await grade();
      const paths = Object.keys(unzipSync(readFileSync(at("out/brightspace-feedback.zip"))));
      expect([cellOf(imported(), "u11"), paths]).toEqual(["1.5", [`${folderOf(author)}/feedback.html`]]);
    },
  );

  test("an export without names gets that advice", async () => {
    const { grade, said } = courseWith({
      ...inFolder(folderOf("Ann Smith"), WORK)[1],
      "book.csv": "Username,Grade\n#u11,\n",
    });
    await grade();
    expect(said()).toContain("again with first and last names");
  });
});
