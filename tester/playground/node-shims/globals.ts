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
const { port1, port2 } = new MessageChannel();
port1.onmessage = () => waiting.shift()!();

/** Runs the callback in a new task, after all microtasks and without the minimum delay of `setTimeout`. */
export function setImmediate(callback: () => void): void {
  waiting.push(callback);
  port2.postMessage(undefined);
}
