/** Whose a submission is, if names, logins or ids repeat, disagree or change hands. */
import { filesIn } from "../folder/files.fixture";
import { ADJUSTMENTS, ANN, BOOK, BOTH, courseWith, gradescopeExport, LATE, RAFT } from "./course.fixture";
import { BETTER, expectCase, WORSE, type ClassCase } from "./stories.fixture";

const classOf = (...rows: string[]) => ({
  "book.csv": ["name,id,login,Grade", ...rows.map((row) => `${row},`)].join("\n"),
});
const CLASSROOM = "github_username,student_repository_name,points_awarded,points_available\n";
const brightspace = (user: number, day: number) => `${user}-9001 - Ann A - Dec ${day}, 2026 912 PM`;
const submittedBy = (name: string, email: string) => ({
  ...gradescopeExport([name, "", email]),
  ...classOf("John Smith,,jsmith", "Wei Li,,wli1"),
  "class/submission_901/raft.ts": RAFT,
});

describe("a submission", () => {
  const unequal = { "class/ann/raft.ts": WORSE, "class/bob/raft.ts": BETTER };
  const namesakes = {
    "book.csv": BOOK.replace("Bob B", "Ann A").replace(",ID,", ",SIS User ID,"),
    "roster.csv": "name,id,login\nAnn A,2,ann\nAnn A,1,bob",
  };

  test.each<ClassCase>([
    [
      "with a classmate's number waits for a match",
      [{ "class/ann_2/raft.ts": RAFT }],
      [
        "exit 2: no cells",
        "Ann A (ann)  none  a submission that may be this student's is open",
        "ann_2  none  the submission is open",
        "Bob B (bob)  none  a submission that may be this student's is open",
      ],
    ],
    [
      "with a namesake's address waits for a match",
      [submittedBy("Wei Li", "wli2@example.edu")],
      [
        "exit 2: no cells",
        "John Smith (jsmith)  none  no submission",
        "Wei Li (wli1)  none  a submission that may be this student's is open",
        "Wei Li_901  none  the submission is open; 2 days late",
      ],
    ],
    [
      "with a nickname and her own address is hers",
      [submittedBy("Jack Smith", "jsmith@example.edu")],
      [
        "exit 0: jsmith 1.2",
        'John Smith (jsmith)  1.2  2 days late; note: gets "Jack Smith_901" by a guess, because the login is the start of the email address',
        "Wei Li (wli1)  none  no submission",
      ],
    ],
    [
      "is hers although the export names a later repository",
      [{ "class/raft-ann/raft.ts": RAFT, "book.csv": `${CLASSROOM}ann,raft-ann-1,0,3` }],
      [
        "exit 0: ann 1.5",
        `ann  1.5  note: gets "raft-ann" by a guess, because a login, an id or a team follows the assignment's name; note: gradebook: the import replaces the platform's 0`,
      ],
    ],
    [
      "is hers although a folder in it has a classmate's name",
      [{ "class/ann/bob/raft.ts": RAFT }],
      ["exit 0: ann 1.5", "Bob B (bob)  none  no submission"],
    ],
    [
      "waits for a match if namesakes' ids are swapped",
      [{ ...ANN, ...namesakes }],
      [
        "exit 2: no cells",
        "ann  none  the submission is open",
        "Ann A (ann)  none  a submission that may be this student's is open",
        "Ann A (bob)  none  a submission that may be this student's is open",
      ],
    ],
    [
      "goes to a new student who has its login now",
      [{ ...ANN, ...classOf("Ann Lee,2,ann") }, classOf("Pia Lind,3,ann")],
      [
        "exit 0: ann 1.5",
        "Ann Lee (ann)  1.5 → none  no longer in the class",
        'Pia Lind (ann)  none → 1.5  submission: "ann"',
      ],
    ],
    [
      "doesn't pass to a new student who has only its author's id",
      [{ ...ANN, ...classOf("Ann Lee,2,ann") }, classOf("Pia Lind,2,pia")],
      ["exit 0: no cells", "Pia Lind (pia)  none  no submission"],
    ],
    [
      "moves once swapped logins are corrected",
      [{ ...unequal, ...classOf("Ann A,1,bob", "Bob B,2,ann") }, classOf("Ann A,1,ann", "Bob B,2,bob")],
      [
        "exit 0: ann 0.6, bob 2.4",
        'Ann A (ann)  2.4 → 0.6  new files in "ann"',
        'Bob B (bob)  0.6 → 2.4  new files in "bob"',
      ],
    ],
    [
      "goes to the former holder of a login that nobody has",
      [
        { ...ANN, ...classOf("Ann A,1,ann", "Ivo Petrov,2,noor") },
        { "class/noor/raft.ts": RAFT, ...classOf("Ann A,1,ann", "Ivo Petrov,2,ivo", "Noor Haddad,3,nh") },
      ],
      [
        "exit 0: ann 1.5, ivo 1.5",
        'Ivo Petrov (ivo)  none → 1.5  submission: "noor"',
        "Noor Haddad (nh)  none  no submission",
      ],
    ],
    [
      "that is renamed after its student has left goes to a classmate",
      [
        { ...ANN, ...classOf("Ann A,1,ann") },
        { gone: "class", "class/bob/raft.ts": RAFT, ...classOf("Bob B,2,bob") },
      ],
      [
        "exit 0: bob 1.5",
        "Ann A (ann)  1.5 → none  no longer in the class",
        'Bob B (bob)  none → 1.5  submission: "bob"',
      ],
    ],
    [
      "from another account with her name replaces hers",
      [
        { [`class/${brightspace(777, 5)}/raft.ts`]: BETTER },
        { gone: "class", [`class/${brightspace(888, 6)}/raft.ts`]: WORSE },
      ],
      [
        "exit 0: ann 0.6",
        'Ann A (ann)  2.4 → 0.6  new files in "888-9001 - Ann A - Dec 6, 2026 912 PM"; note: gets "888-9001 - Ann A - Dec 6, 2026 912 PM" by a guess, because the name is the same',
      ],
    ],
  ])("%s", expectCase);

  test.each(["kim1", "kim1@example.edu"])(
    "a submission with the id of a namesake of %s goes to neither",
    async (login) => {
      const { grade } = courseWith({
        ...gradescopeExport(["Kim Lee", "202", "kim1@example.edu"]),
        "book.csv": `Student,ID,SIS User ID,SIS Login ID,Raft (41)\nKim Lee,1,201,${login},\nKim Lee,2,202,kim2,\n`,
      });
      const { graded } = await grade();
      expect(graded!.grades[0].students).toBeUndefined();
      expect(graded!.ledger!.find(({ state }) => state === "open")!.reason).toMatch(/may belong to .*kim1.* or .*kim2/);
    },
  );

  test.each([
    ["Ann Kay", "ann@example.org", 2],
    ["Ann Ames", "ann@example.org", 0],
  ])("the author %s, %s, with an unknown id gives the exit code %i", async (name, email, exitCode) => {
    const { grade } = courseWith({
      "class/submission_901/raft.ts": RAFT,
      "class/submission_metadata.yml": `submission_901:\n  :submitters:\n  - :name: ${name}\n    :sid: '9'\n    :email: ${email}\n`,
      "book.csv": BOOK.replace("Ann A", "Ann Ames"),
    });
    expect(await grade()).toMatchObject({ exitCode });
  });

  test("a submission of one of two namesakes stays open if one leaves", async () => {
    const book = "name,login,Grade\nWei Li,wl1,";
    const { grade, write } = courseWith({ "class/Wei Li/raft.ts": RAFT, "book.csv": `${book}\nWei Li,wl2,` });
    await grade();
    write({ "book.csv": book });
    expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([2, 2]);
    expect((await grade({ match: ["Wei Li=wl1"] })).exitCode).toBe(0);
  });

  test.each(["", "raft-"])("%s11 is open if it may be a team or an id, until other names tell", async (start) => {
    const roster = "id,login,team\n11,ann,12\n12,bob,11\n13,cy,";
    const { grade, write, imported } = courseWith({ [`class/${start}11/raft.ts`]: RAFT, "roster.csv": roster });
    expect((await grade()).exitCode).toBe(2);
    expect(imported()).not.toContain("1.5");
    write({ [`class/${start}13/raft.ts`]: RAFT });
    await grade();
    expect(imported()).toContain("ann,1.5");
  });

  test.each(["11", "raft-11"])("%s stays with its published owner, until the teams change", async (name) => {
    const { grade, write, imported } = courseWith({
      [`class/${name}/raft.ts`]: RAFT,
      "roster.csv": "id,login,team\n11,ann,12\n12,bob,11",
    });
    await grade({ match: [`${name}=ann`] });
    expect((await grade({ forget: ["match"] })).exitCode).toBe(0);
    expect(imported()).toContain("ann,1.5");
    write({ "roster.csv": "id,login,team\n11,ann,13\n12,bob,11" });
    expect((await grade()).exitCode).toBe(2);
    expect(imported()).not.toContain("1.5");
  });
});

