/** Fills the real starter from the references, as an instructor who tries a lab would, and sees the release stop. */
import { zipSync } from "fflate";
import ts from "typescript";
import { kitRoot } from "../../tester/base/kit-root";
import { readFiles, readText } from "../../tester/base/read-text";
import { folderWith } from "../../tester/build/course-sources/course.fixture";
import { listFiles } from "../../tester/build/course-sources/list-files";
import { checkOutputFolder } from "../../tester/build/give-away/check-release";
import { findSolution, type Solution } from "../../tester/build/give-away/find-solution";
import { listGapFiles } from "../../tester/build/give-away/gaps";
import { isOurStarter } from "../../tester/build/give-away/our-starter";
import { commit } from "../../tester/build/handout/desk.fixture";
import { labNames, labPart } from "../../tester/course/registry";
import { sampleOf } from "../../tester/dev/sample.fixture";
import { sourcesOf } from "./bank";
import { referenceOf } from "./references";
import { stepPrograms } from "./steps/steps";

const STARTER = readFiles(kitRoot(), listFiles(kitRoot(), "starter"));
const RAFT = readText(referenceOf("2a"), "raft.ts");

/** Calls `todo` for every lab part, in code that never runs. */
const DECOYS = `\nimport { todo as later } from "raftlab";
export function unused(): void { ${labNames()
  .map((lab) => `later("${lab}", "");`)
  .join(" ")} }\n`;

function publish(files: Record<string, string | Uint8Array>, given: string[] = []): Promise<Solution | undefined> {
  const added = Object.entries(files).map(([path, data]) => [path, Buffer.from(data)] as const);
  return findSolution({ files: new Map([...STARTER, ...added]), given, isKnown: (_, bytes) => isOurStarter(bytes) });
}

function membersOf(text: string): ts.ClassElement[] {
  const { statements } = ts.createSourceFile("a.ts", text, ts.ScriptTarget.Latest, true);
  return statements.filter(ts.isClassDeclaration).flatMap(({ members }) => [...members]);
}

/** Puts the reference's method in place of each one that has a gap of this lab part. All comments stay. */
function fill(path: string, lab: string): string {
  const starter = String(STARTER.get(path));
  const name = path.replace(/^starter\/((px|vr)\/)?/, "");
  const solved = membersOf(readText(referenceOf(lab), name));
  const gaps = membersOf(starter).filter((member) => member.getText().includes(`todo("${lab}"`));
  return gaps.reduce((text, gap) => {
    const filled = solved.find(({ kind, name }) => kind === gap.kind && name?.getText() === gap.name?.getText());
    return text.replace(gap.getText(), () => filled?.getText() ?? "");
  }, starter);
}

test("our starter has every todo, and passes no test", async () => {
  expect(await findSolution({ files: STARTER, given: [], isKnown: () => false })).toBeUndefined();
});

test.each(listGapFiles().flatMap(({ path, labs }) => labs.map((lab) => [lab, path])))(
  "Lab %s, filled in %s, is found",
  async (lab, path) => {
    const found = await publish({ [path]: fill(path, lab) });
    expect(found).toEqual({ kind: "no todo", path, labs: expect.arrayContaining([lab]) });
  },
);

test.each(sampleOf(labNames(), 7))("a solution of Lab %s that keeps its todo calls passes tests", async (lab) => {
  const reference = referenceOf(lab);
  const folder = ["px", "vr"].includes(labPart(lab).protocol) ? `starter/${labPart(lab).protocol}` : "starter";
  const files = listFiles(reference, ".").map((path) => [folder + path.slice(1), readText(reference, path) + DECOYS]);
  const others = labNames().filter((each) => each !== lab);
  const found = await publish(Object.fromEntries(files) as Record<string, string>, others);
  expect(found).toMatchObject({ kind: "passes", tests: expect.arrayContaining([expect.stringMatching(`^${lab}/`)]) });
});

test.each<[string, string | Uint8Array]>([
  ["labs/2a/answer.ts", RAFT],
  ["starter/raft.ts~", RAFT],
  ["labs/2a/renamed.txt", `${RAFT.replace("export class Raft", "class Mine")}\nexport { Mine as Raft };`],
  ["labs/2a/from-powershell.ts", Buffer.from(`\uFEFF${RAFT}`, "utf16le")],
  ["labs/2a/old.zip", zipSync({ "src/raft.ts": Buffer.from(RAFT) })],
])("a solution in %s is found", async (path, data) => {
  expect(await publish({ [path]: data })).toMatchObject({ kind: "no todo", path: expect.stringContaining(path) });
});

test("a starter's todo may move into a helper, but another file's gap doesn't stand in for it", async () => {
  const moved = String(STARTER.get("starter/raft.ts")).replace(/todo\("2d", "[^"]*"\)/, "trimLog()");
  const split = {
    "starter/raft.ts": `import { trimLog } from "./trim";\n${moved}`,
    "starter/trim.ts": 'import { todo } from "raftlab";\nexport const trimLog = () => todo("2d", "trimLog");\n',
  };
  expect(await publish(split, ["2a", "2b", "2c"])).toBeUndefined();
  const server = `import "./client";\n${fill("starter/server.ts", "3a")}`;
  expect(await publish({ "starter/server.ts": server })).toMatchObject({ kind: "no todo", path: "starter/server.ts" });
});

test("a page may show a part of the class, but no program that passes", async () => {
  const page = (code: string) => ({ "labs/2a/README.md": `# Lab\n\n\`\`\`ts\n${code}\n\`\`\`\n` });
  expect(await publish(page("export class Raft {\n  getState() {}\n}"))).toBeUndefined();
  const others = labNames().filter((each) => each !== "2a");
  expect(await publish(page(RAFT), others)).toMatchObject({ kind: "passes", path: "labs/2a/README.md" });
});

test("Lab 2A's solution goes out only if the course gives it away", async () => {
  const { after } = stepPrograms().findLast(({ lab }) => lab === "2a")!;
  const files = { "starter/raft.ts": sourcesOf(after)["raft.ts"] + DECOYS };
  expect(await publish(files)).toMatchObject({ kind: "passes", path: "starter/raft.ts" });
  expect(await publish(files, ["2a"])).toBeUndefined();
});

test("a handout's folder is checked for what git would take, committed or not", async () => {
  const folder = folderWith({ ".gitignore": "tried/\n", "tried/raft.ts": RAFT, "node_modules/a/raft.ts": RAFT });
  const check = (via: "git" | "web") =>
    checkOutputFolder(folder, STARTER, { release: { root: kitRoot(), labs: ["2a"] }, via });
  await expect(check("git")).rejects.toThrow(/tried.raft\.ts has no todo/);
  commit(folder);
  await expect(check("git")).resolves.toBeUndefined();
  await expect(check("web")).rejects.toThrow(/tried.raft\.ts has no todo/);
  folderWith({ "starter/raft-log.ts": "export class RaftLog {}\n" }, folder);
  await expect(check("git")).rejects.toThrow(/raft-log\.ts has these new lines/);
  commit(folderWith({ "starter/raft.ts": fill("starter/raft.ts", "2a") }, folder));
  await expect(check("git")).rejects.toThrow("has no todo() left for lab 2a,");
});

test("a starter file that git ignores is checked once its lab part is released", async () => {
  const folder = commit(
    folderWith({ ".gitignore": "starter/\n", "starter/server.ts": fill("starter/server.ts", "3a") }),
  );
  const checked = checkOutputFolder(folder, STARTER, { release: { root: kitRoot(), labs: ["3a"] }, via: "git" });
  await expect(checked).rejects.toThrow("has no todo() left for lab 3a");
});
