/** Which command the handout's installer gives npm. A stand-in for npm records it, and fails. */
import { chmodSync } from "node:fs";
import { join } from "node:path";
import { HANDOUT_PACKAGE, kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { folderWith } from "../course-sources/course.fixture";
import { attempt, read } from "./desk.fixture";
import { collectInstallerFiles } from "./installer";

const HANDOUT = {
  ...Object.fromEntries(collectInstallerFiles(kitRoot(), '{ "dependencies": {} }')),
  "node_modules/esbuild/package.json": readText(kitRoot(), "node_modules/esbuild/package.json"),
  "bin/npm": '#!/bin/sh\necho "$*" >>asked\nexit 1\n',
  "drive.cjs": "",
};
const OWN = { [`node_modules/@esbuild/${process.platform}-${process.arch}/package.json`]: "{}" };
const NO_LINKS = { "drive.cjs": 'require("node:fs").symlinkSync = () => { throw new Error("ENOTSUP"); };' };

test.each([
  ["adds to this system's packages", OWN, "install --no-save"],
  ["replaces another system's packages", { "node_modules/@esbuild/aix-ppc64/package.json": "{}" }, "ci"],
  ["copies itself on a drive without links", { ...OWN, ...NO_LINKS }, "install --no-save --install-links"],
])("it %s", (_what, files, command) => {
  const desk = folderWith({ ...HANDOUT, ...files });
  chmodSync(join(desk, "bin/npm"), 0o755);
  const { status } = attempt(desk, `PATH="$PWD/bin:$PATH" node --require=./drive.cjs ${HANDOUT_PACKAGE}/install.cjs`);
  expect([status, read(desk, "asked").split(" --include")[0]]).toEqual([1, command]);
});
