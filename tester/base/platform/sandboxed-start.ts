/**
 * Starts a program in a sandbox with code that V8 has compiled before: `node --require=sandboxed-start.js PROGRAM`.
 *
 * The sandbox allows no writing, so the cache is written beforehand, by starting the program once outside the sandbox
 * and without a submission (run/sandbox/sandbox-cache.ts).
 */
import { basename } from "node:path";
import { CodeCache, routeRequireThroughCache, sandboxCacheOf } from "./code-cache";

const heapMb = /--max-old-space-size=(\d+)/.exec(process.execArgv.join())?.[1] ?? "";
// Modules go by their base names, because a sandbox changes their paths, and must not reveal the real ones.
const cache = new CodeCache(sandboxCacheOf(process.argv[1], heapMb), basename);
routeRequireThroughCache(cache, () => true);

const isSandboxed = "permission" in process;
if (!isSandboxed) process.once("exit", () => cache.save());
