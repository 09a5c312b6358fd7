const { argv, env } = process;
afterEach(() => Object.assign(process, { argv, env }));

/** Runs the script, and returns what it did. */
function stepsOf(npmCommand: string, ...args: string[]): string[] {
  const steps: string[] = [];
  jest.resetModules();
  jest.doMock("../site-parts", () => ({ prepareSiteParts: () => Promise.resolve(steps.push("build")) }));
  Object.assign(process, { argv: ["node", "prepare-site.js", ...args], env: { ...env, npm_command: npmCommand } });
  jest.requireActual("./prepare-site");
  return steps;
}

test.each([
  ["pack", ["build"]],
  ["publish", ["build"]],
  ["install", ["build"]],
  ["update", ["build"]],
  ["exec", []],
])("for npm %s, the steps are %j", (command, steps) => {
  expect(stepsOf(command, "--if-possible")).toEqual(steps);
});

test("npx raftlab init builds the assets", () => {
  expect(stepsOf("exec")).toEqual(["build"]);
});

export {};