describe("a match", () => {
  const both = { ...BOTH, "roster.csv": "login\nann\nbob\n" };
  const moved = { "roster.csv": "login\nann\n", match: ["bob="] };

  test.each<ClassCase>([
    [
      "that overrules a login holds for new files",
      [{ "class/ann/raft.ts": WORSE, match: ["ann=bob"] }, { "class/ann/raft.ts": BETTER }],
      ["exit 0: bob 2.4", "Bob B (bob)  0.6 → 2.4  new files"],
    ],
    [
      "for nobody holds for that user's next attempt",
      [
        { [`class/${brightspace(777, 6)}/raft.ts`]: WORSE },
        { match: [`${brightspace(777, 6)}=`] },
        { [`class/${brightspace(777, 7)}/raft.ts`]: BETTER },
      ],
      ["exit 0: no cells"],
    ],
    [
      "for nobody empties no cell outside the roster",
      [both, moved],
      [
        "exit 0: ann 1.5",
        "Bob B (bob)  1.5 → none  no longer in the class; note: gradebook: the grade was withdrawn, so remove it by hand if the platform has it",
      ],
    ],
    [
      "for nobody leaves points there that may be a colleague's",
      [both, { ...moved, "book.csv": BOOK.replace("bob,", "bob,1.5") }],
      [
        "exit 0: ann 1.5",
        "Bob B (bob)  1.5 → none  no longer in the class; note: gradebook: the grade was withdrawn, so remove it by hand if the platform has it",
      ],
    ],
  ])("%s", expectCase);
});

