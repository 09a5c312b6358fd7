/**
 * `make watch`: guides a student through the labs. It tracks the current lab part and lab step (a stage in the
 * suggested order of work), tests them after each save, and shows one failure at a time.
 *
 * A round has up to three stages: a fast check of the lab steps' tests, a final check of all the part's tests with
 * added faults, and a recheck of earlier parts if the code has changed since they passed.
 */
import { line, type Shown } from "../../../base/text/shown";
import { AFTER_STEPS } from "../../../course/order-of-work";
import { currentScope, useScope } from "../../../course/registry";
import { labStepOfRun } from "../../../run/order/step-of-run";
import { EXIT } from "../../../run/outcome";
import { reportError } from "../../ending";
import { say } from "../../say";
import { rehearseUntil } from "../rehearse";
import { onSave } from "../saves";
import type { TestOptions } from "../test";
import { actionsFor, type Action } from "./actions";
import { checkAll, checkOwnRuns, testsInLabSteps, type CheckContext, type PartStatus } from "./check-part";
import { Pages } from "./pages";
import {
  currentPart,
  isBuiltOn,
  savedRunsOf,
  partsToRecheck,
  partsToWatch,
  programOf,
  type WatchedPart,
} from "./parts";
import { clearScreen, pageHeading, showKeys, showPassed, showTesting, showWarnings } from "./screen";
import { onKey, onResize, Session } from "./session";
import type { ExplainedResult } from "../../../explain/explain";

class Guide {
  private readonly session: Session;
  private part: WatchedPart;
  /**
   * The part whose lab steps all passed in the last round. Its next round skips the fast check, since the final check
   * covers those tests too.
   */
  private inFinalCheck: WatchedPart | undefined;
  /** What the keys do now. There are none while tests run. */
  private actions: Action[] = [];
  /** The outcome on the screen. There is none while tests run. */
  private status: PartStatus | undefined;
  private readonly pages = new Pages();
  private readonly suites: CheckContext["suites"] = [];
  private isActionRunning = false;

  constructor(
    private readonly parts: readonly WatchedPart[],
    private readonly options: TestOptions,
  ) {
    this.part = currentPart(parts, options);
    this.session = new Session(options);
  }

  /** @param skipsPassed whether to go on to the next part by itself, rather than wait for a key */
  test({ skipsPassed = !process.stdin.isTTY } = {}): void {
    this.actions = [];
    this.pages.forget();
    this.start(async (signal) => {
      const context = { options: this.options, warm: this.session.warm, signal, suites: this.suites };
      while ((await this.runRound(context, skipsPassed)) === "passed" && skipsPassed && this.next !== undefined)
        this.part = this.next;
    });
  }

  press(key: string): void {
    const action = this.actions.find((each) => each.key === key);
    // An empty task only ends the action, which then shows what it has found so far.
    if (key === "ctrl-c" && this.isActionRunning) this.start(() => Promise.resolve());
    else if (key === "return") this.test();
    else if (key === "m" && this.pages.keys.length > 0) this.start(() => this.showMore());
    else if (action !== undefined) this.start((signal) => this.runAction(action, signal));
    else this.session.press(key, () => this.test());
  }

  /**
   * A failure is laid out for the screen's size, so a resize reruns the tests to show it again. It doesn't interrupt a
   * round or an action, such as a search.
   */
  resize(): void {
    if (!this.isActionRunning && this.status?.kind === "unfinished") this.test();
  }

  private get next(): WatchedPart | undefined {
    return this.parts.at(this.parts.indexOf(this.part) + 1);
  }

  private get heading(): Shown[] {
    const { status } = this;
    return status?.kind === "unfinished" ? pageHeading(status.headlines, status.first) : [];
  }

  private showMore(): Promise<void> {
    this.pages.end();
    say(line``);
    this.pages.showMore(this.heading);
    return Promise.resolve();
  }

  /** Replaces the running task with this one, and then shows the available keys. */
  private start(task: (signal: AbortSignal) => Promise<void>): void {
    this.session.start(async (signal) => {
      await task(signal).catch(reportError);
      if (!signal.aborted) {
        this.pages.end();
        showKeys([...this.pages.keys, ...this.actions]);
      }
      await Promise.all(this.suites.splice(0)).catch(reportError);
    });
  }

  private async runAction(action: Action, signal: AbortSignal): Promise<void> {
    this.isActionRunning = true;
    this.pages.end();
    say(line``);
    this.pages.begin(action.key);
    try {
      const text = await action.run(signal);
      if (!text) return;
      this.pages.begin(action.key, this.heading);
      say(text);
    } finally {
      this.isActionRunning = false;
    }
  }

