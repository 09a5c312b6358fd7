/** `raftlab test … --watch`: reruns the tests after each change to the submission, reusing warm processes. */
import { join } from "node:path";
import { line, shownLine } from "../../base/text/shown";
import { projectRoot } from "../../base/kit-root";
import { fullName, labsIn } from "../../course/choose-tests";
import { defaultLabs } from "../../course/registry";
import { OWN_FOLDER, OWN_PREFIX } from "../../course/own-scenario";
import { resolveProtocol } from "../choose-protocol";
import { reportError } from "../ending";
import { latestResults } from "../latest-results";
import { isMine, ownFilesIn } from "../own/own-files";
import { onSave } from "./saves";
import { say } from "../say";
import { resolveSubmission } from "../submission";
import { SUPERSEDED, test, selectTests, type TestOptions } from "./test";
import { onKey, Session } from "./watch/session";
import { Pages } from "./watch/pages";
import { showKeys } from "./watch/screen";
import { guide } from "./watch/guide";

const KEYS = [
  { key: line`a`, label: line`all tests` },
  { key: line`f`, label: line`failed tests` },
];

/** Restarts the tests on request, aborting any round that is still running. */
class Rerunner {
  readonly session: Session;
  private readonly pages = new Pages();
  private isTesting = false;

  constructor(
    private selectors: readonly string[],
    private readonly options: TestOptions,
    private readonly folder: string,
  ) {
    this.session = new Session(options);
  }

  /** Starts a new round with these tests, or with the previous ones by default. */
  restart(selectors = this.selectors): void {
    this.selectors = selectors;
    this.session.start((signal) => this.runRound(signal));
  }

  showMore(): void {
    if (this.isTesting || this.pages.keys.length === 0) return;
    this.pages.showMore();
    this.pages.end();
    this.showKeys();
  }

  private showKeys(): void {
    showKeys([...this.pages.keys, ...KEYS]);
  }

  private async runRound(signal: AbortSignal): Promise<void> {
    const keys = process.stdin.isTTY ? "a: all tests  f: failed tests  Enter: rerun  q: quit" : "Ctrl-C: quit";
    // A terminal has no rows to spare, so it gets only the line of keys.
    const footer = process.stdout.isTTY ? line`` : line`Waiting for a change in ${shownLine(this.folder)}/\n${keys}\n`;
    this.isTesting = true;
    this.pages.beginRound();
    await test(this.selectors, this.options, { warm: this.session.warm, signal, footer }).catch(reportError);
    this.pages.end();
    this.isTesting = false;
    if (signal.reason === SUPERSEDED) say(line`\nRestarting the tests.\n`);
    if (signal.aborted) return;
    if (process.stdout.isTTY) this.showKeys();
    else say(footer);
  }
}

function findFailedTests(names: readonly string[], impl: string): string[] {
  const latest = latestResults(impl);
  const candidates = isMine(names) ? Object.keys(latest).filter((name) => name.includes(`/${OWN_PREFIX}`)) : names;
  return candidates.filter((name) => latest[name] !== undefined && latest[name].verdict !== "pass");
}

function listenToKeys(rerun: Rerunner, all: readonly string[], impl: string): void {
  onKey((name) => {
    rerun.session.press(name, () => rerun.restart());
    if (name === "m") rerun.showMore();
    if (name === "a") rerun.restart(all);
    if (name === "return") rerun.restart();
    if (name !== "f") return;
    const failed = findFailedTests(all, impl);
    if (failed.length === 0) say(line`No tests failed last time.`);
    else rerun.restart(failed);
  });
}

/** Runs the tests now and after each change. Never returns. @throws UsageError */
export function watch(selectors: readonly string[], options: TestOptions): Promise<never> {
  const tests = isMine(selectors) ? undefined : selectTests(selectors, options);
  const folder = resolveSubmission(
    options.impl,
    resolveProtocol(tests === undefined ? defaultLabs() : labsIn(tests), options),
  );
  const all = tests?.map(fullName) ?? selectors;
  const rerun = new Rerunner(all, { ...options, beyond: false }, folder);
  onSave(folder, () => rerun.restart());
  if (isMine(selectors) || all.some((name) => name.includes(`/${OWN_PREFIX}`)))
    onSave(join(projectRoot(), OWN_FOLDER), () => rerun.restart(), ownFilesIn);
  listenToKeys(rerun, all, folder);
  rerun.restart();
  return new Promise(() => undefined);
}

/**
 * Runs `make watch`, which follows the lab parts and their lab steps (the suggested order of work). A student's own
 * tests have neither. Never returns. @throws UsageError
 */
export function watchPartByPart(selectors: readonly string[], options: TestOptions): Promise<never> {
  return (isMine(selectors) ? watch : guide)(selectors, options);
}
