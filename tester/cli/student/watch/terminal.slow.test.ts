/** Drives the watch modes from an interactive shell, on a terminal that util-linux's `script` provides. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { stripVTControlCharacters } from "node:util";
import { kitRoot } from "../../../base/kit-root";
import { builtPath } from "../../../base/outputs";
import { ToyFolders, toyRaft } from "../../../run/toy.fixture";
import { testIf } from "../../../dev/skip.fixture";

const hasScript = String(spawnSync("script", ["--version"]).stdout).includes("util-linux");
const onTerminal = testIf(hasScript, "no script command");
if (!hasScript) process.stdout.write("skipped: no util-linux script\n");

const folders = new ToyFolders();
afterAll(() => folders.remove());

const KEYS = /q quit\n$/;
const FAILS = toyRaft('for (let i = 0; i < 30; i++) console.log("print", i);\n    throw new Error("first");');

class Terminal {
  private readonly shell = spawn("script", ["-qfc", "bash --norc --noediting -i", "/dev/null"], {
    cwd: kitRoot(),
    env: {
      ...process.env,
      SHELL: "/bin/sh",
      BROWSER: "true",
      HISTFILE: "/dev/null",
      COLUMNS: undefined,
      SEED: "3",
      SHRINK: "0",
    },
  });
  private text = "";
  private device = "";

  constructor() {
    this.shell.stdout.setEncoding("utf8").on("data", (part: string) => (this.text += part));
  }

  /** Returns what is printed from now until it matches. */
  async type(keys: string, until = KEYS): Promise<string> {
    this.text = "";
    this.shell.stdin.write(keys);
    while (!until.test(this.printed)) await once(this.shell.stdout, "data");
    return this.printed;
  }

  async watch(source: string, flags = ""): Promise<string> {
    [this.device] = /\/dev\/pts\/\d+/.exec(await this.type("stty rows 12 cols 80 -echo; tty\n", /pts\/\d+\n/))!;
    const command = `"${process.execPath}" "${builtPath("cli.js")}" test 2a/lone-server --watch --jobs 1`;
    return this.type(`${command} --impl "${folders.add(source)}" ${flags}\n`);
  }

  resize(rows: number): Promise<string> {
    spawnSync("stty", ["-F", this.device, "rows", String(rows)]);
    return this.type("");
  }

  /** Closing a terminal hangs up on its jobs. */
  close(): void {
    this.shell.kill("SIGKILL");
  }

  /** A progress line is drawn between the codes that save and restore the cursor, and is then erased. */
  private get printed(): string {
    const [first, ...later] = this.text.split("\x1b7");
    const savedRuns = [first, ...later.map((part) => part.split("\x1b8").at(-1))];
    return stripVTControlCharacters(savedRuns.join("")).replaceAll("\r", "");
  }
}

/** Counts the rows from the first line that matches, with the cursor's. */
function rowsFrom(first: RegExp, screen: string): number {
  const lines = screen.split("\n");
  const top = lines.findIndex((each) => first.test(each));
  expect(top).toBeGreaterThanOrEqual(0);
  return lines.slice(top).reduce((rows, each) => rows + Math.max(1, Math.ceil(each.length / 80)), 0);
}

let terminal: Terminal;
beforeEach(() => void (hasScript && (terminal = new Terminal())));
afterEach(() => terminal?.close());

onTerminal("a failure fits 12 rows, a timeline keeps a replay's unread pages, and a resize is followed", async () => {
  expect(rowsFrom(/step 1 of/, await terminal.watch(FAILS, "--part-by-part"))).toBeLessThanOrEqual(12);
  let page = await terminal.type("r");
  expect(page).toContain("m more");
  expect(await terminal.type("t")).toContain("m more");
  let replay = page;
  while (page.includes("m more")) {
    page = await terminal.type("m");
    expect(rowsFrom(/step 1 of/, page)).toBeLessThanOrEqual(12);
    replay += page;
  }
  expect(replay).toContain("print 29");
  expect(rowsFrom(/step 1 of/, await terminal.resize(30))).toBeGreaterThan(12);
});

onTerminal("plain watch mode fits 12 rows, with every failure in full too", async () => {
  let page = await terminal.watch(FAILS, "--all");
  expect(rowsFrom(/FAILED/, page)).toBeLessThanOrEqual(12);
  while (!page.includes("Replay:")) page = await terminal.type("m");
});

onTerminal("Ctrl-Z suspends watch mode, fg resumes it, and kill ends it while it is suspended", async () => {
  await terminal.watch(FAILS, "--part-by-part");
  await terminal.type("\x1a", /Stopped/);
  expect(await terminal.type("fg\n")).toContain("Error: first");
  await terminal.type("\x1a", /Stopped/);
  const ended = "for i in $(seq 100); do kill -0 $job 2>/dev/null || break; sleep 0.1; done";
  const said = await terminal.type(`job=$(jobs -p); kill %1; ${ended}; kill -0 $job; echo "alive=$?"\n`, /alive=\d/);
  expect(said).toContain("alive=1");
});
