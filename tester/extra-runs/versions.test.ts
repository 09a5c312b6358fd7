import { findScenario } from "../course/registry";
import { parseToken } from "../course/token";
import { runOnce } from "../run/run-once";
import { toyRaft } from "../run/toy.fixture";
import { LoadedProgram } from "../engine/runtime/realm";
import { programOf } from "../engine/runtime/lone-server.fixture";
import { WALK_VERSION, RETIRED } from "./versions";
import { STORIES } from "./audits/stories/library";

async function replay(token: string) {
  const { lab, scenario, seed, edits } = parseToken(token)!;
  const program = new LoadedProgram(await programOf({ "raft.ts": toyRaft("") }));
  return (await runOnce(program, findScenario(lab, scenario)!, seed, edits)).outcome;
}

test.each([
  ["2b/random-faults/1+g3.998109", "0.6 or earlier"],
  ["2c/random-faults/1+g3.17,a90.0-1", "0.6 or earlier"],
  ["2b/random-faults/1+g3.17v10", "0.10"],
  ["2b/walk-3/1+r5.7", "0.6 or earlier"],
  ["2b/backup/1+q96.7.second-reign.stale-deposal", "0.6 or earlier"],
  ["2b/backup/1+q96.7.old-messages.lost-messages", "0.5 or earlier"],
])("%s has no verdict, and names version %s", async (token, version) => {
  const reason = expect.stringContaining(`comes from version ${version}.`);
  expect(await replay(token)).toMatchObject({ token, verdict: "unknown", reason });
});

test.each(["f3", "c1-2", "w2.50", "t3", "k2", "s2", "m", "m0-1.3-17"])(
  "the edit %s has no verdict, and says what to replay",
  async (edit) => {
    const reason = expect.stringContaining("the token of the original failure");
    expect(await replay(`2a/re-election/1+l0-1.3,${edit}`)).toMatchObject({ verdict: "unknown", reason });
  },
);

test("a retired token comes with the command that replays it", async () => {
  const token = "2a/paused-leader/1+q45.6.stale-campaign";
  expect((await replay(token)).reason).toContain(`git checkout 80e2fd33 && make replay TOKEN=${token} `);
});

test("a walk of this version is played", async () => {
  expect((await replay(`2a/random-faults/1+g3.17v${WALK_VERSION}`)).verdict).not.toBe("unknown");
});

test("no story takes the name of one that is gone", () => {
  expect(STORIES.filter(({ name }) => RETIRED.has(name))).toEqual([]);
});
