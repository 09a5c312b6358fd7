import { Command } from "commander";
import { checkDefaultsLine } from "./defaults-line";

function check(defaults: string | undefined, typed: string) {
  const [name, ...args] = typed.split(" ");
  const stderr = jest.spyOn(process.stderr, "write").mockReturnValue(true);
  try {
    checkDefaultsLine(defaults, Object.assign(new Command(name), { args }));
    return stderr.mock.calls.join("");
  } finally {
    stderr.mockRestore();
  }
}

test.each(["0.11", "0.12"])("the defaults of %s get one sentence", (defaults) => {
  expect(check(defaults, "grade class")).toMatch(/^"defaults" .* has no effect[^.]*\.\n$/);
});

test.each(["test 2a", "grade class", "grade-one ada", "handout out", "site", "bundle gradescope"])(
  "older defaults stop %s, with both ways on",
  (typed) => expect(() => check("0.10", typed)).toThrow(/delete the line .* pin your earlier raftlab/),
);

test.each([
  ["0.6", "list"],
  ["0.6", "grade"],
  ["0.6", "replay 2a/re-election/1"],
  [undefined, "test"],
])("the defaults %s leave %s alone", (defaults, typed) => expect(check(defaults, typed)).toBe(""));
