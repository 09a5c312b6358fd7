/**
 * Has a release write its sample files: `npx ts-node --transpile-only THIS_FILE KIT OUT`. KIT is a built copy of the
 * release that has run no tests yet. The commands write into it.
 */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Command } from "commander";
import { buildSync } from "esbuild";
import { toyRaft } from "../run/toy.fixture";
import { SALT } from "../grade/salt.fixture";

const [kit, out] = process.argv.slice(2).map((path) => resolve(path));

/** Stored files name their inputs by absolute paths, so every release works in the same neutral folder. */
const WORK = "/tmp/raft-class";
const NAMES = "../names.json";
const FAILURE = "2a/initial-election/1";
const AUDITS = {
  pairs: "2c/vote-outlives-crash/1+q4.7.stale-deposal.lost-compaction",
  stalls: "2c/vote-outlives-crash/1+q4.7.stalls.5-8",
  walk: "2a/random-faults/1+g3.17v15.outage120",
};

const CAMPAIGN = `setTimeout(() => {
      this.state.term = 1;
      const votes = peers.filter((_, id) => id !== me).map((peer) => peer.call("Raft.requestVote", { term: 1 }));
      void Promise.all(votes).then(() => (this.state.isLeader = true));
    }, 200);`;

/** Every server wins term 1, which passes with one server and is unsafe with three. */
const ALL_LEAD = toyRaft(CAMPAIGN)
  .replace("  constructor", "  private readonly state = { term: 0, isLeader: false };\n$&")
  .replace("return { term: 0, isLeader: false }", "return { ...this.state }")
  .replace("return args", "return { term: 1, voteGranted: true }");

/** Some servers never campaign. With one server, that shows on a secret seed, but not on the public ones. */
const MOST_LEAD = ALL_LEAD.replace("setTimeout", "if (Math.random() < 0.8) $&");

const CLASS = {
  "rare/dee/raft.ts": MOST_LEAD,
  "class/ada/raft.ts": ALL_LEAD,
  "class/bob/raft.ts": toyRaft(""),
  "class/cyd.zip": "This archive is damaged.\n",
  "class/.DS_Store": "",
  "roster.csv":
    "name,login,submitted,extension\nAda Lee,ada,2026-11-01 23:30,\nBob Ray,bob,2026-11-01 23:30,1\nCyd Orr,cyd,,\n",
  "graded/adjustments.csv": "student,add,reason\nbob,2,Found a mistake\n",
};
const RULES = "--labs 2a/lone-server,2a/initial-election --seeds 2 --timelines none --jobs 1";
const LATE = "--roster roster.csv --due 2026-10-31T23:59 --time-zone America/Chicago --late-penalty 10";

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Most of the commands report a failure or a missing grade, so only an error in the kit stops the script. */
function raftlab(words: string): void {
  const env = { ...process.env, RAFTLAB_SALT: SALT };
  const args = [join(kit, ".raftlab/cli.js"), ...words.split(" ")];
  const { status } = spawnSync(process.execPath, args, { cwd: WORK, env, stdio: "inherit" });
  if (status === null || status > 2) throw new Error(`raftlab ${words} exited with ${status}`);
}

function keep(folder: string, ...names: string[]): void {
  for (const name of names) cpSync(join(WORK, folder, name), join(out, folder, name));
}

function writeGrades(): void {
  raftlab(`grade class --out graded ${RULES} ${LATE}`);
  keep("graded", "grades.json", "grades.csv", "journal.jsonl", "grading.json", "outputs.json");
  keep("graded", "ledger.csv", "adjustments.csv");
  keep(".", "roster.csv");
  for (const shard of [1, 2]) {
    raftlab(`grade class --out shard-${shard} --shard ${shard}/2 ${RULES}`);
    keep(`shard-${shard}`, "grades.json", "journal.jsonl", "grading.json", "ledger.csv");
  }
}

function writeStudentFiles(): void {
  const impl = `--impl ${WORK}/class/ada`;
  raftlab(`test 2a/lone-server 2a/initial-election ${impl} --jobs 1 --keep-going --json ${out}/results.json`);
  cpSync(join(kit, ".raftlab/latest.json"), join(out, "latest.json"));
  const failures = join(kit, ".raftlab/failures");
  const kept = readdirSync(failures).find((name) => name.endsWith("2a-initial-election-1.json.gz"))!;
  cpSync(join(failures, kept), join(out, "failure.json.gz"));
  raftlab(`hint ${FAILURE} ${impl}`);
  cpSync(join(kit, "hints.json"), join(out, "hints.json"));
  raftlab(`fixed ${FAILURE} ${impl} --jobs 1 --json ${out}/fixed.json`);
  raftlab(`shrink ${FAILURE} ${impl} --json ${out}/shrink.json`);
  raftlab(`search 2a/initial-election ${impl} --jobs 1 --minutes 1 --json ${out}/search.json`);
  for (const [name, token] of Object.entries(AUDITS))
    raftlab(`replay ${token} --impl ${WORK}/class/bob --trace ${out}/trace-${name}.jsonl --json ${out}/${name}.json`);
}