test("a roster's row that fits two namesakes isn't counted as a third student", async () => {
  const { grade, said } = courseWith({
    ...ANN,
    "roster.csv": "name\nWei Li",
    "book.csv": BOOK.replace(/Ann A|Bob B/g, "Wei Li"),
    "out/adjustments.csv": `${ADJUSTMENTS}Wei Li,1,Bonus`,
  });
  const words = "1 student on the roster and 2 in the gradebook";
  expect([(await grade()).exitCode, said()]).toEqual([2, expect.stringContaining(words)]);
  await expect(grade({ match: ["ann=Wei Li"] })).rejects.toThrow(words);
});

test.each(["ann", "ann@example.org", "Ann A"])("the identifier %s outranks a GitHub username", async (identifier) => {
  const roster = `github_username,roster_identifier\nbob,${identifier}`;
  const { grade, imported } = courseWith({ "class/raft-bob/raft.ts": RAFT, "roster.csv": roster });
  for (const options of [{}, { match: ["raft-bob=ann"] }]) {
    expect((await grade(options)).exitCode).toBe(0);
    expect(imported()).toContain("ann,1.5");
    expect(imported()).not.toContain("bob");
  }
});

test.each([
  ["coder,ann\nbob,zed", false],
  ["coder,ann\nbob,", true],
  ["ann,S1\nbob,S2", true],
])("with the rows %j, a GitHub username counts as a login: %s", async (rows, isFilled) => {
  const roster = `github_username,roster_identifier\n${rows}`;
  const { grade, imported } = courseWith({ "class/raft-bob/raft.ts": RAFT, "roster.csv": roster });
  await grade();
  expect(imported().includes("bob,1.5")).toBe(isFilled);
});

describe.each([
  ["identifier", "ann"],
  ["identifier", "ann@example.org"],
  ["email", "ann@example.org"],
])("if the %s %s joins the tables, a GitHub username that is a login", (header, ann) => {
  const roster = `github_username,${header},submitted\ncoder,${ann},\nbob,zed@example.org,2026-12-09 10:00`;
  const files = { "class/raft-bob/raft.ts": RAFT, "roster.csv": roster };

  test.each([
    ["2", ["bob,1.2"]],
    ["zed@example.org", []],
  ])("waits for a match: %s", async (who, cells) => {
    const { grade, imported, warnings } = courseWith(files);
    expect((await grade(LATE)).exitCode).toBe(2);
    expect(imported()).not.toContain("bob");
    expect(warnings()).toContain(`raft-bob=${who}`);
    for (const options of [{ match: [`raft-bob=${who}`] }, {}]) {
      expect((await grade(options)).exitCode).toBe(0);
      expect(imported().match(/bob,[\d.]+/g) ?? []).toEqual(cells);
    }
  });

  test("keeps the row that an older version published", async () => {
    const { at, grade, write, imported, makeOlder } = courseWith({ ...files, "class/raft-coder/raft.ts": RAFT });
    await grade({ match: ["raft-bob=2"] });
    makeOlder();
    // That version needed no match, and took no names from the gradebook.
    for (const name of ["grades.json", "grading.json"]) {
      const stored: unknown = JSON.parse(filesIn(at("out"))[name].replace(/Ann A|Bob B/g, ""));
      write({
        [`out/${name}`]: JSON.stringify(stored, (key, value: unknown) => (key === "match" ? undefined : value)),
      });
    }
    expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([0, 0]);
    expect(imported()).toContain("bob,1.5");
  });
});
