/** `raftlab test … --watch`: reruns the tests after each change to the submission, reusing warm processes. */
import { join } from "node:path";
import { emitKeypressEvents, type Key } from "node:readline";
import { line, shownLine } from "../../base/text/shown";
import { projectRoot } from "../../base/kit-root";
import { fullName } from "../../course/choose-tests";
import { OWN_FOLDER, OWN_PREFIX } from "../../course/own-scenario";
import { confinementFrom } from "../../run/sandbox/choose-confinement";
import { WarmChecker } from "../../run/gate/warm-checker";
import { WarmProcesses } from "../../run/suite-in-children";
import { explain } from "../ending";
import { latestResults } from "../latest-results";
import { isMine, ownFilesIn } from "../own/own-files";
import { onSave } from "./saves";
import { say, whenPrinted } from "../say";
import { checkImpl } from "../submission";
import { SUPERSEDED, test, testsAskedFor, type TestOptions } from "./test";
import { INTERRUPTED } from "../interrupt";

/** Restarts the tests on request, aborting any round that is still running. */
class Rerun {
  private readonly warm: WarmProcesses;
  private controller = new AbortController();
  /** Resolves when the latest round has finished. */
  private ended = Promise.resolve();
  private isEnding = false;

  constructor(
    private what: readonly string[],
    private readonly options: TestOptions,
    private readonly folder: string,
  ) {
    this.warm = new WarmProcesses(confinementFrom(options.sandbox, options.memory).confinement, new WarmChecker());
  }

  /** Starts a new round with these tests, or with the previous ones by default. */
  now(what = this.what): void {
    if (this.isEnding) return;
    this.what = what;
    this.controller.abort(SUPERSEDED);
    this.controller = new AbortController();
    const { signal } = this.controller;
    this.ended = this.ended.then(() => this.round(signal));
  }

  /** Aborts the current round, and exits once it has printed its partial results. */
  end(): void {
    if (this.isEnding) process.exit(INTERRUPTED);
    this.isEnding = true;
    this.controller.abort();
    void this.ended.then(() => whenPrinted(() => process.exit(INTERRUPTED)));
  }

  private async round(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    const keys = process.stdin.isTTY ? "a: all tests  f: failed tests  Enter: rerun  q: quit" : "Ctrl-C: quit";
    const footer = line`Waiting for a change in ${shownLine(this.folder)}/\n${keys}\n`;
    await test(this.what, this.options, { warm: this.warm, signal, footer }).catch(explain);
    if (signal.reason === SUPERSEDED) say(line`\nRestarting the tests.\n`);
    if (!signal.aborted) say(footer);
  }
}

function failedOf(names: readonly string[], impl: string): string[] {
  const latest = latestResults(impl);
  const meant = isMine(names) ? Object.keys(latest).filter((name) => name.includes(`/${OWN_PREFIX}`)) : names;
  return meant.filter((name) => latest[name] !== undefined && latest[name].verdict !== "pass");
}

function listenToKeys(rerun: Rerun, all: readonly string[], impl: string): void {
  if (!process.stdin.isTTY) return;
  process.stdin.setRawMode(true);
  emitKeypressEvents(process.stdin);
  process.stdin.on("keypress", (_: string, { name, ctrl }: Key) => {
    if (name === "q" || (ctrl && name === "c")) return rerun.end();
    if (name === "a") rerun.now(all);
    if (name === "return") rerun.now();
    if (name !== "f") return;
    const failed = failedOf(all, impl);
    if (failed.length === 0) say(line`No tests failed last time.`);
    else rerun.now(failed);
  });
}

/** Runs the tests now and after each change. Never returns. @throws UsageError */
export function watch(what: readonly string[], options: TestOptions): Promise<never> {
  const folder = checkImpl(options.impl);
  const all = isMine(what) ? what : testsAskedFor(what, options).map(fullName);
  const rerun = new Rerun(all, { ...options, beyond: false }, folder);
  onSave(folder, () => rerun.now());
  if (isMine(what) || all.some((name) => name.includes(`/${OWN_PREFIX}`)))
    onSave(join(projectRoot(), OWN_FOLDER), () => rerun.now(), ownFilesIn);
  process.on("SIGINT", () => rerun.end());
  process.on("SIGTERM", () => rerun.end());
  listenToKeys(rerun, all, folder);
  rerun.now();
  return new Promise(() => undefined);
}
