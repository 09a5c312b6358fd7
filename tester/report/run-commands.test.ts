import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  chooseSpelling,
  fixedCommand,
  hintCommand,
  npxReplayCommand,
  rehearseCommand,
  replayCommand,
  shrinkCommand,
  testCommand,
} from "./run-commands";
import { OWN_PREFIX } from "../course/own-scenario";
import { saveLongToken } from "../cli/failure-files";

test.each([
  ["starter", "npx raftlab replay 2a/x/7"],
  ["../other/raft", "npx raftlab replay 2a/x/7 --impl ../other/raft"],
  ["C:\\my labs", 'npx raftlab replay 2a/x/7 --impl "C:\\my labs"'],
])("the command for %s works in any shell", (impl, command) => {
  expect(replayCommand("2a/x/7", impl)).toBe(command);
});

test("the test command includes the seed and the protocol unless they are the default", () => {
  expect(testCommand("2a/x/7+c12", "starter")).toBe("npx raftlab test 2a/x --seed 7");
  expect(testCommand("vr:3a/x/1", "starter/vr")).toBe("npx raftlab test 3a/x --protocol vr");
});

test("a token's edits appear unchanged in the command", () => {
  expect(replayCommand("2a/x/7+c12.p3", "starter")).toBe("npx raftlab replay 2a/x/7+c12.p3");
});

test("a long token is replaced by the path of the file that stores it", () => {
  const token = `2b/random-faults/7+${Array.from({ length: 80 }, (_, i) => `f${3 * i}`).join(",")}`;
  const folder = mkdtempSync(join(tmpdir(), "tokens-"));
  try {
    saveLongToken(token, folder);
    saveLongToken("2a/x/7", folder);
    const [file, ...others] = readdirSync(folder);
    expect(others).toEqual([]);
    expect(readFileSync(join(folder, file), "utf8")).toBe(`${token}\n`);
    expect(replayCommand(token, "starter")).toBe(`npx raftlab replay .raftlab/failures/${file}`);
    expect(file.length).toBeLessThan(60);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

describe("under a handout's make", () => {
  beforeAll(() => chooseSpelling({ RAFTLAB_MAKE: "1" }));
  afterAll(() => chooseSpelling({}));

  test("commands are make targets", () => {
    expect([hintCommand(), fixedCommand(), shrinkCommand("2a/x/7", "starter")]).toEqual([
      "make hint",
      "make fixed",
      "make shrink",
    ]);
    expect(replayCommand("2a/x/7", "my labs")).toBe('make replay TOKEN=2a/x/7 IMPL="my labs"');
    expect(testCommand("vr:3a/x/7", "starter/vr")).toBe("make test-3a TEST=x SEED=7 PROTOCOL=vr");
    expect(rehearseCommand(["3a", "3b"], "starter", "px")).toBe("make rehearse-3a rehearse-3b PROTOCOL=px");
  });

  test("pages and the student's own tests keep npx", () => {
    expect(npxReplayCommand("2a/x/7", "starter")).toBe("npx raftlab replay 2a/x/7");
    expect(testCommand(`2a/${OWN_PREFIX}x/1`, "starter")).toBe(`npx raftlab test 2a/${OWN_PREFIX}x`);
  });
});