  private async runRound(context: CheckContext, skipsPassed: boolean): Promise<PartStatus["kind"]> {
    this.actions = [];
    this.status = undefined;
    this.pages.beginRound();
    clearScreen();
    const partStatus = await this.checkPart(context);
    const status = partStatus.kind === "passed" ? ((await this.recheckEarlier(context)) ?? partStatus) : partStatus;
    if (context.signal.aborted) return "undecided";
    this.status = status;
    if (status.kind === "unfinished") {
      // `AFTER_STEPS` means that the failed run belongs to no lab step, only to the final check.
      this.inFinalCheck = labStepOfRun(status.first.shown!) === AFTER_STEPS ? this.part : undefined;
      this.actions = actionsFor(status.first, programOf(this.part, this.options).impl);
      if (this.canSkip(status.first)) this.actions.push(...this.nextPartActions(line`skip this part`));
    }
    if (status.kind === "passed") {
      // The result belongs on a terminal's first page, and at the end of a file.
      if (!process.stdout.isTTY) showWarnings(status.warnings);
      const isStaying = !skipsPassed || this.next === undefined || !process.stdout.isTTY;
      showPassed(this.part, this.next, this.options, { isStaying, page: status.page });
      if (process.stdout.isTTY) showWarnings(status.warnings);
      this.actions = [
        { key: line`g`, label: line`rehearse`, run: (signal) => this.rehearse(signal) },
        ...this.nextPartActions(line`next part`),
      ];
    }
    return status.kind;
  }

  private async checkPart(context: CheckContext): Promise<PartStatus> {
    const { part } = this;
    showTesting(part.lab, this.options.impl);
    const stepTests = testsInLabSteps(part.tests);
    // The final check starts with the saved runs of earlier failures, which would hide a lab step that has broken.
    if (stepTests.length > 0 && (this.inFinalCheck !== part || savedRunsOf(part, this.options).length > 0)) {
      const status = await checkOwnRuns(stepTests, context);
      if (status.kind !== "passed") return status;
      this.inFinalCheck = part;
      showTesting(part.lab, this.options.impl, line` in full, as a final check`);
    }
    return checkAll(part.tests, context);
  }

  /** If the student's new work has broken an earlier part, goes back to that part and returns its status. */
  private async recheckEarlier(context: CheckContext): Promise<PartStatus | undefined> {
    for (const part of await partsToRecheck(this.part.lab, this.parts, this.options)) {
      showTesting(part.lab, this.options.impl, line` again, because your code has changed`);
      const status = await checkAll(part.tests, context);
      if (status.kind === "unfinished") this.part = part;
      if (status.kind !== "passed") return status;
    }
    return undefined;
  }

  /**
   * Whether to offer skipping this part: the student hasn't begun its first lab step, and the next part doesn't need
   * it. The student's course may leave such a part out.
   */
  private canSkip({ verdict, shown: run }: ExplainedResult): boolean {
    const isUntouched = verdict === "not-started" && labStepOfRun(run!) === 0;
    return isUntouched && this.next !== undefined && !isBuiltOn(this.next.lab, this.part.lab, this.options);
  }

  /** Returns the key for the next part, if there is one. */
  private nextPartActions(label: Shown): Action[] {
    const { next } = this;
    if (next === undefined) return [];
    const run = (): void => {
      this.part = next;
      this.test();
    };
    return [{ key: line`n`, label, run }];
  }

  /** A rehearsal saves its failure, so the next round shows it with the usual keys. */
  private async rehearse(signal: AbortSignal): Promise<void> {
    // A rehearsal switches to the set of tests that the grader counts, so restore the current one afterward.
    const scope = currentScope();
    const exitCode = await rehearseUntil(() => signal, [this.part.lab], this.options).finally(() => useScope(scope));
    if (exitCode === EXIT.fail && !signal.aborted)
      this.actions = [{ key: line`Enter`, label: line`work on this failure`, run: () => this.test() }];
  }
}

/** Never returns. @throws UsageError */
export function guide(selectors: readonly string[], options: TestOptions): Promise<never> {
  const parts = partsToWatch(selectors, options);
  const watcher = new Guide(parts, options);
  // Each protocol has its own starter.
  for (const folder of new Set(parts.map((part) => programOf(part, options).impl)))
    onSave(folder, () => watcher.test());
  onKey((key) => watcher.press(key));
  onResize(() => watcher.resize());
  watcher.test({ skipsPassed: true });
  return new Promise(() => undefined);
}
