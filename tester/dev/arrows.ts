/** The arrows: which room may import which. A test holds the sources to them, and docs/internals/architecture.md shows them. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, posix, relative, resolve, sep } from "node:path";
import { importsOf } from "../build/sources";

/** A room: a folder of tester/, a file beside them, or labs/. */
type Room = string;

/**
 * What each room may import of the others, besides itself. `"run/outcome"` allows that file alone. A room lists all that
 * it may, so that «and below» is written out.
 */
/** What crosses between a realm and its host, and how. */
const MAILBOX = ["realm/mailbox", "realm/wire", "realm/effects", "realm/thrown"];
const BELOW_SCENARIOS = ["cluster", "faults", "checks", "realm", "net", "disk", "sim", "trace", "api", "platform"];
const BELOW_RUN = ["labs/labs", "scenarios", "protocols", "text", ...BELOW_SCENARIOS];
/** What a report reads of a run: its results, and no machinery. */
const RESULTS = ["run/outcome", "run/outcome-schema", "run/result", "run/read-again", "run/thoroughness"];
const ALL = "all";
/** The names of built files: data, which every room may read. */
const BUILT_FILES = "build/outputs";

export const ARROWS: Readonly<Record<Room, readonly Room[] | typeof ALL>> = {
  api: [],
  // Types of raftlab.config.ts, which lies beside tester/: every room may read what a course has set.
  settings: [],
  // All that the rooms which run anywhere need of Node.
  platform: ["text/decode"],
  sim: [],
  // Who tells people something goes through here; it knows of nothing else.
  text: [],
  // Everybody may ask for the names of built files, and nothing else of it.
  build: ALL,
  trace: ["api", "text", "platform"],
  net: ["sim", "trace", "platform"],
  disk: ["sim", "trace"],
  // Which files are a submission's, and what their imports mean.
  submission: ["text", "platform"],
  // Of trace one type alone, `Thrown`.
  realm: ["api", "submission", "sim", "trace/event", "trace/json-text", "platform"],
  cluster: ["realm", "net", "disk", "sim", "trace", "platform"],
  // Network profiles, selectors and the words of the trace, beside the cluster.
  faults: ["cluster", "net", "sim", "trace/event"],
  checks: ["trace", "api", "text/decode"],
  // A lab part's record lists scenarios, and may have some of its own; its suite has one way in.
  labs: ["cli/lab", "scenarios", "cluster", "faults", "checks", "net", "trace/event"],
  scenarios: ["cluster", "faults", "checks", "net", "trace/event"],
  run: BELOW_RUN,
  // Free of any protocol. Only its shrinking makes runs.
  diagnosis: ["trace", "checks", "text", "run", "platform"],
  // Of realm and cluster types alone: what a protocol demands, and what isn't demanded of it.
  protocols: ["diagnosis", "checks", "trace", "text", "realm/entries", "cluster/differences"],
  explore: ["run", "diagnosis", ...BELOW_RUN],
  // Real processes in place of virtual time. Of report/ what every page is made with.
  live: ["run", "report/markup", "report/page.css", "report/timeline/page/element", ...BELOW_RUN],
  report: ["trace", "diagnosis", "protocols", "text", "platform", ...RESULTS],
  grade: ["run", "submission", "report", "text", "platform"],
  // A command of its own, as cli is.
  bench: ALL,
  fuzz: ALL,
  // Holds the pages against the kit.
  docs: ["realm", "arrows", "build/sources"],
  // Runs them, by the kit's own command.
  recipes: ["realm", "docs"],
  cli: ALL,
  // The command `test` in a browser.
  playground: ALL,
  // What a handout tests of itself.
  smoke: ALL,
  // Tests that what released versions had and wrote still works.
  released: ALL,
  arrows: [],
};

/**
 * Rooms and files that will run in a browser and on a wall clock, too: what they need of Node they ask of platform/. Where
 * a server's code runs is their caller's affair, who hands them the realms.
 */
const ANYWHERE = [
  "api",
  "sim",
  "text",
  "trace",
  "net",
  "disk",
  "cluster",
  "faults",
  "checks",
  "scenarios",
  "protocols",
  "diagnosis",
  "labs/labs",
  "realm/entries",
  "realm/inside",
  "realm/near-name",
  ...MAILBOX,
  "report/timeline",
];
/** Packages that need nothing of Node. */
const PACKAGES_ANYWHERE = ["@noble/hashes", "fast-check", "object-inspect", "pure-rand", "windows-1252", "zod"];

/** One import that isn't allowed, in a sentence. */
export type Breach = string;

/** Files with these endings are read. */
const SOURCE = /\.[mc]?tsx?$/;

/** All sources under a folder, relative to `root`, with slashes. */
export function sourcesUnder(root: string, folder: string): string[] {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => SOURCE.test(name))
    .map((name) => `${folder}/${name.split(sep).join("/")}`)
    .sort();
}

/** Rooms that only test the kit: they may import fixtures of any room, as tests do. */
const TEST_ROOMS: readonly Room[] = ["fuzz", "docs", "instructors", "recipes"];
const FIXTURE = /\.fixture(\.ts)?$/;

