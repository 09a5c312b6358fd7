/** Creates courses from a clone of the kit. course-folder.slow.test.ts creates one from its package. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "../course-sources/course.fixture";
import {
  expectFullPointsWithSalt,
  lock,
  PASSED,
  readmeCommands,
  runInstalled,
  shell,
  submissions,
  top,
} from "./course-folder.fixture";
import { readManifest } from "./find-course";

test("all of the README's commands for a course run as written", () => {
  // The clone links to this checkout, and has a class where `make demo` leaves its own.
  const home = folderWith({ "course/package-lock.json": lock() });
  const clone = join(home, "raftlab");
  cpSync(submissions, join(clone, ".raftlab/demo/class"), { recursive: true });
  for (const folder of [".", ".raftlab"])
    for (const name of readdirSync(join(kitRoot(), folder)))
      if (!existsSync(join(clone, folder, name))) symlinkSync(join(kitRoot(), folder, name), join(clone, folder, name));
  shell(clone, readmeCommands.join(" && "));
  expect(existsSync(join(home, "labs", "labs/2a/README.md"))).toBe(true);
  expectFullPointsWithSalt(join(home, "course"));
}, 600_000);

test("a course whose raftlab is a link to a checkout writes a handout, which doesn't name that checkout", async () => {
  const manifest = JSON.stringify({ dependencies: { raftlab: "*" } });
  const course = folderWith({ "package.json": manifest, "raftlab.config.ts": "export {};" });
  cpSync(join(kitRoot(), "starter"), join(course, "starter"), { recursive: true });
  mkdirSync(join(course, "node_modules"));
  symlinkSync(kitRoot(), join(course, "node_modules", "raftlab"), "junction");
  const out = join(top, "linked-handout");
  expect(await runInstalled(course, `handout ${out}`)).toMatchObject(PASSED);
  const tester = gunzipSync(readFileSync(join(out, `raftlab-${readManifest(kitRoot()).version}.tgz`))).toString();
  expect(tester).toContain("\n// node_modules/zod/");
  expect(tester.match(/\.\.\/[^"\n]*node_modules\/[^"\n]*/g)).toBeNull();
}, 300_000);
