/**
 * Validates the recipes in docs/instructors/recipes against the syntax of their formats, and runs them on a class of
 * two.
 */
import { execFile, execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { zipSync } from "fflate";
import { parse } from "yaml";
import * as z from "zod";
import { loadEsm } from "./docs/esm.fixture";
import { sampleOf } from "./sample.fixture";
import { kitRoot } from "../base/kit-root";
import { newSalt } from "../grade/salt";
import { badSubmission } from "../run/bad-submissions.fixture";

const readRecipe = (file: string): string =>
  readFileSync(join(kitRoot(), "docs", "instructors", "recipes", file), "utf8");

let folder: string;
beforeAll(() => (folder = mkdtempSync(join(tmpdir(), "recipes-"))));
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns the errors from bash's syntax check of a script, or "" if there are none. */
function scriptErrors(script: string): string {
  try {
    execFileSync("bash", ["-n"], { input: script, stdio: "pipe" });
    return "";
  } catch (error) {
    return String((error as { stderr: Buffer }).stderr);
  }
}

/** GitHub's official workflow parser. */
interface WorkflowParser {
  parseWorkflow(
    file: { name: string; content: string },
    trace: object,
  ): { context: { errors: { getErrors(): { message: string }[] } } };
  NoOperationTraceWriter: new () => object;
}

let parser: WorkflowParser;
beforeAll(() => (parser = loadEsm("@actions/workflow-parser")));

/** Returns the errors that GitHub's parser finds in a workflow. */
function errorsOf(content: string): string[] {
  const { context } = parser.parseWorkflow({ name: "grade.yml", content }, new parser.NoOperationTraceWriter());
  return context.errors.getErrors().map(({ message }) => message);
}

test("the kit's own workflow is valid, covers each system, and names scripts that exist", () => {
  const text = readFileSync(join(kitRoot(), ".github", "workflows", "systems.yml"), "utf8");
  expect(errorsOf(text)).toEqual([]);
  const { jobs } = parse(text) as { jobs: { systems: { strategy: { matrix: object } } } };
  expect(jobs.systems.strategy.matrix).toEqual({
    os: ["ubuntu-latest", "windows-latest", "macos-latest"],
  });
  const { scripts } = JSON.parse(readFileSync(join(kitRoot(), "package.json"), "utf8"));
  const named = [...text.matchAll(/npm run ([\w-]+)/g)].map(([, name]) => name);
  expect(named).toEqual(["build", "demo", "systems"]);
  for (const name of named) expect(scripts).toHaveProperty([name]);
});

test("the kit's test workflow is valid, and runs make test on the Node of .nvmrc", () => {
  const text = readFileSync(join(kitRoot(), ".github", "workflows", "test.yml"), "utf8");
  expect(errorsOf(text)).toEqual([]);
  expect(parse(text).jobs.test.steps).toMatchObject([
    {},
    { with: { "node-version-file": ".nvmrc" } },
    { run: "make test" },
  ]);
});

test("the kit's test workflow runs every shard of the slow suites", () => {
  const { strategy, steps } = parse(readFileSync(join(kitRoot(), ".github", "workflows", "test.yml"), "utf8")).jobs
    .slow;
  // A second dimension would raise `job-total`, and the shards with the higher numbers would never run.
  expect(strategy.matrix).toEqual({ shard: [1, 2, 3, 4] });
  expect(steps.at(-1).run).toMatch(/^npm run jest:kit -- --selectProjects slow /);
  expect(steps.at(-1).run).toContain("--shard=${{ matrix.shard }}/${{ strategy.job-total }}");
});

test("a valid workflow runs make test-long once a week", () => {
  const text = readFileSync(join(kitRoot(), ".github", "workflows", "long.yml"), "utf8");
  expect(errorsOf(text)).toEqual([]);
  expect(parse(text).on.schedule).toEqual([{ cron: expect.stringMatching(/^\d+ \d+ \* \* \d$/) }]);
  expect(parse(text).jobs.long.steps.at(-1)).toEqual({ run: "make test-long" });
});

test("the package, the recipes and the dev container use the Node version in .nvmrc", () => {
  const major = readFileSync(join(kitRoot(), ".nvmrc"), "utf8").trim();
  expect(JSON.parse(readFileSync(join(kitRoot(), "package.json"), "utf8")).engines).toEqual({ node: `>=${major}` });
  const texts = [
    "Dockerfile",
    "../../../tester/build/classroom50/Dockerfile",
    "kubernetes-job.yaml",
    "../../../.devcontainer/devcontainer.json",
  ].map(readRecipe);
  expect(texts.map((text) => /node:(\d+)-/.exec(text)![1])).toEqual(texts.map(() => major));
});

describe("github-matrix.yml", () => {
  const text = readRecipe("github-matrix.yml");

  test("GitHub's parser reports no errors", () => expect(errorsOf(text)).toEqual([]));

  test.each([
    ["a key that there is none of", ["runs-on:", "run-on:"], /Unexpected value 'run-on'/],
    [
      "a context that there is none of",
      ["matrix.shard }}/", "matrixx.shard }}/"],
      /Unrecognized named-value: 'matrixx'/,
    ],
    ["an indent", ["\n    steps:", "\n  steps:"], /./],
  ])("GitHub's parser rejects a copy broken by %s", (_what, [from, to], message) => {
    expect(text).toContain(from);
    expect(errorsOf(text.replace(from, to)).join()).toMatch(message);
  });

  test("its scripts are valid bash, and its shards are numbered 1 to 8", () => {
    interface Jobs {
      jobs: Record<string, { strategy?: { matrix: { shard: number[] } }; steps: { run?: string }[] }>;
    }
    const { jobs } = parse(text) as Jobs;
    const scripts = Object.values(jobs).flatMap(({ steps }) => steps.flatMap(({ run }) => run ?? []));
    expect(scripts.map((run) => scriptErrors(run.replace(/\$\{\{.*?\}\}/g, "1")))).toEqual(scripts.map(() => ""));
    expect(jobs.grade.strategy!.matrix.shard).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  });
});

/**
 * The fields of a Kubernetes Job that the recipe uses (batch/v1 Job, core/v1 PodSpec). The schema is strict, to catch
 * misspelled fields.
 */
const name = z.string().regex(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/);
const quantity = z.string().regex(/^\d+(\.\d+)?(m|[kMGT]i?)?$/);
const resources = z.strictObject({ cpu: quantity, memory: quantity }).partial();
const containerSchema = z.strictObject({
  name,
  image: z.string(),
  workingDir: z.string().startsWith("/"),
  env: z.array(
    z.union([
      z.strictObject({ name: z.string(), value: z.string() }),
      z.strictObject({
        name: z.string(),
        valueFrom: z.strictObject({ secretKeyRef: z.strictObject({ name, key: z.string() }) }),
      }),
    ]),
  ),
  command: z.array(z.string()),
  resources: z.strictObject({ requests: resources, limits: resources }),
  volumeMounts: z.array(z.strictObject({ name, mountPath: z.string().startsWith("/") })),
});
const jobSchema = z.strictObject({
  apiVersion: z.literal("batch/v1"),
  kind: z.literal("Job"),
  metadata: z.strictObject({ name }),
  spec: z.strictObject({
    completionMode: z.enum(["Indexed", "NonIndexed"]),
    completions: z.number().int().positive(),
    parallelism: z.number().int().positive(),
    backoffLimit: z.number().int().nonnegative(),
    template: z.strictObject({
      spec: z.strictObject({
        restartPolicy: z.enum(["Never", "OnFailure"]),
        automountServiceAccountToken: z.boolean(),
        containers: z.array(containerSchema).min(1),
        volumes: z.array(z.strictObject({ name, persistentVolumeClaim: z.strictObject({ claimName: name }) })),
      }),
    }),
  }),
});

describe("kubernetes-job.yaml", () => {
  const text = readRecipe("kubernetes-job.yaml");

  test("is a valid Job", () => expect(jobSchema.safeParse(parse(text)).error?.issues).toBeUndefined());

  test.each([
    ["a misspelt field", ["completionMode", "completionMod"]],
    ["a number for a text", [`value: "8"`, "value: 8"]],
    ["what a Job may not have", ["restartPolicy: Never", "restartPolicy: Always"]],
  ])("fails validation with %s", (_what, [from, to]) => {
    expect(text).toContain(from);
    expect(jobSchema.safeParse(parse(text.replace(from, to))).success).toBe(false);
  });

  test("has one completion per shard, and its script is valid bash", () => {
    const { spec } = jobSchema.parse(parse(text));
    const [{ env, command }] = spec.template.spec.containers;
    expect(env).toContainEqual({ name: "SHARDS", value: String(spec.completions) });
    expect(command.slice(0, 2)).toEqual(["bash", "-c"]);
    expect(scriptErrors(command[2])).toBe("");
  });
});

describe.each(["slurm-array.sh", "slurm-merge.sh"])("%s", (file) => {
  test("is valid bash, with all sbatch options before the first command", () => {
    expect(scriptErrors(readRecipe(file))).toBe("");
    const head = readRecipe(file).split(/^[^#\n]/m)[0];
    expect(head.match(/^#SBATCH --[a-z-]+=\S+$/gm)?.length).toBe(readRecipe(file).match(/#SBATCH/g)!.length);
    const count = /^SHARDS=(\d+)$/m.exec(readRecipe(file))?.[1];
    expect(/--array=1-(\d+)$/m.exec(head)?.[1]).toBe(count);
  });

  test("fails the syntax check if a brace is missing", () => {
    expect(scriptErrors(readRecipe(file).replace("KIT:-kit}", "KIT:-kit"))).toContain("unexpected EOF");
  });
});

/** The command that each system would run for a shard. Shards are numbered from 1. */
const SYSTEMS: readonly [string, (shard: number) => { script: string; env: object; out: string }][] = [
  [
    "GitHub",
    (shard) => {
      const steps = (parse(readRecipe("github-matrix.yml")) as { jobs: { grade: { steps: { run?: string }[] } } }).jobs
        .grade.steps;
      const { run } = steps.find((step) => step.run?.includes("--shard"))!;
      const script = run!
        .replace("${{ matrix.shard }}", String(shard))
        .replace("${{ strategy.job-total }}", "8")
        // Not every test machine has the strict sandbox. Without a sandbox, type-check results are also cached.
        .replace("--sandbox strict", "--sandbox none")
        .replace("--out grades", `--out github/shard-${shard}`);
      return { script, env: {}, out: "github" };
    },
  ],
  [
    "Slurm",
    (shard) => ({
      script: readRecipe("slurm-array.sh"),
      env: { SLURM_ARRAY_TASK_ID: String(shard), SLURM_CPUS_PER_TASK: "1", SHARDS_DIR: "slurm" },
      out: "slurm",
    }),
  ],
  [
    "Kubernetes",
    (shard) => ({
      script: jobSchema.parse(parse(readRecipe("kubernetes-job.yaml"))).spec.template.spec.containers[0].command[2],
      env: { JOB_COMPLETION_INDEX: String(shard - 1), SHARDS: "8" },
      out: "shards",
    }),
  ],
];

describe("run on a class of two", () => {
  const run = async (script: string, env: object): Promise<void> => {
    // One lab part is enough to show that the scripts split and merge.
    const short = script.replace(/ grade \S+/, "$& --labs 2a");
    await promisify(execFile)("bash", ["-c", short], { cwd: folder, env: { ...process.env, ...env } });
  };
  const cli = "node kit/.raftlab/cli.js";

  beforeAll(async () => {
    symlinkSync(kitRoot(), join(folder, "kit"));
    for (const student of ["ada", "zoe"]) mkdirSync(join(folder, "class", student), { recursive: true });
    writeFileSync(join(folder, "class", "ada", "raft.ts"), "export class Raft {}\n");
    await run(`${cli} grade class --out whole --sandbox none`, {});
  });

  test.each(sampleOf(SYSTEMS, 3))(
    "%s: merging its shards gives the same result as grading the whole class",
    async (_system, shardOf) => {
      const { out } = shardOf(1);
      // The last shard has no students to grade, and reports that.
      for (const shard of [1, 2, 8]) await run(shardOf(shard).script, shardOf(shard).env);
      expect(readdirSync(join(folder, out))).toHaveLength(3);
      await run(readRecipe("slurm-merge.sh"), { SHARDS_DIR: out, GRADES: `merged-${out}` });
      const csvOf = (name: string): string => readFileSync(join(folder, name, "grades.csv"), "utf8");
      expect(csvOf(`merged-${out}`)).toBe(csvOf("whole"));
      expect(csvOf("whole").split("\n")).toHaveLength(4);

      // Simulate a lost runner, which leaves no output behind.
      rmSync(join(folder, out, readdirSync(join(folder, out)).sort()[1]), { recursive: true });
      const lost = run(readRecipe("slurm-merge.sh"), { SHARDS_DIR: out, GRADES: `lost-${out}` });
      await expect(lost).rejects.toMatchObject({
        code: 1,
        stderr: expect.stringContaining("There are no grades for zoe. "),
      });
      expect(existsSync(join(folder, `lost-${out}`))).toBe(false);
    },
  );
});

describe("on platforms that grade one submission", () => {
  const kit = kitRoot();
  /** A submission that passes the only test that runs here. */
  const raft = readFileSync(join(badSubmission("todo-in-2b"), "raft.ts"));
  const runIn = (cwd: string, file: string, args: readonly string[], env: object) =>
    promisify(execFile)(file, [...args], { cwd, env: { ...process.env, KIT: kit, ...env } });
  /** Returns a script as a course would use it, but with one test in place of a whole lab part. */
  const script = (file: string): string => {
    const text = readRecipe(file);
    expect(text).toMatch(/"?--labs"?,? "?2a"?/);
    return text.replace(/(--labs"?,? "?)2a/, "$12a/lone-server");
  };
  const place = (...parts: string[]): string => {
    const path = join(folder, ...parts);
    mkdirSync(path, { recursive: true });
    return path;
  };

  /** CI runs the first platform, and `make test-long` runs all. */
  const platforms: [title: string, check: () => Promise<void>][] = [];
  const platform = (title: string, check: () => Promise<void>): number => platforms.push([title, check]);

  platform("PrairieLearn: its question names the script, which reads and writes where PrairieLearn does", async () => {
    const { externalGradingOptions: options } = JSON.parse(readRecipe("prairielearn-info.json"));
    expect(options.entrypoint).toBe(`/grade/serverFilesCourse/${options.serverFilesCourse[0]}prairielearn-run.sh`);
    const grade = place("grade");
    writeFileSync(join(place("grade", "student"), "raft.ts"), raft);
    const bundle = ["bundle", "prairielearn", "grader.zip", "--labs", "2a/lone-server", "--sandbox", "none"];
    await runIn(grade, process.execPath, [join(kit, ".raftlab", "cli.js"), ...bundle], {});
    await runIn(grade, "python3", ["-m", "zipfile", "-e", "grader.zip", "."], {});
    const image = join(grade, "image", "kit");
    symlinkSync(join(kit, "node_modules"), join(image, "node_modules"));
    const results = async (): Promise<unknown> => {
      await runIn(grade, "bash", [options.entrypoint.replace("/grade/", "")], { GRADE_ROOT: grade, KIT: image });
      return JSON.parse(readFileSync(join(grade, "results", "results.json"), "utf8"));
    };
    const hashesOf = (root: string): string => readFileSync(join(root, ".raftlab", "hashes.json"), "utf8");
    expect(hashesOf(image)).not.toBe(hashesOf(kit));
    expect(await results()).toMatchObject({ gradable: true, score: 1 });
    expect(hashesOf(image)).toBe(hashesOf(kit));
    writeFileSync(join(image, "package-lock.json"), "{}");
    expect(await results()).toMatchObject({ gradable: false });
  });

  platform("Autolab: make, in a folder with the hand-in, prints the scores last", async () => {
    const job = place("autolab");
    writeFileSync(join(job, "Makefile"), script("autolab-Makefile"));
    writeFileSync(join(job, "handin.zip"), zipSync({ "raft.ts": raft }));
    writeFileSync(join(job, "salt.txt"), newSalt());
    await runIn(job, "tar", ["-cf", "autograde.tar", "salt.txt"], {});
    const { stdout } = await runIn(job, "make", [], {});
    expect(JSON.parse(stdout.trimEnd().split("\n").at(-1)!)).toEqual({ scores: { "2a": expect.any(Number) } });
  });

  platform("Classroom 50: python, in the student's repository, writes result.json", async () => {
    const repository = place("classroom50");
    writeFileSync(join(place("classroom50", "starter"), "raft.ts"), raft);
    const env = { CLASSROOM: "systems", ASSIGNMENT: "raft", USERNAME: "ada", SUBMISSION_TAG: "submit/1" };
    await runIn(repository, "python3", ["-c", script("classroom50-autograder.py")], env);
    const result = JSON.parse(readFileSync(join(repository, "result.json"), "utf8"));
    expect(result).toMatchObject({ schema: "classroom50/result/v1", owner: "ada", submission: "submit/1" });
    expect(result.score).toBe(result["max-score"]);
    expect(readFileSync(join(repository, "release-body.md"), "utf8")).toContain("| passed |");
  });

  test.each(sampleOf(platforms, 3))("%s", (_title, check) => check());

  test("the GitHub workflow for a student's repository uses only scripts that a handout has", () => {
    const text = readRecipe("github-student.yml");
    expect(errorsOf(text)).toEqual([]);
    const { jobs } = parse(text) as { jobs: { test: { steps: { run?: string }[] } } };
    const scripts = jobs.test.steps.flatMap(({ run }) => run ?? []);
    expect(scripts.map(scriptErrors)).toEqual(scripts.map(() => ""));
    const { scripts: known } = JSON.parse(readFileSync(join(kit, "package.json"), "utf8"));
    const named = scripts.flatMap((run) =>
      [...run.matchAll(/npm run (?:--silent )?([\w-]+)/g)].map(([, name]) => name),
    );
    expect(named).toEqual(["submit-check", "test-2a"]);
    for (const name of named) expect(known).toHaveProperty([name]);
  });

  test("Classroom 50: the grader gets the commit's date", async () => {
    const echoing = place("echoing-kit", ".raftlab");
    writeFileSync(join(echoing, "cli.js"), `console.log(process.argv.join(" "));`);
    const repository = place("classroom50-late");
    const commit = "git init -q && git -c user.name=Ada -c user.email=ada@example.edu commit -q --allow-empty -m Raft";
    await runIn(repository, "bash", ["-c", commit], { GIT_COMMITTER_DATE: "2026-12-08T10:00:00+01:00" });
    const env = { KIT: join(echoing, "..") };
    const { stdout } = await runIn(repository, "python3", ["-c", script("classroom50-autograder.py")], env);
    expect(stdout).toContain("--submitted 2026-12-08T10:00:00+01:00");
  });

  test("Classroom 50: the release has the failures' messages, as far as GitHub allows", async () => {
    const wordy = place("wordy-kit", ".raftlab");
    const writes = `const [, file] = process.argv.find((word) => word.startsWith("github-summary=")).split("=");
      require("fs").writeFileSync(file, "\\n### a test\\nits message → its token\\n".repeat(5000));`;
    writeFileSync(join(wordy, "cli.js"), writes);
    const repository = place("classroom50-wordy");
    await runIn(repository, "python3", ["-c", script("classroom50-autograder.py")], { KIT: join(wordy, "..") });
    const body = readFileSync(join(repository, "release-body.md"), "utf8");
    expect(body.length).toBeLessThan(125_000);
    expect(body.slice(-100)).toContain("its token\n\nThe other failures don't fit here.");
  });

  test("Classroom 50: a student who misnames her file gets a release that says so", async () => {
    const repository = place("classroom50-misnamed");
    writeFileSync(join(repository, "lab2a.ts"), "export class Raft {}");
    await runIn(repository, "python3", ["-c", script("classroom50-autograder.py")], { KIT: kitRoot() });
    expect(readFileSync(join(repository, "release-body.md"), "utf8")).toMatch(/lab2a\.ts.*submit again/);
    expect(JSON.parse(readFileSync(join(repository, "result.json"), "utf8"))).toMatchObject({ score: 0 });
  });

  test("Classroom 50: a grader that fails leaves an error, and no score", async () => {
    const broken = place("broken-kit", ".raftlab");
    writeFileSync(join(broken, "cli.js"), `require("fs").writeFileSync("result.json", "{}"); process.exitCode = 3;`);
    const repository = place("classroom50-broken");
    const run = runIn(repository, "python3", ["-c", script("classroom50-autograder.py")], { KIT: join(broken, "..") });
    await expect(run).rejects.toMatchObject({ code: 3 });
    expect(readdirSync(repository)).toEqual([]);
  });
});
