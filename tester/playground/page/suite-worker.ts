/** The page's client for the suite worker. It starts tests and hand-driven runs, and can stop them at any time. */
import type { TestRequest, Assets, DriveRequest, DriveResult, FromDriver, FromSuite, ToSuite } from "../messages";
import { startWorker } from "../start-worker";

export class SuiteWorker {
  private worker: Worker;
  /** The callbacks of the hand-driven runs that are waiting for a reply, oldest first. */
  private readonly pendingDrives: ((result: DriveResult) => void)[] = [];

  constructor(
    private readonly assets: Assets,
    private readonly onMessage: (message: FromSuite) => void,
  ) {
    this.worker = this.start();
  }

  test(asked: TestRequest): void {
    this.worker.postMessage({ kind: "test", asked } satisfies ToSuite);
  }

  /** Asks for the page of one of the latest tests. A worker that was stopped no longer has it. */
  askForPage(name: string): void {
    this.worker.postMessage({ kind: "page", name } satisfies ToSuite);
  }

  drive(asked: DriveRequest): Promise<DriveResult> {
    this.worker.postMessage({ kind: "drive", asked } satisfies ToSuite);
    return new Promise((resolve) => this.pendingDrives.push(resolve));
  }

  /** Kills the worker and its runners, and starts a new worker. */
  stop(): void {
    this.worker.terminate();
    for (const answer of this.pendingDrives.splice(0)) answer({ problem: "Stopped." });
    this.worker = this.start();
  }

  private start(): Worker {
    const worker = startWorker(this.assets.worker, "suite");
    worker.addEventListener("message", ({ data }: MessageEvent<FromSuite | FromDriver>) =>
      data.kind === "driven" ? this.pendingDrives.shift()?.(data.driven) : this.onMessage(data),
    );
    worker.postMessage({ kind: "assets", assets: this.assets } satisfies ToSuite);
    return worker;
  }
}
