/**
 * Starts one of the kit's programs with the code that V8 compiled last time. The launcher requires this file first, and
 * a child gets it as an option: `node --require=cached-start.js PROGRAM`.
 *
 * A startup snapshot would save up to 60 % of a type check. But it takes 3 s to build, which each of Gradescope's
 * containers would pay, and Node can't put `perf_hooks` into one, which TypeScript uses.
 */
import { basename, dirname, join } from "node:path";
import { isMainThread } from "node:worker_threads";
import { projectRoot } from "../kit-root";
import { BUILT } from "../outputs";
import { CodeCache, routeRequireThroughCache, WARMED_UP } from "./code-cache";
import { optimizeLate } from "./optimize-late";

const [, path = "", command = ""] = process.argv;
const program = basename(path, ".js");

/**
 * Each command calls different functions, so it gets its own cache. So does each Node setup, or V8 would reject the
 * code.
 */
const cacheName = /^(cli|raftlab(\.cjs)?)$/.test(program) && /^[a-z-]{1,20}$/.test(command) ? command : program;
const engine = `${process.version}-${process.arch}-${process.execArgv.length}`;
const cache = new CodeCache(join(projectRoot(), BUILT, "cache", `${cacheName}-${engine}.code`));

// These commands run most of their own code only briefly, while their children need the cores for the runs.
if (cacheName === "shrink" || cacheName === "test") optimizeLate();

/** The packages to cache. Others are left out, because they may use `import()`, which fails in cached code. */
const PACKAGES = /[\\/]node_modules[\\/](esbuild|typescript)[\\/]lib[\\/]/;

const shouldCache = (file: string): boolean => basename(dirname(file)) === BUILT || PACKAGES.test(file);

// A worker process compiles all its functions up front, and saves the cache before it receives a submission. Other
// programs compile lazily, so they save the cache at exit.
if (/^(live-)?child$/.test(program)) routeRequireThroughCache(cache, shouldCache, () => cache.save());
else if (isMainThread) {
  routeRequireThroughCache(cache, shouldCache);
  for (const event of ["exit", WARMED_UP]) process.once(event, () => cache.save());
}

// Drop this preload from the options: forked processes would inherit it, and they may not be raftlab programs.
process.execArgv = process.execArgv.filter((word) => !word.includes(basename(__filename)));
