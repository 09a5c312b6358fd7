import { program } from "../../cli";
import { buildJestCall } from "./hand-over";

const command = program().commands.find((each) => each.name() === "test")!;
const callFor = (typed: string): string | undefined => buildJestCall(command, typed.split(" "))?.slice(1).join(" ");

test.each([
  "--json --outputFile=r.json",
  "--json",
  "--verbose --json --output-file r.json",
  "-t election --bail",
  "-t ^lab.2a.initial|lone",
  "--testNamePattern=a|b",
  "-i --no-cache",
  "--reporters=jest-junit",
])("npm run test-2a -- %s goes to jest", (typed) => {
  expect(callFor(`2a --variables ${typed}`)).toBe(`--selectProjects labs --testPathPatterns ./labs/2a ${typed}`);
});

test.each(["--json r.json", "--json=r.json", "-t election --verbose", "--seed 7 --all", "--sedes 7", "--help"])(
  "npm run test-2a -- %s stays with raftlab",
  (typed) => expect(callFor(`2a --variables ${typed}`)).toBeUndefined(),
);

test.each([
  "2a --json --outputFile=r.json",
  "2a --variables --impl one --bail",
  "mine --variables --bail",
  "--part-by-part --variables --bail",
])("raftlab test %s points to jest", (typed) => expect(() => callFor(typed)).toThrow("npx jest labs/2a"));

test.each(["2a --json", "2a --json --first", "2a --variables --impl one --json"])(
  "raftlab test %s only lacks a file, so it doesn't point to jest",
  (typed) => expect(callFor(typed)).toBeUndefined(),
);

test.each(["test 2a --json --first", "replay 2a/lone-server/1 --html --verbose"])(
  "raftlab %s doesn't take an option for a file's name",
  async (typed) => {
    const raftlab = program();
    for (const each of raftlab.commands) each.action(() => undefined);
    await expect(raftlab.parseAsync(typed.split(" "), { from: "user" })).rejects.toThrow(/needs a path, but --/);
  },
);
