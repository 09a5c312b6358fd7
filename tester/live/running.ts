/**
 * Lets other commands find and control the cluster that is running in a data folder. Only one cluster can run in a
 * folder.
 */
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { request, type IncomingMessage, type RequestOptions } from "node:http";
import { join } from "node:path";
import { text as readStream } from "node:stream/consumers";
import { systemCode, withFile } from "../base/machine-error";
import { readJson } from "../base/read-text";

/** The HTTP port of a running cluster, and the secret that its control routes require. */
export interface RunningCluster {
  port: number;
  secret: string;
}

const FILE = "running.json";

export function writeRunningFile(data: string, running: RunningCluster): void {
  const file = join(data, FILE);
  withFile(file, () => writeFileSync(file, JSON.stringify(running), { mode: 0o600 }));
}

export function removeRunningFile(data: string): void {
  rmSync(join(data, FILE), { force: true });
}

/** Returns the port and secret that a data folder's cluster stored. The cluster may have crashed since then. */
export function readRunningFile(data: string): RunningCluster | undefined {
  const file = join(data, FILE);
  return existsSync(file) ? (readJson(file) as RunningCluster) : undefined;
}

/** Sends a command to a data folder's cluster. Returns undefined if no cluster is running. */
export async function ask(
  data: string,
  verb: string,
  args: readonly string[],
): Promise<{ isDone: boolean; text: string } | undefined> {
  const running = readRunningFile(data);
  if (running === undefined) return undefined;
  const { port, secret } = running;
  const path = ["control", verb, ...args].map(encodeURIComponent).join("/");
  const headers = { "x-secret": secret };
  try {
    // Use a new connection. `fetch` uses keep-alive, which doesn't work under Wine.
    const { status, text } = await send({ port, method: "POST", path: `/${path}`, headers, agent: false });
    return { isDone: status === 200, text: text.trimEnd() };
  } catch (error) {
    if (systemCode(error) === "ECONNREFUSED") return undefined; // The cluster crashed and left its file behind.
    throw error;
  }
}

/** Sends a request to a cluster on this machine. It rejects if the connection breaks. */
export async function send(options: RequestOptions, body = ""): Promise<{ status: number; text: string }> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request({ ...options, host: "127.0.0.1" }, resolve)
      .on("error", reject)
      .end(body);
  });
  return { status: response.statusCode!, text: await readStream(response) };
}
