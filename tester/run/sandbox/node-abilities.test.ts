import { abilities, probeAbilities, engineOptions, missingGuarantees, type NodeProbe } from "./node-abilities";

/** Simulates a Node that rejects these options and names only the first. */
function nodeWithout(refused: string[], answer = [true, true]): NodeProbe {
  return (options) => {
    const bad = options.find((option) => refused.includes(option.split("=")[0]));
    return bad ? { stdout: "", stderr: `node: bad option: ${bad}\n` } : { stdout: JSON.stringify(answer), stderr: "" };
  };
}

const RUN = { heapMb: 512, isForRuns: true };

test("the current Node supports all of the grader's guarantees", () => {
  expect(missingGuarantees(abilities())).toEqual([]);
  expect(engineOptions(RUN, abilities())).toEqual(expect.arrayContaining(["--expose-internals", "--no-lazy"]));
});

test("unsupported performance options are silently omitted", () => {
  const has = probeAbilities(
    nodeWithout(["--invocation-count-for-maglev", "--single-threaded", "--initial-old-space-size"]),
  );
  expect(engineOptions(RUN, has).join(" ")).not.toMatch(/maglev|single|initial/);
  expect(engineOptions(RUN, has)).toContain("--max-old-space-size=512");
  expect(missingGuarantees(has)).toEqual([]);
});

test("without --no-flush-bytecode, the missing guarantee is reported", () => {
  expect(missingGuarantees(probeAbilities(nodeWithout(["--no-flush-bytecode"])))).toEqual([
    expect.stringMatching(/lacks --no-lazy or --no-flush-bytecode/),
  ]);
});

test("the options that Node documents don't depend on the probe", () => {
  expect(engineOptions(RUN, { ...abilities(), options: new Set() })).toEqual([
    "--max-old-space-size=512",
    "--disallow-code-generation-from-strings",
  ]);
});

test("Node internals aren't used if they are missing or crash the process", () => {
  const aborts: NodeProbe = (options) => ({
    stdout: options.includes("--expose-internals") ? "" : "[false,true]",
    stderr: "",
  });
  for (const has of [probeAbilities(nodeWithout([], [false, true])), probeAbilities(aborts)]) {
    expect(engineOptions(RUN, has)).not.toContain("--expose-internals");
    expect(missingGuarantees(has)).toEqual([expect.stringMatching(/can't forge its own results/)]);
  }
});

test("a Node that doesn't answer the probe causes an error instead of silently losing the sandbox", () => {
  expect(() => probeAbilities(() => ({ stdout: "", stderr: "" }))).toThrow(/doesn't start as a child process/);
});
