/** Finds the installed Go toolchain. The `go` command builds only the standard library and the kit's packages. */
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync, readdirSync, readFileSync, realpathSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { MachineFault } from "../../../base/fault";
import { kitRoot, projectRoot } from "../../../base/kit-root";
import { BUILT } from "../../../base/outputs";
import { checksumOf } from "../../compiler/checksum";
import { MINOR_MIN } from "../constraints";
import { recordedVersion } from "../recorded-version";

/** The kit's own Go module, relative to the kit. It replaces the course's packages, and runs a submission. */
export const GO_INSIDE = "tester/engine/realm/go/inside";

function advice(): string {
  return `install Go ${recordedVersion() ?? `1.${MINOR_MIN} or later`} from https://go.dev/dl/ and add it to your PATH`;
}

export const TARGET = { GOOS: "wasip1", GOARCH: "wasm" } as const;

/** Overrides the user's environment, so that no setting changes the build and nothing is ever downloaded. */
const SETTINGS = {
  ...TARGET,
  CGO_ENABLED: "0",
  GO111MODULE: "on",
  GOENV: "off",
  GOEXPERIMENT: "",
  GOFLAGS: "",
  GOWASM: "",
  GOPROXY: "off",
  GOTOOLCHAIN: "local",
  GOWORK: "off",
};

export interface Toolchain {
  /** The Go version, such as `go1.26.3`. */
  version: string;
  minor: number;
  root: string;
  /** The folder of the compiler and the linker. */
  tools: string;
  /** The folder of Go's compiled packages. */
  cache: string;
}

async function go(args: readonly string[], more: NodeJS.ProcessEnv = {}): Promise<string> {
  const options = { cwd: join(kitRoot(), GO_INSIDE), env: { ...process.env, ...SETTINGS, ...more }, windowsHide: true };
  try {
    return (await promisify(execFile)("go", args, options)).stdout;
  } catch (error) {
    const { code, stderr, message } = error as NodeJS.ErrnoException & { stderr?: string };
    if (code === "ENOENT") throw new MachineFault(`This submission is written in Go: ${advice()}.`);
    throw new MachineFault(`Go doesn't work here (${(stderr || message).trim().split("\n")[0]}): ${advice()}.`);
  }
}

let found: Toolchain | undefined;

/** @throws MachineFault if Go is missing or too old */
export async function toolchain(): Promise<Toolchain> {
  if (found !== undefined) return found;
  const [version, root, tools, cache] = (await go(["env", "GOVERSION", "GOROOT", "GOTOOLDIR", "GOCACHE"])).split(
    /\r?\n/,
  );
  const minor = Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0);
  if (minor < MINOR_MIN) throw new MachineFault(`This machine's version of Go is too old: ${advice()}.`);
  // Go has no cache for a user without a home directory.
  const own = cache === "off" ? join(projectRoot(), BUILT, "go", "cache") : cache;
  return (found = { version, minor, root, tools: realpathSync(tools), cache: own });
}

export function isPublicPath(path: string): boolean {
  return /^[a-z][a-z0-9]*(\/[a-z0-9]+)*$/.test(path) && !/(^|\/)(cmd|internal|vendor|testdata|cgo)(\/|$)/.test(path);
}

/**
 * Whether a path is a standard library package that a submission may import. A folder such as `container` is not a
 * package.
 */
export function isStandard({ root }: Pick<Toolchain, "root">, path: string): boolean {
  const folder = join(root, "src", path);
  return isPublicPath(path) && existsSync(folder) && readdirSync(folder).some((name) => name.endsWith(".go"));
}

/** Whether Go's package syscall declares this name for Linux. It has far fewer names for WebAssembly. */
export function isOnLinux({ root }: Toolchain, name: string): boolean {
  const folder = join(root, "src", "syscall");
  const declaration = new RegExp(`^(func |type |\\t)${name}\\b`, "m");
  const files = readdirSync(folder).filter((file) => /_(linux|linux_amd64|unix)\.go$/.test(file));
  return files.some((file) => declaration.test(readFileSync(join(folder, file), "utf8")));
}

/**
 * Compiles the kit's packages and these standard packages, unless they are in Go's cache.
 *
 * @returns the import configuration that tells the compiler and the linker where each package is
 */
export function compiledPackages({ cache }: Toolchain, standard: readonly string[]): Promise<string> {
  const line = "{{if .Export}}packagefile {{.ImportPath}}={{.Export}}{{end}}";
  const options = ["-e", "-deps", "-export", "-trimpath", "-buildvcs=false", "-p=2", "-f", line];
  return go(["list", ...options, "./...", ...standard], { GOCACHE: cache });
}

/** The build in progress, which concurrent callers share. */
let adapter: Promise<string> | undefined;

/**
 * Returns the path of the adapter. It is built once for each version of its sources and of Go, and kept in Go's cache.
 */
export function builtAdapter(tools: Toolchain): Promise<string> {
  return (adapter ??= buildAdapter(tools).finally(() => (adapter = undefined)));
}

async function buildAdapter({ version, tools, cache }: Toolchain): Promise<string> {
  const folder = join(kitRoot(), GO_INSIDE, "adapter");
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".go"));
  const sources = names.sort().map((name) => ({ name, contents: readFileSync(join(folder, name), "utf8") }));
  const key = checksumOf([{ name: version, contents: tools }, ...sources]);
  // Windows needs the extension, and other systems ignore it.
  const program = join(cache, "raftlab", `adapter-${key.slice(0, 16)}.exe`);
  if (existsSync(program)) return program;
  const draft = `${program}.${randomUUID()}`;
  const options = ["-trimpath", "-buildvcs=false", "-ldflags=-s", "-p=2", "-o", draft];
  await go(["build", "-C", folder, ...options], { GOOS: "", GOARCH: "", GOCACHE: cache });
  // Another process may have finished first, and Windows can't replace a running program.
  if (existsSync(program)) rmSync(draft);
  else renameSync(draft, program);
  return program;
}