function mayImportFixtures(file: string): boolean {
  return /\.(test|fixture)\.ts$/.test(file) || TEST_ROOMS.includes(roomOf(file) ?? "");
}

/** `run/pool` for tester/run/child/pool.ts; `api` for tester/api.ts; `labs/labs` for labs/labs.ts. */
function roomPath(file: string): string | undefined {
  return /^(?:tester\/|(?=labs\/))(.*?)(?:\.[mc]?tsx?)?$/.exec(file)?.[1];
}

function roomOf(file: string): Room | undefined {
  return roomPath(file)
    ?.split("/")[0]
    .replace(/(\.(slow|long))?\.test$/, "");
}

function isAllowed(from: Room, target: string): boolean {
  const allowed = ARROWS[from];
  const to = roomPath(target)!;
  if (allowed === ALL || to === BUILT_FILES) return true;
  return roomOf(target) === from || isWithin(to, allowed);
}

/** True for a room's own path, and for all that lies in it. */
function isWithin(path: string, rooms: readonly string[]): boolean {
  return rooms.some((room) => path === room || path.startsWith(`${room}/`));
}

/** One import by a file that runs anywhere of what needs Node: a package, a module of Node's, or that side of realm/. */
function nodeBreach(file: string, imported: string): Breach | undefined {
  if (file.endsWith(".test.ts") || !isWithin(roomPath(file) ?? "", ANYWHERE)) return undefined;
  const isFree = isWithin(imported, PACKAGES_ANYWHERE) || isWithin(roomPath(imported) ?? "", ANYWHERE);
  return isFree ? undefined : `${file} imports ${imported}: its room runs without Node, too, and has it from platform/`;
}

/** One import of one file of the kit's own. */
function kitBreach(file: string, imported: string): Breach | undefined {
  if (!imported.startsWith(".")) return nodeBreach(file, imported);
  const target = relative("/", resolve("/", dirname(file), imported))
    .split(sep)
    .join("/");
  if (target.startsWith("solutions-private/")) return `${file} imports ${target}: nobody imports solutions-private`;
  if (FIXTURE.test(target))
    return mayImportFixtures(file) ? undefined : `${file} imports ${target}: fixtures are for tests`;
  const from = roomOf(file);
  if (roomPath(target) === undefined || from === undefined) return undefined;
  if (ARROWS[from] === undefined) return `${file} lies in a room without arrows: name it in tester/dev/arrows.ts`;
  if (roomOf(target) === "realm" && isAllowed(from, target)) return nodeBreach(file, target);
  return isAllowed(from, target) ? undefined : `${file} imports ${target}: no arrow from ${from} there`;
}

/** Student code imports `raftlab` and files of its own folder. */
function studentBreach(file: string, imported: string, folder: string): Breach | undefined {
  if (imported === "raftlab") return undefined;
  const target = resolve("/", dirname(file), imported).slice(1).split(sep).join("/");
  if (imported.startsWith(".") && target.startsWith(`${folder}/`)) return undefined;
  return `${file} imports ${imported}: student code imports "raftlab" and its own files`;
}

/** The breaches of one file; `file` is relative to the kit's folder. */
export function breachesOf(file: string, text: string): Breach[] {
  const isStudents = file.startsWith("starter/");
  return importsOf(text).flatMap(
    (imported) => (isStudents ? studentBreach(file, imported, "starter") : kitBreach(file, imported)) ?? [],
  );
}

/** All breaches under tester/, labs/ and starter/. */
export function allBreaches(root: string): Breach[] {
  const files = ["tester", "labs", "starter"].flatMap((folder) => sourcesUnder(root, folder));
  return files.flatMap((file) => breachesOf(file, readFileSync(join(root, file), "utf8")));
}

/** What a file needs when it is loaded: imports of types alone are gone by then. */
function loadedBy(text: string): string[] {
  return importsOf(text.replace(/^(import|export) type [^;]*;/gm, ""));
}

/**
 * Files that import each other when they are loaded, each cycle once, as the path that closes it. `texts` holds sources by
 * path from the kit's folder.
 */
export function cyclesIn(texts: ReadonlyMap<string, string>): string[] {
  const cycles: string[] = [];
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (file: string): void => {
    if (path.includes(file)) cycles.push([...path.slice(path.indexOf(file)), file].join(" → "));
    if (done.has(file) || path.includes(file)) return;
    path.push(file);
    for (const imported of loadedBy(texts.get(file)!)) {
      const target = `${posix.join(posix.dirname(file), imported)}.ts`;
      if (imported.startsWith(".") && texts.has(target)) visit(target);
    }
    path.pop();
    done.add(file);
  };
  for (const file of texts.keys()) visit(file);
  return cycles;
}

/** All cycles under tester/ and labs/. */
export function allCycles(root: string): string[] {
  const files = ["tester", "labs"].flatMap((folder) => sourcesUnder(root, folder));
  return cyclesIn(new Map(files.map((file) => [file, readFileSync(join(root, file), "utf8")])));
}
