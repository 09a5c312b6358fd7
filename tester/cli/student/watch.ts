/** `raftlab test … --watch`: the tests again after each change of the submission. */
import { spawn, type ChildProcess } from "node:child_process";
import { emitKeypressEvents, type Key } from "node:readline";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { line, shownLine } from "../../base/text/shown";
import { chooseScenarios, filterScenarios } from "../../course/choose-tests";
import { latestResults } from "../latest-results";
import { onSave } from "./saves";
import { say } from "../say";
import { checkImpl } from "../submission";
import { optionsIn } from "../make-variables";

/** Runs a command anew whenever it is asked to; a run that is under way then is given up. */
class Rerun {
  private child: ChildProcess | undefined;
  private isEnding = false;

  /** @param argv the command line without the tests */
  constructor(
    private what: readonly string[],
    private readonly argv: readonly string[],
    private readonly impl: string,
  ) {}

  /** Runs these tests from now on, or the same as before. */
  now(what = this.what): void {
    this.what = what;
    const { child } = this;
    if (child === undefined) return this.start();
    child.removeAllListeners("exit");
    child.once("exit", () => this.start());
    child.kill();
  }

  /** Ends this process once the run that is under way has said how far it came. `signal` is sent to it, if it has none yet. */
  end(signal?: NodeJS.Signals): void {
    if (this.child === undefined || this.isEnding) process.exit(130);
    this.isEnding = true;
    this.child.removeAllListeners("exit");
    this.child.once("exit", () => process.exit(130));
    if (signal !== undefined) this.child.kill(signal);
  }

  private start(): void {
    const [script, command, ...options] = this.argv;
    const asked = optionsIn({ ...process.env, TEST: undefined });
    // The keys are this process's.
    const stdio = ["ignore", "inherit", "inherit"] as const;
    this.child = spawn(process.execPath, [script, command, ...this.what, ...asked, ...options], { stdio: [...stdio] });
    this.child.once("exit", () => {
      this.child = undefined;
      const keys = process.stdin.isTTY ? "a: all tests  f: failed tests  Enter: again  q: quit" : "Ctrl-C: quit";
      say(line`\nWaiting for a change in ${shownLine(this.impl)}/\n${keys}\n`);
    });
  }
}

/** The tests among these whose latest result isn't a pass. */
function failedOf(names: readonly string[], impl: string): string[] {
  const latest = latestResults(impl);
  return names.filter((name) => latest[name] !== undefined && latest[name].verdict !== "pass");
}

function listenToKeys(rerun: Rerun, all: readonly string[], impl: string): void {
  if (!process.stdin.isTTY) return;
  process.stdin.setRawMode(true);
  emitKeypressEvents(process.stdin);
  process.stdin.on("keypress", (_: string, { name, ctrl }: Key) => {
    if (name === "q" || (ctrl && name === "c")) return rerun.end("SIGINT");
    if (name === "a") rerun.now(all);
    if (name === "return") rerun.now();
    if (name !== "f") return;
    const failed = failedOf(all, impl);
    if (failed.length === 0) say(line`No test failed the last time.`);
    else rerun.now(failed);
  });
}

/** What of the command line is passed on: the script, and the options of each run. */
interface Watched {
  /** Lab parts and scenarios, as typed. */
  what: readonly string[];
  impl: string;
  /** Only tests with this in their name. */
  name?: string;
}

/**
 * Runs the tests now and after each change. Never returns.
 * @param argv the command line, from the script on
 * @throws UsageError
 */
export function watch(argv: readonly string[], { what, impl, name }: Watched): Promise<never> {
  const folder = checkImpl(impl === DEFAULT_IMPL ? process.env.IMPL || impl : impl);
  const part = name ?? process.env.TEST;
  const named = chooseScenarios(what);
  const scenarios = part ? filterScenarios(named, part) : named;
  const all = scenarios.map((each) => `${each.lab}/${each.name}`);
  const rerun = new Rerun(
    all,
    argv.filter((word) => word !== "--watch" && !what.includes(word)),
    folder,
  );
  onSave(folder, () => rerun.now());
  // Ctrl-C reaches the run, too, where no keys are read.
  process.on("SIGINT", () => rerun.end());
  process.on("SIGTERM", () => rerun.end("SIGTERM"));
  listenToKeys(rerun, all, folder);
  rerun.now();
  return new Promise(() => undefined);
}
