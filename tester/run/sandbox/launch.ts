/** Builds the command line and environment that start a child command in a sandbox. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { builtPath } from "../../base/outputs";
import { packageFolder, packagePath } from "../../base/packages";
import { sandboxCacheOf } from "../../base/platform/code-cache";
import { neededVariables } from "../../base/platform/system";
import type { ChildCommand } from "./child-command";
import { cachedAbilities } from "./cached-abilities";
import { prlimitOptions } from "./kernel-limits";
import { parentDeathSignal } from "./parent-death-signal";
import { abilities, engineOptions } from "./node-abilities";
import { INNER_NODE, nodeFiles } from "./node-files";
import type { Sandbox, Tools } from "./sandbox";

export interface Launch {
  command: string;
  args: string[];
  env: NodeJS.ProcessEnv;
  /** Whether the command is a wrapper, and its child does the actual work. */
  isWrapped: boolean;
}

/** The paths inside a strict sandbox, which hides the host's own paths. */
const INNER_KIT = "/raftlab";
const INNER_FOLDER = "/submission";

/** The user and group id of strict children. It is `nobody` on every Linux. */
const NOBODY = 65_534;

const IN_PACKAGE = /^node_modules\/((?:@[^/]+\/)?[^/]+)(\/.*)$/;

/**
 * Returns a kit file's path as Node finds it and then, if different, its path with links resolved. A package may be
 * installed in a folder above the kit, and esbuild's binary next to esbuild. The strict sandbox mounts them all in the
 * kit's node_modules.
 */
function resolveKitPaths(kit: string, path: string): string[] {
  const [, name, rest] = IN_PACKAGE.exec(path) ?? [];
  if (name === undefined || kit === INNER_KIT) return [join(kit, path)];
  const from = name.startsWith("@esbuild/") ? (packageFolder("esbuild", kit) ?? kit) : kit;
  const found = [packagePath(name, from), packageFolder(name, from)];
  return [...new Set(found.map((folder) => (folder === undefined ? join(kit, path) : join(folder, rest))))];
}

/**
 * Returns the missing manifests that Node tries to read before it finds a package. That takes a
 * permission. yarn and pnpm leave such a nearer node_modules, without the package.
 */
function findMissingManifests(from: string, path: string): string[] {
  const manifest = join(from, path, "package.json");
  if (from === INNER_KIT || from === dirname(from) || existsSync(manifest)) return [];
  return [...(existsSync(join(from, "node_modules")) ? [manifest] : []), ...findMissingManifests(dirname(from), path)];
}

function resolveRealPath(kit: string, path: string): string {
  return resolveKitPaths(kit, path).at(-1)!;
}

/**
 * Returns a child's environment. It inherits only what Node needs to start. `kit` is the kit's path as the child sees
 * it.
 */
function environment({ starts }: ChildCommand, kit: string): NodeJS.ProcessEnv {
  const program = starts && { [starts.variable]: resolveRealPath(kit, starts.path) };
  return { TZ: "UTC", LC_ALL: "en_US.UTF-8", ...program, ...neededVariables() };
}

/** Returns the options for Node's permission model, which allow reading only these paths. */
function permissionOptions({ reads, folder, starts }: ChildCommand, kit: string): string[] {
  // Allowing a folder allows everything in it.
  const packages = reads.filter((path) => IN_PACKAGE.test(path) && path.endsWith("/"));
  const paths = [
    ...reads.flatMap((path) => resolveKitPaths(kit, path)),
    ...packages.flatMap((path) => findMissingManifests(kit, path)),
  ];
  const readablePaths = folder === undefined ? paths : [...paths, folder];
  return [
    "--permission",
    ...readablePaths.map((path) => `--allow-fs-read=${path}`),
    ...(starts === undefined ? [] : ["--allow-child-process"]),
  ];
}

/** Returns the option that starts a program from V8's code cache. A sandboxed child never reads that cache. */
export function codeCacheOptions(kit: string): string[] {
  const file = join(kit, builtPath("cached-start.js"));
  return existsSync(file) ? [`--require=${file}`] : [];
}

const SANDBOXED_START = builtPath("sandboxed-start.js");

/** Lets a sandboxed command read its code cache, if it has one. The permission model keeps it from writing there. */
function withSandboxCache(command: ChildCommand): ChildCommand {
  const files = [SANDBOXED_START, sandboxCacheOf(builtPath(command.script), command.heapMb)];
  const hasCacheFiles = files.every((path) => existsSync(join(command.kit, path)));
  if (!hasCacheFiles) return command;
  return { ...command, reads: [...command.reads, ...files] };
}

