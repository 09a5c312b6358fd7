import { join } from "node:path";
import { folderWith } from "../course-sources/course.fixture";
import { findCourse } from "./find-course";

const DEPENDS = JSON.stringify({ dependencies: { raftlab: "1" } });
const KIT = JSON.stringify({ name: "raftlab" });

const top = folderWith({
  "course/package.json": DEPENDS,
  "course/raftlab.config.ts": "",
  "course/handout/package.json": KIT,
  "course/class/mallory/package.json": DEPENDS,
  "course/class/mallory/raftlab.config.ts": "",
  "bare/package.json": DEPENDS,
  "checkout/package.json": KIT,
  "checkout/raftlab.config.ts": "",
  "spaces/package.json": JSON.stringify({ workspaces: ["fall"] }),
  "spaces/fall/package.json": DEPENDS,
  "spaces/fall/raftlab.config.ts": "",
});

function findFrom(kit: string, program: string, cwd: string): string | undefined {
  return findCourse({ kit: join(top, kit), program: join(top, program), cwd: join(top, cwd) });
}

/** Returns the course that is found by the command installed in `folder`. */
function foundBy(folder: string, cwd: string): string | undefined {
  return findFrom(`${folder}/node_modules/raftlab`, `${folder}/node_modules/.bin/raftlab`, cwd);
}

test.each(["course", "course/labs/2a", "course/handout", "course/class/mallory", "."])(
  "a course's own raftlab finds that course when run in %s",
  (cwd) => expect(foundBy("course", cwd)).toBe(join(top, "course")),
);

test.each([
  ["Windows' shim", "course/node_modules/raftlab", "course/node_modules/raftlab/.raftlab/cli.js"],
  ["a script", "course/node_modules/raftlab", "course/tools/report.js"],
  ["a linked checkout", "checkout", "course/node_modules/.bin/raftlab"],
])("%s finds its course", (_, kit, program) => expect(findFrom(kit, program, ".")).toBe(join(top, "course")));

test("a folder without settings is a course with the defaults", () => {
  expect(foundBy("bare", "bare")).toBe(join(top, "bare"));
});

test("a workspace is a course", () => expect(foundBy("spaces", "spaces/fall")).toBe(join(top, "spaces", "fall")));

test("a checkout is its own course, also through npx's link", () => {
  expect(findFrom("checkout", "checkout/.raftlab/cli.js", "checkout")).toBeUndefined();
  expect(findFrom("checkout", "bare/node_modules/.bin/raftlab", "checkout")).toBeUndefined();
});

test("a different raftlab install stops with an error inside a course", () => {
  const sentence = "is a course with its own raftlab: run npm install there, and then use npx raftlab.";
  expect(() => findFrom("checkout", "checkout/.raftlab/cli.js", "course")).toThrow(sentence);
  expect(() => foundBy("bare", "course/class/mallory")).toThrow(sentence);
});

test("a global raftlab asks for a course", () => {
  expect(() => findFrom("lib/node_modules/raftlab", "bin/raftlab", ".")).toThrow("This folder is not part of a course");
});
