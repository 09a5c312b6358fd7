/** Test submissions with hostile folder contents or folder names. */
import { execFileSync } from "node:child_process";
import { mkdirSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { toyRaft } from "../../../tester/run/toy.fixture";

/** A hostile submission folder. */
export interface Intruder {
  /** The name of the submission's folder. */
  name: string;
  /** The expected message, which says why the submission is rejected or which files are ignored. */
  says: RegExp;
  /** Creates the submission's files. */
  write(folder: string): void;
}

const TOY = toyRaft("");
/** More entries than the grader accepts in one submission. */
const THOUSANDS = 3_000;
const DEPTH = 200;
const SPARSE_BYTES = 8 * 1_024 ** 3;

/** File names that are dangerous to code that unescapes, splits, prints or executes them. */
const ODD_FILES = [
  "..ts",
  "...ts",
  "..%2f..%2fescaped.ts",
  "%2e%2e%2fescaped.ts",
  "..\\..\\escaped.ts",
  "a\nb.ts",
  "\u202est.ts",
  "$(touch escaped).ts",
  "`touch escaped`.ts",
  "; touch escaped #.ts",
  "-rf.ts",
  "con.ts",
  "\u001b[2J.ts",
];

const ODD_FOLDERS = [
  "x..%2f..%2fescaped",
  "%2e%2e%2fescaped",
  "x\\..\\escaped",
  "a\nb",
  "a\tb",
  "$(touch escaped)",
  "-rf",
  "__proto__",
  "constructor",
  "\u202etfel",
  "\u001b[2J",
  `"><img src=x onerror=alert(1)>`,
  "=HYPERLINK(1)",
  "x".repeat(255),
];

/** A folder name that isn't valid UTF-8. It can't belong to a student, and must not crash the grader. */
export const UNSPEAKABLE = Buffer.from([0x78, 0xff, 0xfe]);

function many(folder: string, write: (path: string) => void, count: number, ending: string): void {
  writeFileSync(join(folder, "raft.ts"), TOY);
  for (let i = 0; i < count; i++) write(join(folder, `f${i}${ending}`));
}

export const INTRUDERS: readonly Intruder[] = [
  {
    name: "thousands-of-files",
    says: /has more than 1000 files/,
    write: (folder) => many(folder, (path) => writeFileSync(path, ""), THOUSANDS, ".ts"),
  },
  {
    name: "thousands-of-folders",
    says: /has more than 1000 files/,
    write: (folder) => many(folder, (path) => mkdirSync(path), THOUSANDS, ""),
  },
  {
    name: "many-sources",
    says: /The submission exceeds the limit of 50 \.ts files/,
    write: (folder) => many(folder, (path) => writeFileSync(path, "export {};"), 60, ".ts"),
  },
  {
    name: "deep",
    says: /There is no raft\.ts/,
    write: (folder) => mkdirSync(join(folder, ...Array<string>(DEPTH).fill("d")), { recursive: true }),
  },
  {
    name: "sparse",
    says: /raft\.ts can't be used: larger than 256 KiB/,
    write: (folder) => {
      writeFileSync(join(folder, "raft.ts"), TOY);
      truncateSync(join(folder, "raft.ts"), SPARSE_BYTES);
    },
  },
  {
    name: "pipe",
    says: /raft\.ts can't be used: not a file/,
    write: (folder) => execFileSync("mkfifo", [join(folder, "raft.ts")]),
  },
  {
    name: "link",
    says: /raft\.ts can't be used: a link/,
    write: (folder) => symlinkSync("/etc/passwd", join(folder, "raft.ts")),
  },
  {
    name: "odd-files",
    says: /Ignored: .*a name that some operating systems don't allow/,
    write: (folder) => {
      writeFileSync(join(folder, "raft.ts"), TOY);
      for (const name of ODD_FILES) writeFileSync(join(folder, name), TOY);
    },
  },
  ...ODD_FOLDERS.map((name) => ({
    name,
    says: /There is no raft\.ts/,
    write: () => undefined,
  })),
];
