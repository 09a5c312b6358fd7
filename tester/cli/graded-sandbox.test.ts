import { join } from "node:path";
import { Command } from "commander";
import { folderWith } from "../grade/folder/files.fixture";
import { confineByDefault, defaultConfinement, UNCONFINED } from "../run/sandbox/sandbox";
import { confineGradedRun } from "./graded-sandbox";
import { SANDBOX } from "./shared-options";

jest.mock("../run/sandbox/self-test", () => ({ findStrictSandbox: () => ({ missing: "there is no bwrap" }) }));
beforeEach(() => confineByDefault(UNCONFINED));

const graded = folderWith({ "grades.json": "", "submissions/ada/raft.ts": "", "own/code/raft.ts": "" });
const commandWith = (args: string[], command = new Command()): Command =>
  command.option("--impl <dir>").option("--grades <words...>").parse(args, { from: "user" });

test.each([
  [["--grades", graded, "ada"], "process"],
  [["--impl", join(graded, "submissions/ada")], "process"],
  [["--impl", join(graded, "own/code")], "none"],
])("only graded code gets the best sandbox (%#)", (args, kind) => {
  confineGradedRun(commandWith(args));
  expect(defaultConfinement().sandbox.kind).toBe(kind);
});

test.each([
  [[], "auto", "process"],
  [["--sandbox", "none"], "none", "none"],
])("test %j runs graded code with --sandbox %s", (args, option, kind) => {
  const command = commandWith([...args, "--grades", graded, "ada"], new Command().option(...SANDBOX, "none"));
  confineGradedRun(command);
  expect([command.opts().sandbox, defaultConfinement().sandbox.kind]).toEqual([option, kind]);
});
