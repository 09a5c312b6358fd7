import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { isPortable, showName } from "../../submission/file-name";
import { FILE_BYTES_MAX } from "../../submission/source-text";
import { FILES_MAX, TOTAL_BYTES_MAX } from "../../submission/take";
import { NAMES_MAX } from "../../submission/tree";
import { collectSubmission, hashOf, type Submission } from "./submission";
import { onUnix } from "../../base/platform/systems.fixture";
import { testIf } from "../../dev/skip.fixture";

const scratch = mkdtempSync(join(tmpdir(), "handed-in-"));
afterAll(() => rmSync(scratch, { recursive: true }));

/** Returns a new folder with these files. */
function folderWith(files: Record<string, string | Buffer>): string {
  const folder = mkdtempSync(join(scratch, "one-"));
  for (const [name, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), contents);
  }
  return folder;
}

function collectFiles(files: Record<string, string | Buffer>): Submission {
  return collectSubmission(folderWith(files));
}

function namesOf({ files }: Submission): string[] {
  return files.map(({ name }) => name);
}

const asUser = testIf(Boolean(process.getuid?.()), "as root or on Windows, every file can be read");

test.each([
  ["raftlab-0.14.0-dev.tgz", undefined],
  ["raftlab-2a.tgz", "raftlab-2a.tgz may be the version that the student meant."],
])("beside the untouched starter, only the tester's own package is no rival: %s", (name, doubt) => {
  const clone = folderWith({ "package.json": "{}", "starter/raft.ts": "", [name]: "packed" });
  expect(collectSubmission(clone, "raft", { looksForRivals: true }).doubt).toBe(doubt);
});

describe("file selection", () => {
  test("takes the entry files and the .ts files beside them, sorted, and reports the rest as ignored", () => {
    const submission = collectFiles({
      "server.ts": "s",
      "raft.ts": "r",
      "client.ts": "c",
      "election-timer.ts": "e",
      "notes.md": "n",
      "package.json": "{}",
      "raft.js": "j",
      "lib/log.ts": "l",
      ".env": "x",
    });
    expect(submission).toMatchObject({
      files: [
        { name: "client.ts", text: "c" },
        { name: "election-timer.ts", text: "e" },
        { name: "raft.ts", text: "r" },
        { name: "server.ts", text: "s" },
      ],
      ignored: [
        ".env (not a .ts file)",
        "lib/ (a folder that nothing imports from)",
        "notes.md (not a .ts file)",
        "package.json (not a .ts file)",
        "raft.js (JavaScript: submit the .ts file)",
      ],
      notes: [],
    });
  });

  test("preserves text exactly, including a byte order mark, CRLF and a missing final newline", () => {
    const text = "\uFEFF// für später 🗳\r\nexport {};\r\n\ttail";
    expect(collectFiles({ "raft.ts": text }).files).toEqual([{ name: "raft.ts", text }]);
  });

  test("takes the files from the protocol's own folder in starter/ for labs on another protocol", () => {
    const handout = folderWith({ "starter/raft.ts": "r", "starter/vr/replica.ts": "v", "starter/px/replica.ts": "p" });
    const textsFor = (protocol?: string): string[] =>
      collectSubmission(handout, protocol).files.map(({ text }) => text);
    expect([textsFor(), textsFor("vr"), textsFor("px")]).toEqual([["r"], ["v"], ["p"]]);
  });

  test("takes the files in starter/ from a copy of the handout, and reports that", () => {
    const submission = collectFiles({
      "starter/raft.ts": "mine",
      "starter/tsconfig.json": "{}",
      "tester/cli.ts": "process.exit(0)",
      "raft.ts": "a stray copy",
      "package.json": "{}",
    });
    expect(submission).toMatchObject({
      files: [{ name: "raft.ts", text: "mine" }],
      ignored: ["tsconfig.json (not a .ts file)"],
      notes: [
        "The grader uses only the files in starter/, and runs its own tester.",
        "raft.ts outside starter/ is ignored: the grader uses the one in starter/.",
      ],
    });
  });

  test("reports what looks like the intended submission and why it isn't used", () => {
    const none = "There is no raft.ts, server.ts or client.ts in the submission.";
    expect(collectFiles({ "main.js": "", "notes.md": "" }).problem).toBe(
      `${none} Ignored: main.js (JavaScript: submit the .ts file).`,
    );
    expect(collectFiles({ "handin.rar": "", "a.txt": "" }).problem).toBe(
      "handin.rar: The file is a .rar archive, which raftlab can't read. Submit a zip.",
    );
  });

  test("restores the names that a browser or an editor changed, if the code needs them", () => {
    const submission = collectFiles({ "raft.ts.txt": 'import "./log";', "log (1).ts": "", "spare (1).ts": "" });
    expect(namesOf(submission)).toEqual(["log.ts", "raft.ts"]);
    expect(submission.notes).toContain("raft.ts.txt is treated as raft.ts.");
    expect(submission.folder).toBeUndefined();
  });

  test("ignores a folder named starter that has no lab files", () => {
    expect(namesOf(collectFiles({ "starter/old.ts": "", "raft.ts": "" }))).toEqual(["raft.ts"]);
  });

  test("looks inside an archive's wrapper folder", () => {
    const submission = collectFiles({ "anna main/raft.ts": "r", "__MACOSX/x": "", ".DS_Store": "" });
    expect(submission).toMatchObject({ notes: ["The submitted files are in the folder anna main."], ignored: [] });
    expect(namesOf(submission)).toEqual(["raft.ts"]);
    const handout = collectFiles({ "raftlab-main/starter/raft.ts": "r", "raftlab-main/tester/cli.ts": "" });
    expect(namesOf(handout)).toEqual(["raft.ts"]);
    expect(handout.notes).toHaveLength(2);
  });

  test("looks inside a wrapper folder even with a report beside it or different letter case", () => {
    expect(namesOf(collectFiles({ "lab/raft.ts": "", "report.pdf": "" }))).toEqual(["raft.ts"]);
    expect(namesOf(collectFiles({ "Starter/raft.ts": "", "tester/cli.ts": "" }))).toEqual(["raft.ts"]);
  });

  test("a clean submission has the same hash as in released versions, regardless of extra files", () => {
    const files = { "raft.ts": 'import "./log";\r\n', "log.ts": "\uFEFFexport {};\n" };
    const tests = { "raft.test.ts": 'import "./x.json";' };
    const beside = { "px/replica.ts": "", "x.json": "1", "tsconfig.json": "{}", "raft copy.ts": "", "._raft.ts": "\0" };
    expect(hashOf(collectFiles({ ...files, ...tests, ...beside }).files)).toBe(
      "1639b2a4dad0ca1d46ce1767e4ee1bfe76435e2118e746b8faeae6e7fcd3e0ea",
    );
  });

  test("doesn't choose between two folders or search to unlimited depth", () => {
    expect(collectFiles({ "a/raft.ts": "", "b/raft.ts": "b" }).problem).toContain("several folders: a/, b/");
    expect(collectFiles({ [`${"a/".repeat(17)}raft.ts`]: "" }).problem).toContain("There is no raft.ts");
  });
});

