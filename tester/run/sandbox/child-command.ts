/**
 * Describes each of the kit's child processes (runs, live servers, the type check and the compiler): its script, the
 * files that it may read, and its limits. launch.ts turns a description into a sandboxed command line.
 */
import { BUILT, builtPath, type OutputName } from "../../base/outputs";
import { esbuildProgram } from "../../base/platform/system";
import { DECLARATIONS } from "../../submission/type-check/declarations";

/** Describes one of the kit's tools that handles student code, and the resources that it needs. */
export interface ChildCommand {
  script: OutputName;
  args: readonly string[];
  kit: string;
  /** The paths that the tool reads, relative to the kit. Folders end in `/`. */
  reads: readonly string[];
  /** The submission's folder, if the tool reads it. Its path inside the sandbox is passed as the last argument. */
  folder?: string | undefined;
  /** An executable in the kit that the tool starts, and the environment variable that holds its path. */
  starts?: { path: string; variable: string };
  heapMb: number;
  /** The size of V8's stack, if it isn't the default of about 1,000 KB. */
  stackKb?: number;
  /** Tunes V8 for many short runs, with as few threads as possible, since there is already one child per core. */
  isForRuns?: boolean;
  /**
   * The kernel's limit on the process's data size. It is well above the parent's limit, which should fire first. Runs
   * have no such limit, because a server could catch a failed allocation and learn how much memory the others use.
   */
  dataMb?: number;
  /** The limit on processes and threads combined. */
  threads: number;
}

/** The paths checked when locating the kit's folder. They may not exist, but checking them must be permitted. */
const MANIFESTS = ["package.json", `${BUILT}/package.json`];

/** Enough for Node's own threads, with a few to spare. */
const THREADS = 24;
/** An allowance for address space that V8 reserves but that isn't resident. */
const SPARE_MB = 1_024;

/**
 * Returns the command that executes runs. The submission arrives as a message, so the child reads only the kit's code.
 */
export function runCommand(kit: string, args: readonly string[], limits: { heapMb: number }): ChildCommand {
  const reads = (["child.js", "inside.js", "watcher.js"] as const).map(builtPath);
  return {
    script: "child.js",
    args,
    kit,
    reads: [...reads, ...MANIFESTS],
    heapMb: limits.heapMb,
    isForRuns: true,
    threads: THREADS,
  };
}

/** The memory limit for type-checking or compiling. */
export const GATE_MEMORY_MB = 1_536;
const GATE_HEAP_MB = 1_024;

export function typecheckCommand(kit: string, args: readonly string[], folder: string | undefined): ChildCommand {
  const reads = [builtPath("typecheck-child.js"), "node_modules/typescript/", ...DECLARATIONS];
  return {
    script: "typecheck-child.js",
    args,
    kit,
    folder,
    reads: [...reads, ...MANIFESTS],
    heapMb: GATE_HEAP_MB,
    dataMb: GATE_MEMORY_MB + SPARE_MB,
    threads: THREADS,
  };
}

/** Enough for Node's threads and esbuild's, which are one per core plus a few. */
const COMPILE_THREADS = 160;

export function compileCommand(kit: string, args: readonly string[], folder: string): ChildCommand {
  // Pass esbuild the path of its binary, because Node's permission model blocks its search.
  const starts = { path: `node_modules/${esbuildProgram()}`, variable: "ESBUILD_BINARY_PATH" };
  const reads = [
    builtPath("compile-child.js"),
    builtPath("node-modules.js"),
    "node_modules/esbuild/",
    "tester/api.ts",
    starts.path,
  ];
  return {
    script: "compile-child.js",
    args,
    kit,
    folder,
    reads: [...reads, ...MANIFESTS],
    starts,
    heapMb: GATE_HEAP_MB,
    dataMb: GATE_MEMORY_MB + SPARE_MB,
    threads: COMPILE_THREADS,
  };
}
