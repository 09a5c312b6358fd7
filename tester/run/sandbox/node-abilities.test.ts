import {
  abilities,
  abilitiesOf,
  engineOptions,
  permissionOption,
  missingGuarantees,
  type Probe,
} from "./node-abilities";

/** Simulates a Node that rejects these options and names only the first, as Node 20 does. */
function nodeWithout(refused: string[], answer = [true, true]): Probe {
  return (options) => {
    const bad = options.find((option) => refused.includes(option.split("=")[0]));
    return bad ? { stdout: "", stderr: `node: bad option: ${bad}\n` } : { stdout: JSON.stringify(answer), stderr: "" };
  };
}

const RUN = { heapMb: 512, isForRuns: true };

test("this Node has all that a grader promises", () => {
  expect(missingGuarantees(abilities())).toEqual([]);
  expect(engineOptions(RUN, abilities())).toEqual(expect.arrayContaining(["--expose-internals", "--no-lazy"]));
});

test("options that only save time are left out without a word", () => {
  const has = abilitiesOf(nodeWithout(["--no-maglev", "--single-threaded", "--initial-old-space-size"]));
  expect(engineOptions(RUN, has).join(" ")).not.toMatch(/maglev|single|initial/);
  expect(engineOptions(RUN, has)).toContain("--max-old-space-size=512");
  expect(missingGuarantees(has)).toEqual([]);
});

test("the permission model is found under either name", () => {
  expect(permissionOption(abilitiesOf(nodeWithout([])))).toBe("--permission");
  expect(permissionOption(abilitiesOf(nodeWithout(["--permission"])))).toBe("--experimental-permission");
});

test.each([
  [["--permission", "--experimental-permission"], /lacks the permission model, so raftlab can't guarantee/],
  [["--no-flush-bytecode"], /lacks --no-lazy or --no-flush-bytecode/],
  [["--disallow-code-generation-from-strings"], /can't generate more code/],
  [["--max-old-space-size"], /memory bomb/],
])("without %s a grader says what it can't promise", (refused, sentence) => {
  expect(missingGuarantees(abilitiesOf(nodeWithout(refused)))).toEqual([expect.stringMatching(sentence)]);
});

test("internals that are missing, or that end the process, aren't used", () => {
  const aborts: Probe = (options) => ({
    stdout: options.includes("--expose-internals") ? "" : "[false,true]",
    stderr: "",
  });
  for (const has of [abilitiesOf(nodeWithout([], [false, true])), abilitiesOf(aborts)]) {
    expect(engineOptions(RUN, has)).not.toContain("--expose-internals");
    expect(missingGuarantees(has)).toEqual([expect.stringMatching(/can't forge its own results/)]);
  }
});

test("a Node that never answers is the machine's fault, and loses no sandbox in silence", () => {
  expect(() => abilitiesOf(() => ({ stdout: "", stderr: "" }))).toThrow(/doesn't start as a child process/);
});