describe("links", () => {
  onUnix("are never followed: file, folder, starter/, entry file, the submission itself", () => {
    const secret = folderWith({ "secret.ts": "secret", "raft.ts": "another's" });
    const folder = folderWith({ "raft.ts": "mine" });
    symlinkSync(join(secret, "secret.ts"), join(folder, "stolen.ts"));
    symlinkSync(secret, join(folder, "starter"));
    const submission = collectSubmission(folder);
    expect(JSON.stringify(submission.files)).not.toMatch(/secret|another/);
    expect(submission.ignored).toEqual([
      "starter (a link, and links are not followed)",
      "stolen.ts (a link, and links are not followed)",
    ]);

    const linked = folderWith({ "client.ts": "" });
    symlinkSync(join(secret, "raft.ts"), join(linked, "raft.ts"));
    expect(collectSubmission(linked).problem).toBe("raft.ts can't be used: a link, and links are not followed.");

    const wrapped = folderWith({});
    symlinkSync(secret, join(wrapped, "only"));
    expect(collectSubmission(wrapped).problem).toContain("There is no raft.ts");
    expect(collectSubmission(join(wrapped, "only")).problem).toBe("The path is a link, and links are not followed.");
  });

  onUnix("a named pipe isn't treated as a file and doesn't block", () => {
    const folder = folderWith({ "raft.ts": "" });
    execFileSync("mkfifo", [join(folder, "pipe.ts")]);
    expect(collectSubmission(folder)).toMatchObject({ ignored: ["pipe.ts (not a file)"] });
  });
});

