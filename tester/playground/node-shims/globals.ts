/** Replacements for the Node globals that the kit uses. esbuild injects them into the browser's bundles. */

// WebKit lacks this symbol, and QuickJS's package needs it to report an exception.
(Symbol as { dispose?: symbol }).dispose ??= Symbol.for("Symbol.dispose");

export const process = {
  argv: [] as string[],
  env: {} as Record<string, string | undefined>,
  platform: "browser",
  versions: { node: "0" },
  cwd: () => "/",
  on: () => undefined,
  cpuUsage: () => ({ user: performance.now() * 1_000, system: 0 }),
};

const encoder = new TextEncoder();

export const Buffer = {
  byteLength: (text: string) => (/[^ -~]/.test(text) ? encoder.encode(text).length : text.length),
};

const waiting: (() => void)[] = [];
const MARK = "immediate";

new PerformanceObserver(() => {
  // Several marks may share one call, and others, such as TypeScript, may set marks too.
  const callback = waiting.shift();
  if (waiting.length > 0) queueTask();
  callback?.();
}).observe({ type: "mark" });

/**
 * An observer of marks is called in a task of its own, within 20 µs. The usual way, a MessageChannel, takes forty times
 * as long in WebKit, which sends each message through another process.
 */
function queueTask(): void {
  performance.mark(MARK);
  performance.clearMarks(MARK);
}

/** Runs the callback in a new task, after all microtasks and without the minimum delay of `setTimeout`. */
export function setImmediate(callback: () => void): void {
  if (waiting.push(callback) === 1) queueTask();
}
