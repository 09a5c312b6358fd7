/** What Node has on its global object and a browser hasn't, as far as the kit uses it: esbuild puts it where it is named. */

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

/** A task of its own, after all microtasks, and without the delay of a timer. */
export function setImmediate(callback: () => void): void {
  waiting.push(callback);
  port2.postMessage(undefined);
}