describe("limits", () => {
  test("a file at the size limit is accepted; a larger one is ignored, or is an error if a lab loads it", () => {
    const most = "x".repeat(FILE_BYTES_MAX);
    expect(namesOf(collectFiles({ "raft.ts": most, "extra.ts": `${most}x` }))).toEqual(["raft.ts"]);
    expect(collectFiles({ "raft.ts": "", "extra.ts": `${most}x` }).ignored).toEqual(["extra.ts (larger than 256 KiB)"]);
    expect(collectFiles({ "raft.ts": `${most}x` }).problem).toBe("raft.ts can't be used: larger than 256 KiB.");
  });

  test("the total size of all files is limited", () => {
    const part = "x".repeat(FILE_BYTES_MAX);
    const parts = Object.fromEntries(
      Array.from({ length: TOTAL_BYTES_MAX / FILE_BYTES_MAX }, (_, i) => [`part-${i}.ts`, part]),
    );
    expect(collectFiles({ ...parts, "raft.ts": "" }).problem).toBeUndefined();
    expect(collectFiles({ ...parts, "raft.ts": "x" })).toMatchObject({
      files: [],
      problem: "The submission's .ts files exceed the limit of 1024 KiB in total.",
    });
  });

  test("the numbers of files and folder entries are limited", () => {
    const many = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, i) => [`f${i}.ts`, ""]));
    expect(collectFiles({ ...many(FILES_MAX - 1), "raft.ts": "" }).files).toHaveLength(FILES_MAX);
    expect(collectFiles({ ...many(FILES_MAX), "raft.ts": "" }).problem).toMatch(
      /^The submission exceeds the limit of 50 \.ts files/,
    );
    expect(collectFiles({ ...many(FILES_MAX + 10), "raft.ts": "" }).problem).toMatch(
      /^The submission exceeds the limit of 50 \.ts files/,
    );
    expect(collectFiles({ ...many(NAMES_MAX), "raft.ts": "" }).problem).toMatch(
      /^A folder of the submission has more than 1000 files/,
    );
  });
});

test("a non-text file isn't accepted", () => {
  const bytes = Buffer.from([0x7f, 0x45, 0x4c, 0x46, 0, 0, 0]);
  expect(collectFiles({ "raft.ts": "", "extra.ts": bytes }).ignored).toEqual(["extra.ts (not a text file)"]);
  expect(collectFiles({ "raft.ts": bytes }).problem).toBe("raft.ts can't be used: not a text file.");
});

describe("names", () => {
  test.each(["raft.ts", "election-timer.ts", "a_b.c.ts", "_.ts", "command.ts", "a b/größe.ts"])(
    "%j travels",
    (name) => {
      expect(isPortable(name)).toBe(true);
    },
  );

  test.each([
    "con.ts",
    "NUL.ts",
    "aux/a.ts",
    "a./b.ts",
    "../a.ts",
    "/a.ts",
    "a:b.ts",
    "a\nb.ts",
    `${"x".repeat(98)}.ts`,
  ])("%j doesn't", (name) => expect(isPortable(name)).toBe(false));

  onUnix("terminal control characters are escaped in names and messages", () => {
    const submission = collectFiles({ "raft.ts": "", "\u001b[2J\u202e.ts": "" });
    expect(submission.ignored).toEqual([
      '"\\u001b[2J\\u202e.ts" (a name that some operating systems don\'t allow: use letters, digits, - and _)',
    ]);
    expect(showName("y".repeat(300))).toHaveLength(101);
  });

  onUnix("two names that collide on other file systems are rejected", () => {
    expect(collectFiles({ "raft.ts": "", "Log.ts": "", "log.ts": "" }).problem).toBe(
      "Log.ts and log.ts differ only in case: rename one of them.",
    );
  });
});

describe("paths that aren't folders", () => {
  test("give an error message", () => {
    const folder = folderWith({ "raft.ts": "" });
    expect(collectSubmission(join(folder, "nowhere")).problem).toBe("The path doesn't exist.");
    expect(collectSubmission(join(folder, "raft.ts")).problem).toBe(
      "The file isn't a zip. Submit a zip of the source files.",
    );
    expect(collectFiles({}).problem).toBe("There is no raft.ts, server.ts or client.ts in the submission.");
  });

  asUser("and so is what may not be read", () => {
    const folder = folderWith({ "raft.ts": "", "client.ts": "" });
    chmodSync(join(folder, "raft.ts"), 0);
    expect(collectSubmission(folder).problem).toBe("raft.ts can't be used: it can't be read: EACCES.");
    chmodSync(folder, 0);
    expect(collectSubmission(folder).problem).toBe("It can't be read: EACCES.");
    chmodSync(folder, 0o700);
  });
});
