/**
 * Compiles stored course folders and saved tests against today's types, and also the last release's starter, its
 * solution and the names that it exported.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { COMMITS } from "./commits";
import course3 from "./files/0.3/course.json";
import course4 from "./files/0.4/course.json";
import course5 from "./files/0.5/course.json";
import course6 from "./files/0.6/course.json";
import course7 from "./files/0.7/course.json";
import course8 from "./files/0.8/course.json";
import exported8 from "./files/0.8/my-tests.json";
import course9 from "./files/0.9/course.json";
import exported9 from "./files/0.9/my-tests.json";
import course10 from "./files/0.10/course.json";
import exported10 from "./files/0.10/my-tests.json";
import course11 from "./files/0.11/course.json";
import exported11 from "./files/0.11/my-tests.json";
import course12 from "./files/0.12/course.json";
import exported12 from "./files/0.12/my-tests.json";
import course13 from "./files/0.13/course.json";
import exported13 from "./files/0.13/my-tests.json";
import course14 from "./files/0.14/course.json";
import exported14 from "./files/0.14/my-tests.json";
import course15 from "./files/0.15/course.json";
import exported15 from "./files/0.15/my-tests.json";
import { testIf } from "../dev/skip.fixture";
import { upgradeCourse } from "./upgrade-steps.fixture";

const COURSES = {
  "0.3": course3,
  "0.4": course4,
  "0.5": course5,
  "0.6": course6,
  "0.7": course7,
  "0.8": { ...course8, ...exported8 },
  "0.9": { ...course9, ...exported9 },
  "0.10": { ...course10, ...exported10 },
  "0.11": { ...course11, ...exported11 },
  "0.12": { ...course12, ...exported12 },
  "0.13": { ...course13, ...exported13 },
  "0.14": { ...course14, ...exported14 },
  "0.15": { ...course15, ...exported15 },
};
const ENTRIES = {
  raftlab: "tester/api.ts",
  "raftlab/kit": "tester/kit.ts",
  "raftlab/settings": "tester/settings.ts",
  "raftlab/testing": "tester/cli/own/testing.ts",
};
const LAST = Object.values(COMMITS).at(-1)!;
const cwd = kitRoot();

/** A shallow clone lacks the released commits. */
const withHistory = testIf(spawnSync("git", ["cat-file", "-e", LAST], { cwd }).status === 0, "no Git history");

// Inside the kit's package, `raftlab/kit` resolves as it does in a course.
let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(cwd, ".raftlab", "released-"))));
afterEach(() => rmSync(folder, { recursive: true }));

function write(path: string, text: string) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}

function checkOut(commit: string, ...paths: string[]) {
  const input = execFileSync("git", ["archive", `--prefix=${commit}/`, commit, ...paths], { cwd, maxBuffer: Infinity });
  execFileSync("tar", ["-xf", "-"], { cwd: folder, input });
}

function expectToCompile(config: object) {
  write("tsconfig.json", JSON.stringify({ ...config, exclude: ["**/*.test.ts"] }));
  const tsc = "node_modules/typescript-native/bin/tsc";
  const { stdout, status } = spawnSync(process.execPath, [tsc, "--checkers", "1", "-p", folder], {
    cwd,
    encoding: "utf8",
  });
  expect({ stdout, status }).toEqual({ stdout: "", status: 0 });
}

const { compilerOptions } = JSON.parse(course3["tsconfig.json"]) as { compilerOptions: object };
const AS_IN_A_COURSE = { compilerOptions: { ...compilerOptions, typeRoots: undefined } };
/** The built-in labs use ES2023. Tests with `raftlab/testing` need jest's types too. */
const AS_IN_THE_KIT = {
  compilerOptions: { ...AS_IN_A_COURSE.compilerOptions, target: "ES2023", types: ["node", "jest"] },
};

test("the files of released courses", () => {
  for (const [version, files] of Object.entries(COURSES))
    for (const [path, text] of Object.entries(upgradeCourse(files)))
      if (path.endsWith(".ts")) write(join(version, path), text);
  expectToCompile(AS_IN_A_COURSE);
});

/** Returns the names that an entry file exports, whether it declares them or passes them on. */
function namesExportedBy(source: string): string[] {
  const declared = source.match(/(?<=^export (?:async )?(?:interface|type|class|function|const) )\w+/gm) ?? [];
  const lists = source.match(/(?<=^export (?:type )?\{)[^}]*/gm) ?? [];
  return [...declared, ...lists.flatMap((list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? [])];
}

/** The names that the last release marked as deprecated, or needed only for its setting `defaults`. */
const WITHDRAWN =
  /^(worth|betweenSaveAndWord|betweenWordAndSave|isUnasked|untilItAsks|ScenarioDice|Happening|RELEASES|DefaultsRelease)$/;

withHistory("every name and type that the last release exported", () => {
  checkOut(LAST, ...Object.values(ENTRIES));
  for (const [entry, path] of Object.entries(ENTRIES)) {
    const names = namesExportedBy(readFileSync(join(folder, LAST, path), "utf8"));
    expect(names).not.toEqual([]);
    write(join(LAST, path), `export { ${names.filter((name) => !WITHDRAWN.test(name)).join(", ")} } from "${entry}";`);
  }
  expectToCompile(AS_IN_THE_KIT);
});

withHistory.each(["starter", "solutions-private/reference"])("the last release's %s", (path) => {
  checkOut(LAST, path);
  expectToCompile({ extends: "../../starter/tsconfig.json", include: [LAST, "../../tester/realm/globals.d.ts"] });
});
