import { join } from "node:path";
import { Command } from "commander";
import { commit, type } from "../build/handout/desk.fixture";
import { folderWith } from "../grade/folder/files.fixture";
import { confineByDefault, defaultConfinement, UNCONFINED } from "../run/sandbox/sandbox";
import { confirm } from "./confirm";
import { confineGradedRun } from "./graded-sandbox";
import { SANDBOX } from "./shared-options";

jest.mock("../run/sandbox/self-test", () => ({ findStrictSandbox: () => ({ missing: "there is no bwrap" }) }));
jest.mock("./confirm", () => ({ confirm: jest.fn() }));
jest.mock("./say", () => ({ sayToStderr() {} }));
// Each command would add a listener for the exit.
jest.spyOn(process, "once").mockReturnThis();
beforeEach(() => confineByDefault(UNCONFINED));

const graded = folderWith({ "grades.json": "", "submissions/ada/raft.ts": "", "own/code/raft.ts": "" });
const commandWith = (args: string[], command = new Command()): Command =>
  command.option("--impl <dir>").option("--grades <words...>").parse(args, { from: "user" });

test.each([
  [["--grades", graded, "ada"], "process"],
  [["--impl", join(graded, "submissions/ada")], "process"],
  [["--impl", join(graded, "own/code")], "none"],
])("only graded code gets the best sandbox (%#)", async (args, kind) => {
  await confineGradedRun(commandWith(args));
  expect(defaultConfinement().sandbox.kind).toBe(kind);
});

test.each([
  [[], "auto", "process"],
  [["--sandbox", "none"], "none", "none"],
])("test %j runs graded code with --sandbox %s", async (args, option, kind) => {
  const command = commandWith([...args, "--grades", graded, "ada"], new Command().option(...SANDBOX, "none"));
  await confineGradedRun(command);
  expect([command.opts().sandbox, defaultConfinement().sandbox.kind]).toEqual([option, kind]);
});

test.each([
  ["replay", ["--in-process"]],
  ["replay", ["--break", "1"]],
  ["live", []],
])("%s %j runs graded code without a sandbox only after a yes", async (name, args) => {
  const command = new Command(name).option("--in-process").option("--break <event>");
  commandWith([...args, "--impl", join(graded, "submissions/ada")], command);
  jest.mocked(confirm).mockResolvedValueOnce(false).mockResolvedValueOnce(true);
  await expect(confineGradedRun(command)).rejects.toThrow("Nothing ran.");
  await expect(confineGradedRun(command)).resolves.toBeUndefined();
});

test.each(["--html", "--trace", "--lcov", "--json"])(
  "git leaves out what %s writes about graded code",
  async (flag) => {
    const desk = commit(folderWith({ "notes.md": "" }));
    const args = [flag, join(desk, "run"), "--grades", graded, "ada"];
    await confineGradedRun(commandWith(args, new Command().option(`${flag} <file>`)));
    expect(type(desk, "git check-ignore run")).toBe("run\n");
  },
);
