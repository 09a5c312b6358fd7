/** Plays a term with real git, npm, tsc and jest. The student's commands come from the handout's README. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { raftlab } from "../../cli/command.fixture";
import { folderWith } from "../course-sources/course.fixture";
import { attempt, cloneOf, commandsBelow, commit, read, type } from "./desk.fixture";
import { editorErrors } from "./editor.fixture";

jest.setTimeout(600_000);

const WORK = {
  "starter/raft.ts": `${read(kitRoot(), "solutions-private/reference/raft.ts")}
export { half } from "./lib/half.js";
export const later = (): NodeJS.Timeout => setTimeout(() => undefined, 1);
`,
  "starter/types/count.d.ts": "type Count = number;\n",
  "starter/lib/half.ts": "export const half = (n: Count): Count => n / 2;\n",
  // A compiler left this file behind. The grader prefers the source.
  "starter/lib/half.js": "exports.half = () => 0;\n",
  "starter/lib/half.test.ts": `import { half } from "../raft.js";
const four: Count = 4;
test("half", () => expect(half(four)).toBe(2));
`,
};

const course = folderWith({});
let desk: string;

async function release(...options: string[]): Promise<void> {
  expect(await raftlab(["handout", course, ...options])).toMatchObject({ code: 0 });
  commit(course);
}

function follow(heading: string): string {
  return type(desk, commandsBelow(heading, read(desk, "README.md")));
}

/** Returns whether tsc, the editor and the grader each accept her program. */
function verdicts(): boolean[] {
  const [inEditor] = editorErrors(desk, ["starter/raft.ts"]);
  const [tsc, grader] = ["npx tsc -p .", "make submit-check"].map((command) => attempt(desk, command).status);
  return [tsc === 0, inEditor.length === 0, grader === 0];
}

beforeAll(async () => {
  await release("--labs", "2a,2b");
  desk = cloneOf(course);
});

test("jest runs in a clone whose install scripts were skipped", () => {
  type(desk, "npm ci --prefer-offline --ignore-scripts");
  expect(type(desk, "npx jest --listTests")).toContain("2a.test.ts");
});

test("a new clone runs its first test, and npm install changes no file but its own", () => {
  expect(attempt(desk, "make test-2a").text).toContain("Not started: you still have to write");
  type(desk, "npm install --prefer-offline");
  expect(type(desk, "git status --short")).toMatch(/^( M package-lock\.json\n)?$/);
});

test("tsc, the editor, jest and the grader accept the same program", () => {
  folderWith(WORK, desk);
  expect(type(desk, "npx tsc -p .")).toBe("");
  expect(editorErrors(desk, ["starter/raft.ts", "starter/lib/half.test.ts"])).toEqual([[], []]);
  expect(type(desk, "npx jest starter")).toMatch(/Tests: +1 passed, 1 total/);
  expect(type(desk, "make test-mine")).toMatch(/Tests: +1 passed, 1 total/);
  expect(follow("How to submit")).toContain("types/count.d.ts");
});

test.each([
  ["a type error", "export const wrong: string = 1;"],
  ["one of Node's globals", "export const { argv } = process;"],
])("they all refuse %s", (_, line) => {
  folderWith({ "starter/raft.ts": WORK["starter/raft.ts"] + line }, desk);
  const seen = verdicts();
  folderWith(WORK, desk);
  expect(seen).toEqual([false, false, false]);
});

test("one command brings the next lab, and keeps her commits, her edits and her package", async () => {
  folderWith({ "tools/mine/package.json": '{ "name": "mine", "version": "1.0.0" }' }, desk);
  type(desk, "npm install --prefer-offline --save-dev ./tools/mine");
  commit(desk);
  folderWith(
    {
      "starter/lib/half.ts": `${WORK["starter/lib/half.ts"]}// not committed\n`,
      "starter/new.ts": "",
      "notes.txt": "new",
    },
    desk,
  );
  await release("--labs", "2a,2b,2c", "--force");
  expect(type(course, "git diff --name-only HEAD~")).not.toMatch(/package(-lock)?\.json/);
  expect(follow("How to get later labs")).toContain("New: Lab 2C, in labs/2c/README.md");
  expect(read(desk, "starter/lib/half.ts")).toContain("// not committed");
  expect(type(desk, "git status --short")).toBe("?? notes.txt\n");
  expect(type(desk, "npm ls mine")).toContain("mine@1.0.0");
});

test("her clone is graded at the points that she sees at home", async () => {
  expect(type(desk, "make test-2c SEEDS=1")).toMatch(/100 of 100|100\/100/);
  const submissions = folderWith({});
  cpSync(cloneOf(desk), join(submissions, "ada"), { recursive: true });
  const out = join(folderWith({}), "grades");
  expect(await raftlab(["grade", submissions, "--out", out, "--labs", "2c", "--seeds", "1"])).toMatchObject({
    code: 0,
  });
  expect(read(out, "grades.csv")).toMatch(/^ada,.*\b100\b/m);
});

test("an archive of her own isn't unpacked as the tester", () => {
  type(desk, "tar czf raftlab-2c.tgz starter");
  expect(type(desk, "make submit-check")).toContain("raft.ts");
});

test("an update repairs a lock file with the marks of a conflict", () => {
  const marked = read(desk, "package-lock.json").replace(
    /^.*"lockfileVersion".*\n/m,
    "<<<<<<< a\n$&=======\n$&>>>>>>> b\n",
  );
  commit(folderWith({ "package-lock.json": marked }, desk));
  type(desk, "make update");
  expect(JSON.parse(read(desk, "package-lock.json"))).toHaveProperty(["packages", "tools/mine"]);
});
