/**
 * Reads one branch of a student's repository, with the instructor's own git and credentials.
 *
 * The repository is hostile input. Nothing is checked out, so no hook, filter or submodule runs, and no link is made.
 * `git archive` would obey the repository's attributes, so the files come from `ls-tree` and `cat-file`.
 */
import type { Duplex, Readable } from "node:stream";
import { MachineError } from "../../base/fault";
import { gitsReason, HOOK_VARIABLES } from "../../base/platform/git";
import { TESTER_PACKAGE } from "../../grade/candidate/submission";
import { ProcessGroup } from "../../run/sandbox/process-group";
import { LIST_BYTES_MAX } from "../../submission/zip-directory";
import { withinLimit, TOO_LARGE } from "../class-folder";
import { Refusal } from "../connection";
import { makeFolder } from "../../base/make-folder";
import { FILE_BYTES_MAX } from "../../submission/source-text";

const ANSWER_MS = 30_000;
const FETCH_MS = 180_000;
const FILES_MAX = 10_000;

/** Other transports run a program that the address names. A question for a password would stop the whole class. */
const ENVIRONMENT = { GIT_ALLOW_PROTOCOL: "https:http:ssh:git:file", GIT_TERMINAL_PROMPT: "0" };

/** A regular file in the output of `ls-tree -l`, such as `100644 blob 3b18e5 212\tstarter/raft.ts`. */
const REGULAR_FILE = /^100\d{3} blob (\w+) +(\d+)\t(.+)$/s;

export interface Tip {
  commit: string;
  files: { name: string; bytes: Buffer }[];
}

export class Remote {
  /** @param scratch a path that doesn't exist yet, for the fetched objects */
  constructor(
    private readonly address: string,
    private readonly ref: string,
    private readonly scratch: string,
  ) {}

  /** Returns the branch's commit, or undefined if there is no such branch. @throws Refusal */
  async findTip(): Promise<string | undefined> {
    const lines = String(await this.git(["ls-remote", "--heads", "--", this.address, this.ref])).split("\n");
    return lines.find((line) => line.endsWith(`\t${this.ref}`))?.split("\t")[0];
  }

  /** @param found what {@link findTip} has returned. She may have pushed again since. @throws Refusal */
  async fetchTip(found: string): Promise<Tip> {
    makeFolder(this.scratch);
    await this.git(["init", "--bare", "--template=", `--object-format=${found.length === 40 ? "sha1" : "sha256"}`]);
    const only = ["--depth=1", "--keep", "--no-tags", "--no-recurse-submodules", "--no-auto-gc"];
    await this.git(["fetch", "--quiet", ...only, "--", this.address, this.ref], { limitMs: FETCH_MS });
    const commit = String(await this.git(["rev-parse", "FETCH_HEAD^{commit}"])).trim();
    return { commit, files: await this.readFiles(commit) };
  }

  /** It leaves out what the grader never reads: the tester, installed packages, and large files beyond the limit. */
  private async readFiles(commit: string): Promise<Tip["files"]> {
    // A few objects can describe endless folders. `-t` lists those too, so that they reach the limit.
    const listed = String(await this.git(["ls-tree", "-r", "-t", "-l", "-z", commit]))
      .split("\0")
      .map((line) => REGULAR_FILE.exec(line))
      .filter((match) => match !== null)
      .map(([, id, size, name]) => ({ id, name, sizeBytes: Number(size) }))
      .filter(({ name }) => !TESTER_PACKAGE.test(name) && !name.split("/").includes("node_modules"));
    if (listed.length > FILES_MAX) throw new Refusal(`its branch has more than ${FILES_MAX} files`);
    const fitting = withinLimit(listed);
    if (listed.some((file) => file.sizeBytes <= FILE_BYTES_MAX && !fitting.has(file))) throw new Refusal(TOO_LARGE);
    const files = listed.filter((file) => fitting.has(file));
    const input = files.map(({ id }) => `${id}\n`).join("");
    // Each file comes between a line about it and a line break.
    const output = await this.git(["cat-file", "--batch"], { input, bytesMax: Infinity });
    let end = -1;
    return files.map(({ name, sizeBytes }) => {
      const start = output.indexOf("\n", end + 1) + 1;
      end = start + sizeBytes;
      return { name, bytes: output.subarray(start, end) };
    });
  }

  /** `--git-dir` also keeps out the remotes of a repository around the current folder. @throws Refusal */
  private async git(
    words: readonly string[],
    { input = "", limitMs = ANSWER_MS, bytesMax = LIST_BYTES_MAX } = {},
  ): Promise<Buffer> {
    const args = [`--git-dir=${this.scratch}`, "-c", `core.hooksPath=${this.scratch}/none`, ...words];
    const env = { ...process.env, ...HOOK_VARIABLES, ...ENVIRONMENT };
    const group = new ProcessGroup({ command: "git", args, env, isWrapped: false }, "pipe");
    if (!group.isStarted) throw new MachineError(`git doesn't start (${(await group.ended).error}). Install it.`);
    let objection: string | undefined;
    const stop = (why: string): void => {
      objection ??= why;
      group.kill();
    };
    const timer = setTimeout(stop, limitMs, `git gave no answer within ${limitMs / 1_000} s`);
    const stdin = group.pipe<Duplex>(0).on("error", () => undefined);
    stdin.end(input);
    const [output, errors] = [bytesMax, LIST_BYTES_MAX].map((most, i) =>
      collect(group.pipe(i + 1), most, () => stop("its list of files or its answer is too long")),
    );
    const { code } = await group.ended;
    clearTimeout(timer);
    if (code !== 0 || objection) throw new Refusal(objection ?? gitsReason(String(Buffer.concat(errors))));
    return Buffer.concat(output);
  }
}

/** Returns a list that fills with the stream's pieces. */
function collect(stream: Readable, bytesMax: number, onExcess: () => void): Buffer[] {
  const pieces: Buffer[] = [];
  let sizeBytes = 0;
  stream.on("data", (piece: Buffer) => ((sizeBytes += piece.length) > bytesMax ? onExcess() : pieces.push(piece)));
  return pieces;
}
