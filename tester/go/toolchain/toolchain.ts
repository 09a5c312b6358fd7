/**
 * Finds the installed Go toolchain, and uses its `go` command to build the standard library, the kit's own packages and
 * the adapter (the program that rewrites a submission). The `go` command never builds a submission.
 *
 * The kit obeys `GOTOOLCHAIN`, but not a go.mod, because a submission must not choose its compiler.
 */
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync, readdirSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { BUILT } from "../../base/outputs";
import { kitRoot, projectRoot } from "../../base/kit-root";
import { MachineError } from "../../base/fault";
import { ignoreMachineErrors } from "../../base/machine-error";
import { sha256 } from "../../base/platform/sha256";
import { writeWholeFile } from "../../base/whole-file";
import { kitHashes } from "../../run/kit-identity";
import { rename } from "../../base/platform/rename.cjs";
import { checksumOf } from "../../submission/compiler/checksum";
import { MINOR_MIN } from "../constraints";
import { recordedVersion } from "../recorded-version";
import { BuildProgress, withoutPackageLines } from "./build-progress";

/** The kit's own Go module, relative to the kit. It replaces the course's packages, and runs a submission. */
export const GO_INSIDE = "tester/go/inside";

function installAdvice(): string {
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
  GOWORK: "off",
};

/** The value of `GOTOOLCHAIN` that selects the Go on the PATH. */
const LOCAL = "local";

export interface Toolchain {
  /** The Go version, such as `go1.26.3`. */
  version: string;
  minor: number;
  /** The value of `GOTOOLCHAIN` that selects this Go. */
  pin: string;
  root: string;
  /** The folder of the compiler and the linker. */
  tools: string;
  /** The folder of Go's compiled packages. */
  cache: string;
}

/** Runs `go` in the course's folder, because a version manager such as goenv obeys the nearest `.go-version`. */
async function go(args: readonly string[], settings: NodeJS.ProcessEnv, progress?: BuildProgress): Promise<string> {
  const options = { cwd: projectRoot(), env: { ...process.env, ...settings }, windowsHide: true };
  try {
    const running = promisify(execFile)("go", args, options);
    if (progress !== undefined) running.child.stderr?.on("data", (text: string) => progress.add(text));
    return (await running).stdout;
  } catch (error) {
    const { code, stderr = "", message } = error as NodeJS.ErrnoException & { stderr?: string };
    if (code === "ENOENT") throw new MachineError(`Code in Go needs the go command: ${installAdvice()}.`);
    const { GOTOOLCHAIN: pin = LOCAL } = settings;
    const reason = (withoutPackageLines(stderr) || message)
      .trim()
      .split("\n")
      .at(pin === LOCAL ? 0 : -1);
    if (pin === LOCAL) throw new MachineError(`Go doesn't work here (${reason}): ${installAdvice()}.`);
    throw new MachineError(
      `GOTOOLCHAIN selects ${pin}, which doesn't work here (${reason}). raftlab never downloads Go. Run go version to download it, or set GOTOOLCHAIN=local.`,
    );
  } finally {
    progress?.clear();
  }
}

function minorOf(version: string): number {
  return Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0);
}

/**
 * Returns the release that the user has pinned with `GOTOOLCHAIN`, without a suffix that would let a go.mod choose
 * another. A release that is too old for the kit must have been pinned for other projects, so it is ignored.
 */
async function readPinnedRelease(): Promise<string> {
  // Go answers exactly this command itself, without switching to another release.
  const [release] = (await go(["env", "GOTOOLCHAIN"], {})).trim().split("+");
  return minorOf(release) >= MINOR_MIN ? release : LOCAL;
}

function settingsOf({ pin, cache }: Toolchain): NodeJS.ProcessEnv {
  return { ...SETTINGS, GOTOOLCHAIN: pin, GOCACHE: cache };
}

let cachedToolchain: Toolchain | undefined;

/** @throws MachineError if Go is missing or too old, or if this copy of the kit lacks its Go files */
export async function toolchain(): Promise<Toolchain> {
  if (cachedToolchain !== undefined) return cachedToolchain;
  if (!existsSync(join(kitRoot(), GO_INSIDE)))
    throw new MachineError("The autograder can't build Go, because it was bundled without --go.");
  const pin = await readPinnedRelease();
  const printed = await go(["env", "GOVERSION", "GOROOT", "GOTOOLDIR", "GOCACHE"], { ...SETTINGS, GOTOOLCHAIN: pin });
  const [version, root, tools, cache] = printed.split(/\r?\n/);
  const minor = minorOf(version);
  if (minor < MINOR_MIN) throw new MachineError(`This machine's version of Go is too old: ${installAdvice()}.`);
  // Go has no cache for a user without a home directory.
  const own = cache === "off" ? join(projectRoot(), BUILT, "go", "cache") : cache;
  cachedToolchain = { version, minor, pin, root, tools: realpathSync(tools), cache: own };
  return cachedToolchain;
}

