/** Runs the tasks of a watch mode one at a time, and listens for the keys and signals that start or end them. */
import { emitKeypressEvents, type Key } from "node:readline";
import { system } from "../../../base/platform/system";
import { line } from "../../../base/text/shown";
import { WarmChecker } from "../../../run/gate/warm-checker";
import { chooseConfinement } from "../../../run/sandbox/choose-confinement";
import { EXIT } from "../../../run/outcome";
import { WarmProcesses } from "../../../run/suite-in-children";
import { INTERRUPTED } from "../../interrupt";
import { endPage, print, whenPrinted } from "../../say";
import { SUPERSEDED, type TestOptions } from "../test";
import { Reloader } from "./reload";

/** It must handle its own errors. */
type Task = (signal: AbortSignal) => Promise<void>;

export class Session {
  readonly warm: WarmProcesses;
  private controller = new AbortController();
  /** Resolves when the latest task has finished. */
  private ended = Promise.resolve();
  private isEnding = false;
  private latest: Task = () => Promise.resolve();
  private readonly reloader = new Reloader(() => this.start(this.latest));
  private readonly onInterrupt = (): void => this.end();

  constructor({ sandbox, memory, checker }: TestOptions) {
    this.warm = new WarmProcesses(chooseConfinement(sandbox, memory).confinement, checker ?? new WarmChecker());
    process.on("SIGINT", this.onInterrupt);
    process.on("SIGTERM", this.onInterrupt);
  }

  /** Aborts the current task, and starts this one once that has finished. */
  start(task: Task): void {
    if (this.isEnding) return;
    this.controller.abort(SUPERSEDED);
    this.controller = new AbortController();
    const { signal } = this.controller;
    this.latest = task;
    this.ended = this.ended.then(() => (signal.aborted ? undefined : this.run(task, signal)));
  }

  /** No task runs with tests that have changed since they were loaded. */
  private run(task: Task, signal: AbortSignal): Promise<void> {
    return this.reloader.isStale ? this.reloader.reload(signal, () => this.warm.close()) : task(signal);
  }

  /** Handles the keys that quit or suspend. Quitting is how a watch mode should end, so make reports no error. */
  press(key: string, onResumed: () => void): void {
    if (["q", "ctrl-c", "ctrl-d"].includes(key)) this.end(EXIT.pass);
    if (key !== "ctrl-z" || !system.canStopProcesses) return;
    // The current task ends first, or its time limits would count the pause.
    this.start(() => {
      // In the background, the return to raw mode stops the job again, so no listener would ever run.
      process.off("SIGINT", this.onInterrupt).off("SIGTERM", this.onInterrupt);
      suspend();
      process.on("SIGINT", this.onInterrupt).on("SIGTERM", this.onInterrupt);
      onResumed();
      return Promise.resolve();
    });
  }

  /** Aborts the current task, and exits once it has printed its partial results. */
  private end(exitCode: number = INTERRUPTED): void {
    if (this.isEnding) process.exit(exitCode);
    this.isEnding = true;
    // No key can ask for the rest of a page any more.
    print(endPage() ?? line``);
    this.controller.abort();
    void this.ended.then(() => whenPrinted(() => process.exit(exitCode)));
  }
}

/** Stops the whole job, with make or npm, as a terminal does outside raw mode. Returns when the job continues. */
function suspend(): void {
  process.stdin.setRawMode(false);
  process.kill(0, "SIGTSTP");
  process.stdin.setRawMode(true);
}

/** Dragging a window's edge resizes it many times. */
const RESIZE_MS = 200;

export function onResize(onResized: () => void): void {
  let timer: NodeJS.Timeout | undefined;
  process.stdout.on("resize", () => {
    clearTimeout(timer);
    timer = setTimeout(onResized, RESIZE_MS);
  });
}

/** Reports each key by a name such as `q`, `return` or `ctrl-c`. Without a terminal, there are no keys. */
export function onKey(onPressed: (name: string) => void): void {
  if (!process.stdin.isTTY) return;
  process.stdin.setRawMode(true);
  emitKeypressEvents(process.stdin);
  process.stdin.on("keypress", (_: string, { name = "", ctrl }: Key) => onPressed(ctrl ? `ctrl-${name}` : name));
}
