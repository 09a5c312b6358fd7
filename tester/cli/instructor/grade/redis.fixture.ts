/** Test helper that runs a redis-server on loopback. */
import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { mkdirSync } from "node:fs";
import { connect, createServer, type AddressInfo } from "node:net";

export const HAS_REDIS = spawnSync("redis-server", ["--version"]).status === 0;

const LOOK_EVERY_MS = 50;

export function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });
}

/**
 * Starts Redis and resolves once it accepts connections.
 *
 * @param data the folder where it logs every command; without one, nothing is persisted
 */
export async function startRedis(port: number, data?: string, password = ""): Promise<ChildProcess> {
  if (data !== undefined) mkdirSync(data, { recursive: true });
  const kept = data === undefined ? [] : ["--appendonly", "yes", "--appendfsync", "always", "--dir", data];
  const args = ["--port", String(port), "--bind", "127.0.0.1", "--save", "", "--requirepass", password, ...kept];
  const server = spawn("redis-server", args, { stdio: "ignore" });
  await until(() => answers(port));
  return server;
}

function answers(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1", () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", () => resolve(false));
  });
}

/** Sends `signal` and resolves when the process has exited. */
export function endProcess(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve();
  return new Promise((resolve) => {
    child.on("close", () => resolve());
    child.kill(signal);
  });
}

/** Resolves when `isSo` returns true. */
export async function until(isSo: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isSo())) await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
}
