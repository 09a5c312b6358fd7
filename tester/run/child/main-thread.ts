import { Session, type Debugger } from "node:inspector";
import type { PausedPosition } from "./common-frames";

/** The timeout for one sample. Native code can't be paused, so such a sample is empty. */
const SAMPLE_LIMIT_MS = 1_000;

/** Samples this process's main thread from another thread. V8's debugger pauses it briefly, whatever it is doing. */
export class MainThread {
  private readonly session = new Session();
  /**
   * The ids of the matching scripts. A frame's `url` is empty unless the script's name is a URL, which `submission.js`
   * isn't.
   */
  private readonly scripts = new Set<string>();
  private onSample: ((places: PausedPosition[]) => void) | undefined;

  /** @param script the name of the script to report positions in */
  constructor(script: string) {
    this.session.connectToMainThread();
    this.session.on("Debugger.scriptParsed", ({ params: { scriptId, url } }) => {
      if (url === script) this.scripts.add(scriptId);
    });
    this.session.on("Debugger.paused", ({ params }) => this.onPaused(params.callFrames));
    this.session.post("Debugger.enable");
  }

  /**
   * Returns the script's stack frames, innermost first. If the script isn't running, waits until it is. Empty if the
   * thread can't be paused.
   */
  sample(): Promise<PausedPosition[]> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.onSample?.([]), SAMPLE_LIMIT_MS);
      this.onSample = (places) => {
        clearTimeout(timer);
        this.onSample = undefined;
        resolve(places);
      };
      this.session.post("Debugger.pause");
    });
  }

  /**
   * Detaches the debugger, because V8 lets the heap exceed its limit while one is attached. The sampling thread must
   * stay alive for a while afterward, or Node aborts.
   */
  disconnect(): void {
    this.session.disconnect();
  }

  /**
   * If the thread paused between two promise callbacks, the stack has no script code, so this steps into the next
   * callback. It also resumes a pause whose sample has timed out, or the thread would hang forever without using CPU
   * time.
   */
  private onPaused(frames: Debugger.CallFrame[]): void {
    const places = this.positionsOf(frames);
    if (this.onSample !== undefined && places.length === 0) return this.session.post("Debugger.stepInto");
    // Answer only after the thread has resumed. If the next pause were requested any earlier, the request would be
    // lost.
    this.session.once("Debugger.resumed", () => this.onSample?.(places));
    this.session.post("Debugger.resume");
  }

  private positionsOf(frames: Debugger.CallFrame[]): PausedPosition[] {
    return frames
      .filter(({ location }) => this.scripts.has(location.scriptId))
      .map(({ functionName, location, functionLocation }) => ({
        name: functionName,
        start: `${functionLocation?.lineNumber}:${functionLocation?.columnNumber}`,
        line: location.lineNumber + 1,
        column: (location.columnNumber ?? 0) + 1,
      }));
  }
}