/** Whether an import path has the form of a public standard package, unlike `internal/abi` or `cmd/go`. */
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

/** A line of the import configuration that stands for a package that didn't compile. The tools take it as a comment. */
const FAILED = "# failed";

/**
 * Whether a cached import configuration is still valid. A full disk may have prevented a package from compiling, a
 * crash may have left the file empty, and Go may trim its cache at any time.
 */
function isUsable(listing: string): boolean {
  const isWhole = listing.includes("packagefile runtime=") && !listing.includes(FAILED);
  return isWhole && (listing.match(/(?<==).+/g) ?? []).every((archive) => existsSync(archive));
}

/**
 * Compiles the kit's packages and these standard packages, unless they are in Go's cache.
 *
 * @returns the import configuration that tells the compiler and the linker where each package is
 */
export async function compilePackages(goToolchain: Toolchain, standard: readonly string[]): Promise<string> {
  // `go list` is slow even if it compiles nothing, so its answer is saved next to the packages that it names.
  const key = sha256([JSON.stringify([goToolchain, standard, kitHashes().kit])]);
  const file = join(goToolchain.cache, "raftlab", `packages-${key.slice(0, 16)}.txt`);
  const known = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  if (known !== undefined && isUsable(known)) return known;
  const listing = await listPackages(goToolchain, standard);
  ignoreMachineErrors(() => writeWholeFile(file, listing));
  return listing;
}

function listPackages(goToolchain: Toolchain, standard: readonly string[]): Promise<string> {
  const line = `{{if .Export}}packagefile {{.ImportPath}}={{.Export}}{{else if ne .ImportPath "unsafe"}}${FAILED}{{end}}`;
  const options = ["-e", "-deps", "-export", "-trimpath", "-buildvcs=false", "-p=2", "-v", "-f", line];
  const progress = new BuildProgress("its standard library");
  return go(
    ["list", "-C", join(kitRoot(), GO_INSIDE), ...options, "./...", ...standard],
    settingsOf(goToolchain),
    progress,
  );
}

/** The adapter runs for milliseconds, so optimizing it would only make a first build longer. */
const UNOPTIMIZED = "-gcflags=all=-N -l -dwarf=false";

/** The build in progress, which concurrent callers share. */
let adapter: Promise<string> | undefined;

/**
 * Returns the path of the adapter. It is built once for each version of its sources and of Go, and saved in Go's cache.
 */
export function ensureAdapter(goToolchain: Toolchain): Promise<string> {
  return (adapter ??= buildAdapter(goToolchain).finally(() => (adapter = undefined)));
}

async function buildAdapter(goToolchain: Toolchain): Promise<string> {
  const { version, tools, cache } = goToolchain;
  const folder = join(kitRoot(), GO_INSIDE, "adapter");
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".go"));
  const sources = names.sort().map((name) => ({ name, contents: readFileSync(join(folder, name), "utf8") }));
  const key = checksumOf([{ name: version, contents: tools }, ...sources]);
  // Windows needs the extension, and other systems ignore it.
  const program = join(cache, "raftlab", `adapter-${key.slice(0, 16)}.exe`);
  if (existsSync(program)) return program;
  const draft = `${program}.${randomUUID()}`;
  const options = ["-trimpath", "-buildvcs=false", UNOPTIMIZED, "-ldflags=-s", "-p=2", "-v", "-o", draft];
  await go(
    ["build", "-C", folder, ...options],
    { ...settingsOf(goToolchain), GOOS: "", GOARCH: "" },
    new BuildProgress("raftlab's tools"),
  );
  // Another process may have finished first, and Windows can't replace a running program.
  if (existsSync(program)) rmSync(draft);
  else rename(draft, program);
  return program;
}

/** Returns the text of a file in the kit's own module. */
export function kitFile(path: string): string {
  return readFileSync(join(kitRoot(), GO_INSIDE, path), "utf8");
}
