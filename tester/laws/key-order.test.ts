/** The laws compare commands as values. No command here has sorted keys, so a law must sort them on both sides. */
import { committedByAMajority } from "./committed-by-a-majority";
import { apply, violationIn, END, heard, start, started, state } from "./made-trace.fixture";
import { onlyStartedCommands } from "./only-started-commands";
import { sameCommandSameIndex } from "./same-command-same-index";
import { startKeepsItsPromise } from "./start-keeps-its-promise";

const STARTED = [state(0, 1, true), start(0, '{"c":3,"b":2,"a":1}'), started(0, 1, 1)];
const APPLIED = [apply(0, 1, '{"b":2,"a":1,"c":3}'), apply(1, 1, '{"a":1,"c":3,"b":2}')];

test.each([committedByAMajority, onlyStartedCommands, sameCommandSameIndex, startKeepsItsPromise])(
  "$name accepts a command whose keys are reordered",
  (law) => {
    expect(violationIn([...STARTED, ...heard(0, 1), ...APPLIED, END], [law])).toBeUndefined();
  },
);

test("reordered keys don't hide a commit without a majority", () => {
  expect(violationIn([...STARTED, ...APPLIED], [committedByAMajority])).toMatchObject({ servers: [0], got: "S0" });
});
