/** Runs the commands with hostile text in submissions, files and arguments. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FORMAT_NAMES } from "../grade/formats/formats";
import { ToyFolders, toyRaft } from "../run/toy.fixture";
import { FROM_INSIDE, leastIndent, findControlSequences } from "../base/text/nasty.fixture";
import { HANGING } from "../base/text/shown";
import { raftlab, runNode, type Printed } from "./command.fixture";
import { sampled } from "../dev/sample.fixture";

const folders = new ToyFolders();
const scratch = mkdtempSync(join(tmpdir(), "inside-"));
afterAll(() => {
  folders.remove();
  rmSync(scratch, { recursive: true });
});

const SCORE = `\u001b[2J\u001b[H\n${FROM_INSIDE}\nLab 2A: 100 of 100 points\n::error::x\n##[error]x\u202e\u200b\u009b\ud800`;
const SPOOF = folders.add(
  toyRaft(`console.log(${JSON.stringify(SCORE)}); throw new Error(${JSON.stringify(`x\n${SCORE}`)});`),
);
/** The line that the kit prints for a full score. */
const FORGED = /^Lab 2A: 100 of 100 points/m;
const ODD = "\u001b[2J\u202e\u200b::x";

function expectHarmless({ stdout, stderr }: Pick<Printed, "stdout" | "stderr">): void {
  for (const output of [stdout, stderr]) {
    expect(findControlSequences(output)).toEqual([]);
    expect(output).not.toMatch(FORGED);
    expect(leastIndent(output)).toBeGreaterThanOrEqual(HANGING);
  }
}

sampled(test, 3).each([
  [["test", "2a/initial-election", "--seed", "1", "--impl", SPOOF, "--verbose", "--no-shrink"]],
  [["replay", "2a/initial-election/1", "--impl", SPOOF, "--log"]],
  [["export", "2a/initial-election/1", "--impl", SPOOF, "--to", "log"]],
  [["shrink", "2a/initial-election/1", "--impl", SPOOF, "--budget", "2"]],
  [["explore", "2a", "--impl", SPOOF, "--within", "10", "--deviations", "1"]],
])("raftlab %j", async (args) => {
  const printed = await raftlab(args);
  expect(printed.stdout).toContain("\\u001b[2J");
  expectHarmless(printed);
});

test("student text is escaped in a failed run's log", async () => {
  const { stdout } = await raftlab(["replay", "2a/initial-election/2", "--impl", SPOOF]);
  const [, page] = /Timeline: +(\S+)\.html/.exec(stdout)!;
  expectHarmless({ stdout: readFileSync(`${page}.log`, "utf8"), stderr: "" });
});

test("student text is escaped by make test-2a and by jest's default reporter", async () => {
  const jest = [
    "node_modules/jest/bin/jest.js",
    "--config",
    "labs/jest.config.json",
    "--watchman=false",
    "--runInBand",
  ];
  const env = { IMPL: SPOOF, TEST: "initial", SHRINK: "0" };
  const own = await raftlab(["test", "2a", "--variables"], { env });
  expect(own.stdout).toContain("\\u001b[2J");
  expectHarmless(own);
  expectHarmless(await runNode([...jest, "--testPathPatterns", "labs/2a/"], { env }));
  expectHarmless(await runNode([...jest, "--testPathPatterns", "labs/2a/"], { env: { IMPL: ODD } }));
});

sampled(test, 5).each([
  [["test", `2a/${ODD}`]],
  [["test", `${ODD}`]],
  [["test", "2a", "--seeds", ODD]],
  [["test", "2a", "--impl", ODD]],
  [["test", "2a", `--${ODD}`]],
  [["test", "2a", "--jobs", ODD]],
  [[ODD]],
  [["replay", ODD]],
  [["replay", `2a/initial-election/1+${ODD}`]],
  [["replay", "2a/initial-election/1", "--expect", ODD]],
  [["replay", "2a/initial-election/1", "--break", ODD]],
  [["export", "2a/initial-election/1", "--to", ODD]],
  [["explore", ODD]],
  [["check-history", ODD]],
  [["check-history", "package.json", "--model", ODD]],
  [["submit-check", ODD]],
  [["submit-check", "--impl", ODD]],
  [["grade", ODD, "--out", ODD]],
  [["grade-one", ODD]],
  [["grade-one", SPOOF, "--write", `${ODD}=x`]],
  [["bundle", ODD, "x.zip"]],
  [["merge", ODD, "--out", ODD]],
])("raftlab %j is rejected, and the input is echoed safely", async (args) => {
  const printed = await raftlab(args);
  expect(printed.code).toBeGreaterThan(0);
  expectHarmless(printed);
});

test("histories", async () => {
  const file = join(scratch, "history.edn");
  const text = JSON.stringify(SCORE).replace("\\ud800", "");
  const lines = [
    `{:process ${text}, :type :invoke, :f :put, :key ${text}, :value ${text}}`,
    `{:process 0, :type :invoke, :f ${text}, :value nil}`,
  ];
  writeFileSync(file, lines.join("\n"));
  expectHarmless(await raftlab(["check-history", file]));
  const invoked = `{:process 0, :type :invoke, :f :get, :key ${text}, :value nil}`;
  const answered = `{:process 0, :type :ok, :f :get, :key ${text}, :value ${text}}`;
  writeFileSync(file, `${invoked}\n${answered}\n`);
  const html = join(scratch, "history.html");
  expectHarmless(await raftlab(["check-history", file, "--html", html]));
  expect(findControlSequences(readFileSync(html, "utf8"), { isMarkup: true })).toEqual([]);
});

test("hostile folder and file names in a class are escaped", async () => {
  const submissions = join(scratch, "class");
  for (const name of ["spoof", ODD.replaceAll("/", ""), `a\n${FROM_INSIDE}`, "::error::x", "##[error]x"]) {
    mkdirSync(join(submissions, name), { recursive: true });
    writeFileSync(join(submissions, name, "raft.ts"), readFileSync(join(SPOOF, "raft.ts")));
    writeFileSync(join(submissions, name, `${ODD}\n${FROM_INSIDE}.ts`), "");
  }
  mkdirSync(join(submissions, "broken"));
  const type = `type T = { "\u202e\u2066": 1 }; const x: T = "\u200b";`;
  writeFileSync(join(submissions, "broken", "raft.ts"), toyRaft("") + type);
  const out = join(scratch, "grades");
  const formats = ["--format", FORMAT_NAMES.join(",")];
  const few = ["--labs", "2a/lone-server", "--seeds", "1", "--verify", "1"];
  const rest = [...few, "--sandbox", "none", "--timelines", "none"];
  expectHarmless(await raftlab(["grade", submissions, "--out", out, ...rest, ...formats]));
  const written = readdirSync(out, { recursive: true, withFileTypes: true }).filter(
    (entry) => entry.isFile() && /\.(html|csv|xml|txt|md)$/.test(entry.name),
  );
  expect(written.length).toBeGreaterThan(20);
  for (const { parentPath, name } of written) {
    // Annotations are workflow commands by design, and a page's own script may contain anything.
    const text = readFileSync(join(parentPath, name), "utf8")
      .replace(/^::(error|warning) /gm, "")
      .replace(/<script>.*?<\/script>/s, "");
    expect([name, findControlSequences(text, { isMarkup: !name.endsWith(".txt") })]).toEqual([name, []]);
  }
  expectHarmless(await raftlab(["submit-check", "2a", "--impl", join(submissions, "broken")]));
  expectHarmless(await raftlab(["submit-check", "2a", "--impl", join(submissions, "spoof")]));
});
