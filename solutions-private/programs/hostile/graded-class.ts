/** A test fixture: a class for `raftlab grade`, with checks for files that grading must not change. */
import { createHash } from "node:crypto";
import { cpSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab, type Printed } from "../../../tester/cli/command.fixture";
import { gradesFileSchema, unitSchema, type Grade, type Unit } from "../../../tester/grade/result";
import { newSalt } from "../../../tester/grade/salt";
import { kitRoot } from "../../../tester/base/kit-root";
import { findStrictSandbox } from "../../../tester/run/sandbox/self-test";
import { badSubmission } from "../../../tester/run/bad-submissions.fixture";

/** The strongest sandbox that this machine supports, as a value for `--sandbox`. */
export const SANDBOX = "sandbox" in findStrictSandbox() ? "strict" : "process";

/** The folders of the harmless submissions. Their names sort near the start, middle and end of the hostile ones. */
const NEIGHBOUR_FOLDERS = {
  ada: join(kitRoot(), "solutions-private", "reference"),
  grace: badSubmission("throw-in-timer"),
  zoe: join(kitRoot(), "starter"),
};
export const NEIGHBOURS = Object.keys(NEIGHBOUR_FOLDERS);

/** A folder of submissions, folders for their grades, and home and temporary folders that must stay empty. */
export class GradedClass {
  private readonly root = mkdtempSync(join(tmpdir(), "class-"));
  readonly submissions = join(this.root, "class");
  private readonly home = join(this.root, "home");
  private readonly temporary = join(this.root, "tmp");

  /** @param salt determines the hidden seeds */
  constructor(readonly salt = newSalt()) {
    for (const folder of [this.submissions, this.home, this.temporary]) mkdirSync(folder);
  }

  /** Copies a folder into the class as a submission. */
  add(name: string, folder: string): void {
    cpSync(folder, join(this.submissions, name), { recursive: true, verbatimSymlinks: true });
  }

  /** Adds all {@link NEIGHBOURS}. */
  addNeighbours(): void {
    for (const [name, folder] of Object.entries(NEIGHBOUR_FOLDERS)) this.add(name, folder);
  }

  /** Grades the class into the folder `out`. */
  grade(out: string, ...options: string[]): Promise<Printed> {
    const env = { HOME: this.home, TMPDIR: this.temporary, RAFTLAB_SALT: this.salt };
    return raftlab(["grade", this.submissions, "--out", join(this.root, out), ...options], { env });
  }

  grades(out: string): Map<string, Grade> {
    const { grades } = gradesFileSchema.parse(JSON.parse(this.text(out, "grades.json")));
    return new Map(grades.map((grade) => [grade.submission, grade]));
  }

  /** Returns the journal's raw text. */
  journal(out: string): string {
    return this.text(out, "journal.jsonl");
  }

  /** Parses the journal, and throws if a line is malformed. */
  units(out: string): Unit[] {
    const lines = this.journal(out).split("\n").slice(0, -1);
    return lines.map((line) => unitSchema.parse(JSON.parse(line)));
  }

  /** Returns the rows of grades.csv for these submissions. */
  rows(out: string, names: readonly string[]): string[] {
    const lines = this.text(out, "grades.csv").split("\n");
    return lines.filter((line) => names.some((name) => line.startsWith(`${name},`)));
  }

  /** Returns a hash of the file metadata in the submissions, the home folder and the temporary folder. */
  surroundings(): string {
    const hash = createHash("sha256");
    for (const line of [this.submissions, this.home, this.temporary].flatMap((folder) => linesOf(folder)))
      hash.update(`${line}\n`);
    return hash.digest("hex");
  }

  /** Lists the class's folder and its siblings. */
  beside(): string[] {
    return readdirSync(this.root).sort();
  }

  remove(): void {
    rmSync(this.root, { recursive: true });
  }

  /** Returns the path of a file or folder in the output folder `out`. */
  pathOf(out: string, name: string): string {
    return join(this.root, out, name);
  }

  private text(out: string, file: string): string {
    return readFileSync(this.pathOf(out, file), "utf8");
  }
}

/** Lists a folder recursively. Each line has an entry's path, mode, size, modification time and link target. */
function linesOf(folder: string | Buffer): string[] {
  const names = readdirSync(folder, { encoding: "buffer" }).sort(Buffer.compare);
  return names.flatMap((name) => {
    const path = Buffer.concat([Buffer.from(folder), Buffer.from("/"), name]);
    const found = lstatSync(path);
    const leads = found.isSymbolicLink() ? readlinkSync(path, "latin1") : "";
    const line = `${path.toString("latin1")} ${found.mode} ${found.size} ${found.mtimeMs} ${leads}`;
    return [line, ...(found.isDirectory() ? linesOf(path) : [])];
  });
}