/** Returns the program's path and its arguments. */
function programArguments({ script, args, folder }: ChildCommand, kit: string): string[] {
  return [join(kit, builtPath(script)), ...args, ...(folder === undefined ? [] : [folder])];
}

function nodeArguments(command: ChildCommand, kit: string, isUnsandboxed: boolean): string[] {
  return [
    "--no-warnings",
    ...engineOptions(command, isUnsandboxed ? cachedAbilities() : abilities()),
    ...(isUnsandboxed ? codeCacheOptions(kit) : permissionOptions(command, kit)),
    ...(command.reads.includes(SANDBOXED_START) ? [`--require=${join(kit, SANDBOXED_START)}`] : []),
    ...programArguments(command, kit),
  ];
}

/**
 * Starts a command outside any sandbox, with the V8 options that it has inside one, so that it writes its cache for
 * sandboxes.
 */
export function cacheFillingLaunch(command: ChildCommand): Launch {
  const { kit } = command;
  const options = [...engineOptions(command, abilities()), `--require=${join(kit, SANDBOXED_START)}`];
  return toLaunch([process.execPath, ...options, ...programArguments(command, kit)], environment(command, kit), false);
}

/** Returns the kernel's limits for a strict child. They catch anything that the parent doesn't notice in time. */
function kernelLimits({ dataMb, threads }: ChildCommand): string[] {
  // A child serves many runs, so the limit on CPU time only catches orphaned processes.
  const data = dataMb && dataMb * 1_048_576;
  return prlimitOptions({ data, nproc: threads, nofile: 128, fsize: 0, core: 0, cpu: 3_600 });
}

/**
 * Returns bubblewrap's arguments: new namespaces for everything, an empty read-only root, and the few files that the
 * child needs.
 *
 * There is no `--new-session`, because process-group.ts already creates a session, and a signal to the group would miss
 * a nested one. There is no `--json-status-fd`, because if we exit before bubblewrap writes to it, bubblewrap dies of
 * the broken pipe and its child waits forever.
 */
function bubblewrapArguments(command: ChildCommand, { prlimit }: Tools): string[] {
  const { kit, reads, folder } = command;
  const mounts = reads.flatMap((path) => ["--ro-bind-try", resolveRealPath(kit, path), join(INNER_KIT, path)]);
  const env = Object.entries(environment(command, INNER_KIT)).flatMap(([name, value]) => ["--setenv", name, value!]);
  return [
    "--unshare-all",
    "--unshare-user",
    "--die-with-parent",
    "--as-pid-1",
    "--uid",
    String(NOBODY),
    "--gid",
    String(NOBODY),
    "--cap-drop",
    "ALL",
    "--hostname",
    "nowhere",
    ...["/usr", "/lib", "/lib64", "/lib32", "/bin"].flatMap((path) => ["--ro-bind-try", path, path]),
    ...nodeFiles().flatMap((paths) => ["--ro-bind", ...paths]),
    ...mounts,
    ...(folder === undefined ? [] : ["--ro-bind", folder, INNER_FOLDER]),
    "--proc",
    "/proc",
    "--remount-ro",
    "/",
    "--chdir",
    "/",
    "--clearenv",
    ...env,
    "--",
    prlimit,
    ...kernelLimits(command),
    "--",
  ];
}

export function buildChildLaunch(requested: ChildCommand, sandbox: Sandbox): Launch {
  const command = sandbox.kind === "none" ? requested : withSandboxCache(requested);
  const { kit, folder } = command;
  const env = environment(command, kit);
  if (sandbox.kind !== "strict") {
    const args = nodeArguments(command, kit, sandbox.kind === "none");
    return toLaunch([...parentDeathSignal(), process.execPath, ...args], env, false);
  }
  const { tools } = sandbox;
  const inner = nodeArguments({ ...command, folder: folder && INNER_FOLDER }, INNER_KIT, false);
  const bubblewrapLine = [tools.bwrap, ...bubblewrapArguments(command, tools), INNER_NODE, ...inner];
  // Drop root only for runs. The other tools don't execute the submission, and may need files that `nobody` can't read.
  if (tools.setpriv === undefined || folder !== undefined) return toLaunch(bubblewrapLine, env, true);
  const userOptions = [`--reuid=${NOBODY}`, `--regid=${NOBODY}`, "--clear-groups", "--"];
  return toLaunch([tools.setpriv, ...userOptions, ...bubblewrapLine], env, true);
}

function toLaunch([command, ...args]: readonly string[], env: NodeJS.ProcessEnv, isWrapped: boolean): Launch {
  return { command, args, env, isWrapped };
}
