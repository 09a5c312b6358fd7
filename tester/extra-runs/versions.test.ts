import { findScenario } from "../course/registry";
import { parseToken } from "../course/token";
import { runOnce } from "../run/run-once";
import { toyRaft } from "../run/toy.fixture";
import { LoadedProgram } from "../engine/runtime/realm";
import { programOf } from "../engine/runtime/lone-server.fixture";
import { GENERATOR_VERSION, RETIRED } from "./versions";
import { STORIES } from "./audits/stories/library";

async function replay(token: string) {
  const { lab, scenario, seed, edits } = parseToken(token)!;
  const program = new LoadedProgram(await programOf({ "raft.ts": toyRaft("") }));
  return (await runOnce(program, findScenario(lab, scenario)!, seed, edits)).outcome;
}

test.each([
  ["2b/random-faults/1+g3.998109", "0.6", "80e2fd33"],
  ["2c/random-faults/1+g3.17,a90.0-1", "0.6", "80e2fd33"],
  ["2b/walk-3/1+r5.7", "0.6", "80e2fd33"],
  ["2b/backup/1+q96.7.second-reign.stale-deposal", "0.6", "80e2fd33"],
  ["2b/backup/1+q96.7.old-messages.lost-messages", "0.5", "22279ba5"],
  ...["f3", "c1-2", "w2.50", "t3", "k2", "s2", "m", "m0-1.3-17"].map((edit) => [
    `2a/re-election/1+l0-1.3,${edit}`,
    "0.12",
    "891ec89bb",
  ]),
  ["2b/random-faults/1+g3.17v7", "0.14", "a5f4ff35c"],
  ["2b/random-faults/1+g3.17v14.lasting0202000", "0.14", "a5f4ff35c"],
  ["2b/backup/1+q96.7.flapping.silence", "0.14", "a5f4ff35c"],
])("%s has no verdict, and comes with the command that plays it in version %s", async (token, version, commit) => {
  const { verdict, reason } = await replay(token);
  expect([verdict, reason]).toEqual(["unknown", expect.stringContaining(`version ${version} can`)]);
  expect(reason).toContain(`git checkout ${commit} && make replay TOKEN=${token} `);
});

test("a walk of a later version asks for an update", async () => {
  expect((await replay("2a/random-faults/1+g3.17v99")).reason).toContain("newer version");
});

test("a walk of this version is played", async () => {
  expect((await replay(`2a/random-faults/1+g3.17v${GENERATOR_VERSION}`)).verdict).not.toBe("unknown");
});

test("no story takes the name of one that is gone", () => {
  expect(STORIES.filter(({ name }) => RETIRED.has(name))).toEqual([]);
});
