/** The differences between Linux, macOS and Windows. No other TypeScript source checks the operating system. */

export interface System {
  name: "Linux" | "macOS" | "Windows";
  /** The source of another process's CPU and memory use: /proc, the ps command, or none. */
  usageFrom: "proc" | "ps" | "nobody";
  /** Whether the system has namespaces for a strict sandbox, and can signal a child when its parent dies. */
  hasNamespaces: boolean;
  /** Whether one signal can kill a process and all its descendants. */
  hasProcessGroups: boolean;
  /** Whether the system supports SIGSTOP and SIGCONT. */
  canStopProcesses: boolean;
  /** Whether a folder can be opened and flushed to disk. */
  syncsFolders: boolean;
  /** The environment variables that Node needs in order to start. */
  neededVariables: readonly string[];
  /** The command that opens a file in its usual application. */
  opener: string;
}

const UNIX = { hasProcessGroups: true, canStopProcesses: true, syncsFolders: true, neededVariables: [] } as const;

const SYSTEMS: Readonly<Record<string, System>> = {
  linux: { ...UNIX, name: "Linux", usageFrom: "proc", hasNamespaces: true, opener: "xdg-open" },
  darwin: { ...UNIX, name: "macOS", usageFrom: "ps", hasNamespaces: false, opener: "open" },
  win32: {
    name: "Windows",
    usageFrom: "nobody",
    hasNamespaces: false,
    hasProcessGroups: false,
    canStopProcesses: false,
    syncsFolders: false,
    neededVariables: ["SystemRoot"],
    opener: "explorer",
  },
};

/**
 * The current operating system. Any other Unix is treated like macOS. To test another system's code paths on Linux, set
 * `RAFTLAB_SYSTEM` to `darwin` or `win32`.
 */
export const system: System = SYSTEMS[process.env.RAFTLAB_SYSTEM || process.platform] ?? SYSTEMS.darwin;

export function neededVariables(): NodeJS.ProcessEnv {
  return Object.fromEntries(system.neededVariables.map((name) => [name, process.env[name]]));
}

/**
 * Returns the path of esbuild's binary in node_modules. It ignores `RAFTLAB_SYSTEM`, because only the native binary can
 * run.
 */
export function esbuildProgram(): string {
  const file = process.platform === "win32" ? "esbuild.exe" : "bin/esbuild";
  return `@esbuild/${process.platform}-${process.arch}/${file}`;
}
