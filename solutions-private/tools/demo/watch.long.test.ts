/** A student's way through `make watch`, in a pseudo-terminal of 80 by 24 and without one. */
import { spawn, spawnSync, type ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { get, type IncomingMessage, type RequestOptions } from "node:http";
import { isAbsolute, join } from "node:path";
import { text as textOf } from "node:stream/consumers";
import { stripVTControlCharacters } from "node:util";
import { kitRoot } from "../../../tester/base/kit-root";
import { builtPath, outputsOf } from "../../../tester/base/outputs";
import { folderWith } from "../../../tester/build/course-sources/course.fixture";
import { demoClass } from "./demo-class";
import { testIf } from "../../../tester/dev/skip.fixture";

const [RIGHT, VOTES_TWICE] = demoClass().map(({ sources }) => sources["raft.ts"]);
const STARTER = readFileSync(join(kitRoot(), "starter/raft.ts"), "utf8");
const CLI = join(installedKit(), builtPath("cli.js"));
const TESTS = "2a/lone-server 2a/initial-election 2a/many-elections 2a/split-vote-storm 2b/basic-agreement";
const env = { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined, BROWSER: "true" };

/** Installs the kit in a new project, so that hints.json and the latest results stay out of the checkout. */
function installedKit(): string {
  const kit = join(folderWith({}), "node_modules", "raftlab");
  for (const path of ["package.json", "tester", "labs", "starter", ...outputsOf("package").map(builtPath)])
    cpSync(join(kitRoot(), path), join(kit, path), { recursive: true });
  symlinkSync(join(kitRoot(), "node_modules"), join(kit, "node_modules"));
  return kit;
}

/** Only the test of Lab 2A's first step has a single server. */
function failingAlone(source: string): string {
  return source.replace(/getState\(\)[^{]*\{/, "$& if (this.peers.length === 1) return { term: 0, isLeader: false };");
}

/** Returns the response's status, followed by its text. */
async function answerTo(address: string, options: RequestOptions): Promise<string> {
  const [response] = (await once(get(address, { ...options, agent: false }), "response")) as [IncomingMessage];
  return `${response.statusCode} ${await textOf(response)}`;
}

class Watcher {
  readonly impl: string;
  readonly child: ChildProcessWithoutNullStreams;
  private text = "";

  constructor(source: string, { hasTerminal, rows = 24 }: { hasTerminal: boolean; rows?: number }) {
    this.impl = folderWith({ "raft.ts": source });
    const command = `exec "${process.execPath}" "${CLI}" test ${TESTS} --watch --part-by-part --impl "${this.impl}"`;
    this.child = hasTerminal
      ? spawn("script", ["-qefc", `stty cols 80 rows ${rows}; ${command}`, "/dev/null"], { env })
      : spawn("sh", ["-c", command], { env });
    this.child.stdout.setEncoding("utf8").on("data", (part: string) => (this.text += part));
  }

  /** Returns what was printed up to the line with the keys, without the progress bar. */
  async screen(): Promise<string> {
    while (!/ quit\r?\n/.test(this.text)) await once(this.child.stdout, "data");
    const text = stripVTControlCharacters(this.text).replace(
      /\r|[= ]{30} \d+ of \d+ runs(, [\w ]+? left)?|Finding the lines of code …/g,
      "",
    );
    this.text = "";
    return text.trim();
  }

  save(source: string): Promise<string> {
    writeFileSync(join(this.impl, "raft.tmp"), source);
    renameSync(join(this.impl, "raft.tmp"), join(this.impl, "raft.ts"));
    return this.screen();
  }

  press(key: string): Promise<string> {
    this.child.stdin.write(key);
    return this.screen();
  }
}

let watcher: Watcher | undefined;
afterEach(() => void watcher?.child.kill());

const hasScript = spawnSync("script", ["--version"]).status === 0;

testIf(hasScript, "no script command")(
  "in a terminal, each save shows the earliest unfinished step, and each key does its job",
  async () => {
    watcher = new Watcher(STARTER, { hasTerminal: true });
    expect(await watcher.screen()).toMatch(/Lab 2A, step 1 of 4: [^]*Not started[^]*rerun\. {3}q quit$/);
    expect(await watcher.save("export const x: number = '';")).toMatch(/error[^]*q quit$/);

    const failure = await watcher.save(VOTES_TWICE);
    expect(failure).toMatch(/Lab 2A, step [2-4] of 4: [^]*FAILED[^]*h hint {3}r replay {3}s shrink {3}t timeline/);
    expect(failure).not.toMatch(/npx raftlab|make (hint|replay)/);
    expect(failure.slice(failure.indexOf("Lab 2A, step")).split("\n").length).toBeLessThan(24);
    expect(await watcher.press("h")).toContain("Hint 1 of");
    const page = await watcher.press("r");
    expect(page.split("\n").length).toBeLessThan(24);
    expect(page).toContain("m more");
    expect(page + (await watcher.press("m"))).toMatch(/What led to this[^]*raft\.ts:\d+/);
    expect(await watcher.press("s")).toMatch(/This counterexample has[^]* 1\. /);
    const [, address, file] = /(http:\/\/127\.0\.0\.1:\S+)\n(\S+)/.exec(await watcher.press("t"))!;
    expect(isAbsolute(file)).toBe(false);
    expect(await answerTo(address, {})).toBe(`200 ${readFileSync(file, "utf8")}`);
    expect(await answerTo(address, { headers: { host: "other.example" } })).toMatch(/^403 .* only at 127\.0\.0\.1/);
    for (const path of ["/", "//", "/package.json", "/../latest.json"])
      expect(await answerTo(address, { path })).toMatch(/^404 There is no timeline at this address/);
    expect(await watcher.press("\r")).toContain("FAILED");
    const hint = await watcher.press("h");
    expect(hint).toContain("Hint 1 of");
    expect(hint).not.toContain("Hint 2 of");

    expect(await watcher.save(failingAlone(VOTES_TWICE))).toMatch(/step 1 of 4[^]*a cluster of one/);
    expect(await watcher.save(RIGHT)).toMatch(/passes the 4 tests that you selected[^]*g rehearse {3}n next part/);
    const rehearsal = watcher.press("g");
    await once(watcher.child.stdout, "data");
    watcher.child.stdin.write("\x03");
    expect(await rehearsal).toMatch(/Rehearsing Lab 2A[^]*interrupted/);
    expect(await watcher.press("n")).toMatch(/Lab 2B passes[^]*g rehearse {3}q quit$/);
    watcher.child.stdin.write("q");
    expect(await once(watcher.child, "exit")).toEqual([0, null]);
  },
  240_000,
);

testIf(hasScript, "no script command")(
  "in 12 rows, the step, the test and the law stay on the screen",
  async () => {
    watcher = new Watcher(VOTES_TWICE, { hasTerminal: true, rows: 12 });
    const screens = [await watcher.screen()];
    for (const key of "rmh") screens.push(await watcher.press(key));
    for (const screen of screens) {
      const rows = screen.split("\n").flatMap((each) => each.match(/.{1,80}/g) ?? [""]);
      expect(rows.slice(-11).join("\n")).toMatch(/Lab 2A, step[^]*FAILED[^]*Broken law/);
    }
  },
  240_000,
);

testIf(hasScript, "no script command").each([
  ["Ctrl-C", "\x03"],
  ["Ctrl-D", "\x04"],
])(
  "%s quits without an error",
  async (_, key) => {
    watcher = new Watcher(STARTER, { hasTerminal: true });
    await watcher.screen();
    watcher.child.stdin.write(key);
    expect(await once(watcher.child, "exit")).toEqual([0, null]);
  },
  240_000,
);

test("without a terminal, it goes on to the next part by itself, and back to one that an edit breaks", async () => {
  watcher = new Watcher(VOTES_TWICE, { hasTerminal: false });
  expect(await watcher.screen()).toMatch(/FAILED[^]*rerun\. {3}Ctrl-C quit$/);
  expect(await watcher.save(RIGHT)).toMatch(/Lab 2A passes[^]*rehearse.2a[^]*Lab 2B passes/);
  const broken = await watcher.save(failingAlone(RIGHT));
  expect(broken).toMatch(/^Testing Lab 2B[^]*Testing Lab 2A again[^]*Lab 2A, step 1 of 4/);
  expect(broken).not.toContain("passes");
}, 240_000);

test("a plain test shows an earlier step that has broken, rather than the failure of last time", () => {
  const impl = folderWith({ "raft.ts": VOTES_TWICE });
  const screen = () =>
    spawnSync(process.execPath, [CLI, "test", "2a", "--impl", impl], { env, encoding: "utf8" }).stdout;
  expect(screen()).toMatch(/^Lab 2A, step [2-4] of 4: .*\nFAILED/);
  folderWith({ "raft.ts": failingAlone(VOTES_TWICE) }, impl);
  expect(screen()).toMatch(/^Lab 2A, step 1 of 4: .*\nFAILED {2}a cluster of one/);
}, 240_000);
