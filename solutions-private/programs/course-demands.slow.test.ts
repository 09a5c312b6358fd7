/** Tests the demands that MIT's tests make too. */
import { findScenario, labPart } from "../../tester/course/registry";
import { parseToken } from "../../tester/course/token";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { runOnce } from "../../tester/run/run-once";
import { allVariants, electiveBank, REFERENCE } from "./bank";
import { buildProgram } from "./build";
import type { Changed } from "./change";

const ONE_COMMAND_AT_A_TIME: Changed = {
  ...REFERENCE,
  name: "one-command-at-a-time",
  changes: [
    {
      find: "    this.log.push({",
      replace:
        "if (this.commitIndex < this.lastLogIndex()) return { index: 0, term: 0, isLeader: false };\nthis.log.push({",
    },
  ],
};

const PROGRAMS = [...electiveBank.mutants, ...allVariants, ONE_COMMAND_AT_A_TIME];

/** Returns the broken law, or else the verdict. */
async function play(name: string, token: string): Promise<string> {
  const { lab, scenario, seed } = parseToken(token)!;
  const test = findScenario(lab, scenario)!;
  const program = await buildProgram(
    PROGRAMS.find((each) => each.name === name)!,
    labPart(lab).role,
  );
  const { outcome } = await runOnce(new LoadedProgram(program), test, seed, "", { isShared: true });
  return outcome.violation?.law ?? outcome.verdict;
}

const ORDER = "all-servers-carry-out-the-same-requests-in-the-same-order";
const OWN_RESULT = "a-submit-returns-the-result-of-its-own-request";
const RESULTS = "a-leader-gives-each-submit-its-result";

test.each([
  ["snapshot-index-one-too-low", "4c/counter/1", ORDER],
  ["snapshot-index-one-too-low", "4c/counter-under-faults/1", ORDER],
  ["first-submit-of-a-term-is-refused", "4a/basic/3", RESULTS],
  ["first-submit-of-a-term-is-refused", "4b/one-partition/1", "a-healthy-leader-doesn-t-refuse"],
  ["every-tenth-submit-is-forgotten", "4a/concurrent/1", RESULTS],
  ["submit-waits-at-a-candidate", "4a/followers-refuse/1", RESULTS],
  ["equal-requests-are-executed-once", "4a/identical-requests/1", OWN_RESULT],
  ["request-is-its-own-id", "4a/identical-requests/1", OWN_RESULT],
  ["new-owner-keeps-a-copy-of-each-install", "5a/delete/1", "snapshot-size"],
  ["shard-clerk-sleeps-before-each-try", "5a/progress-with-groups-down/1", "operation-speed"],
  ["shard-clerk-sleeps-before-each-try", "5a/progress-during-a-change/1", "operation-speed"],
  ["one-command-at-a-time", "2b/concurrent-starts/1", "a-healthy-leader-accepts-commands"],
  ["peer-loops", "2c/long-wrong-log/1", "a-leader-repairs-a-long-log-quickly"],
  ["three-entries-a-message", "2c/long-wrong-log/1", "pass"],
  ["first-change-survives-truncation", "6a/overwritten-first-change/1", "agreement"],
])("%s in %s: %s", async (name, token, now) => {
  expect(await play(name, token)).toBe(now);
});