/** Writes a grade whose failure needs a secret seed, and a counterexample that was exported as a test. */
function writeCounterexamples(): void {
  raftlab("grade rare --out rare-graded --labs 2a/lone-server --seeds 6 --timelines none --jobs 1");
  keep("rare-graded", "grades.json");
  writeFolder("rare");
  raftlab(`export ${FAILURE} --impl ${WORK}/class/ada --to test --out ${WORK}/my-tests/2a/exported.ts`);
  writeFolder("my-tests");
}

function writeJson(name: string, value: object): void {
  write(join(out, name), `${JSON.stringify(value, undefined, 1)}\n`);
}

/** Stores programs as JSON, so that the kit's own type check and linter skip them. */
function writeFolder(folder: string, leftOut?: RegExp): void {
  const names = readdirSync(join(WORK, folder), { recursive: true, encoding: "utf8" }).sort();
  const files = names.filter((name) => !leftOut?.test(name) && statSync(join(WORK, folder, name)).isFile());
  const texts = files.map((name) => [name, readFileSync(join(WORK, folder, name), "utf8")] as const);
  writeJson(`${folder}.json`, Object.fromEntries(texts));
}

type Release = Pick<typeof import("../cli"), "program"> &
  Pick<typeof import("../course/registry"), "labNames" | "scenariosOf"> & {
    api: object;
    kit: object;
    stories: readonly string[];
  };

/** Version 0.5 lists the names of the stories with the tokens' syntax. Later ones have a library of them. */
function loadRelease(version: string): Release {
  const folder = existsSync(join(kit, "tester/stories")) ? "stories" : "extra-runs/audits/stories";
  const stories = version.startsWith("0.5.")
    ? 'export { CONTINUATION_NAMES as stories } from "./engine/trace/edit";'
    : `import { STORIES } from "./${folder}/library"; export const stories = STORIES.map(({ name }) => name);`;
  const contents = `import "./load-course"; export { program } from "./cli"; export * from "./course/registry";
    export * as api from "./api"; export * as kit from "./kit"; ${stories}`;
  const outfile = join(kit, ".raftlab/names.js");
  const stdin = { contents, resolveDir: join(kit, "tester") };
  const alias = { "raftlab/kit": join(kit, "tester/kit.ts") };
  buildSync({ stdin, outfile, alias, bundle: true, platform: "node", packages: "external", logLevel: "error" });
  // oxlint-disable-next-line typescript/no-require-imports -- the file exists only now
  return require(outfile) as Release;
}

function usesOf(command: Command, words: string): string[] {
  const within = command.commands.flatMap((each) => usesOf(each, `${words} ${each.name()}`.trim()));
  return [words, ...command.options.map(({ long }) => `${words} ${long}`), ...within];
}

/** Adds names to the list of all releases, which lies next to their folders. */
function addNames(added: Record<string, readonly string[]>): void {
  const known = JSON.parse(readFileSync(join(out, NAMES), "utf8")) as Record<string, string[]>;
  const kinds = Object.keys(known).map(
    (kind) => [kind, [...new Set([...known[kind], ...added[kind]])].sort()] as const,
  );
  writeJson(NAMES, Object.fromEntries(kinds));
}

function writeNames(version: string, scripts: object): void {
  const release = loadRelease(version);
  const rules = spawnSync("make", ["--print-data-base", "--dry-run", "help"], { cwd: kit, encoding: "utf8" }).stdout;
  // Make's database also lists the folders that are prerequisites.
  const targets = rules.match(/(?<!# Not a target:\n)^[a-z][\w-]*(?=:(?!=| Entering| Leaving))/gm)!;
  addNames({
    commands: usesOf(release.program(), ""),
    targets,
    // npm runs a script's `pre` hook by itself, so nobody types its name.
    scripts: Object.keys(scripts).filter((name) => !(name.startsWith("pre") && name.slice(3) in scripts)),
    exports: Object.keys(release.api),
    kit: Object.keys(release.kit),
    tests: release.labNames().flatMap((lab) => release.scenariosOf(lab).map(({ name }) => `${lab}/${name}`)),
    continuations: release.stories,
  });
}

function writeSamples(): void {
  const manifest = readFileSync(join(kit, "package.json"), "utf8");
  const { version, scripts } = JSON.parse(manifest) as { version: string; scripts: object };
  for (const [name, text] of Object.entries(CLASS)) write(join(WORK, name), text);
  writeNames(version, scripts);
  writeFolder("class");
  raftlab(`init course --kit ^${version}`);
  writeFolder("course", /^salt\./);
  raftlab("handout handout --labs 2a");
  writeFolder("handout", /\.tgz$|^\.git\/(?!info)|^docs\/|^labs\/.*\/(?!README)/);
  writeGrades();
  writeStudentFiles();
  writeCounterexamples();
}

// This throws if the folder exists, so the script never deletes somebody's files.
mkdirSync(WORK);
try {
  writeSamples();
} finally {
  rmSync(WORK, { recursive: true });
}
