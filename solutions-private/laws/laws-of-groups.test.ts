/** Tests the rules that Lab 5A's README gives to a shard group. */
import { keyIn } from "../../labs/shared/sharded/config";
import {
  changesGoThroughTheLog,
  freezesReturnEverything,
  oldNumbersAreStale,
  onlyOwnersAnswer,
} from "../../labs/shared/sharded/laws-of-groups";
import { apply, applySnapshot, boot } from "../../tester/laws/made-trace.fixture";
import { C2, G1, G2, OK } from "./script.fixture";
import { config, KEY, moving, row } from "./shards.fixture";

const PENDING = { status: "pending" };
const STALE = { status: "ErrStale" };
const NOT_LEADER = { status: "ErrWrongLeader" };
const PUBLISHED = "C0 publishes configuration 1: shard 0 is at G1";
const FROZEN = "C0: freeze shard 0 at G1 for configuration 2 → OK";
const WRITTEN = `C2: put("${KEY}", "v", 1) at S1 → OK`;

describe("serving a shard", () => {
  test.each([
    ["the first group starts with every shard", moving().get()],
    ["a frozen shard is refused", moving().freeze().get({ status: "ErrWrongGroup" })],
    ["another shard is frozen", moving().freeze({ shard: 1 }).get()],
    ["only another group has frozen it", moving().freeze({ at: G2 }).get()],
    ["the freeze was refused", moving().freeze(NOT_LEADER).get()],
    ["the get arrived before the freeze", moving().get(PENDING).freeze().answer(OK, -2)],
    [
      "an install has arrived",
      moving().freeze().install(PENDING).send(C2, G2, "ShardServer.installShard", { shard: 0, num: 2 }).get({ at: G2 }),
    ],
    ["an install and its duplicate have arrived", moving().install().deliver(-1, 1).get({ at: G2 })],
    ["the shard has come back", moving().freeze().install({ at: G1, num: 3 }).get()],
  ])("is right if %s", (_, script) => {
    expect(script.wordsOf(onlyOwnersAnswer)).toBeUndefined();
  });

  test.each(["OK", "ErrNoKey", "ErrVersion"])("with %s is wrong after a freeze", (status) => {
    expect(moving().freeze().install().put({ status }).wordsOf(onlyOwnersAnswer)).toBe(
      `S1 served a put of "${KEY}" from shard 0, which G1 had frozen for configuration 2. | ErrWrongGroup | ${status}`,
    );
  });

  test("is wrong before an install arrives", () => {
    expect(
      moving()
        .freeze()
        .send(C2, G2, "ShardServer.installShard", { shard: 0, num: 2 })
        .get({ at: G2 })
        .wordsOf(onlyOwnersAnswer),
    ).toContain("which G2 has never received. The key is in shard 0, which configuration 1 gives to G1.");
  });

  test("a failure shows the shard's own moves", () => {
    const script = moving().publish(config(2, 1)).freeze(NOT_LEADER).freeze().deliver(-1, 1).answer(OK).put();
    expect(script.evidenceOf(onlyOwnersAnswer)).toEqual([
      PUBLISHED,
      FROZEN,
      "net: a copy of C0's freeze of shard 0 at G1 for configuration 2 → OK",
      WRITTEN,
    ]);
  });
});

describe("the data of a freeze", () => {
  const has = (value: string, version: number) => ({ data: [row("other", 9, keyIn(0, "x")), row(value, version)] });
  const LOST = `G1's reply to the freeze of shard 0 for configuration 2 is missing a write that was acknowledged with OK. | "${KEY}" with "v" at version 2`;

  test.each([
    ["has the write, each time", moving().put().freeze(has("v", 2)).freeze(has("v", 2)).install()],
    ["has a later write", moving().put().freeze(has("w", 3))],
    ["has a write that is acknowledged later", moving().put(PENDING).freeze(has("v", 2)).answer(OK, -2)],
    ["lacks a refused write", moving().get().put(NOT_LEADER).freeze().put(NOT_LEADER)],
    ["lacks a write at the new owner", moving().freeze().install().put({ at: G2 }).freeze()],
    [
      "has a write from after the shard came back",
      moving()
        .freeze()
        .install({ at: G1, num: 3 })
        .put(PENDING)
        .freeze({ ...has("v", 2), num: 4 })
        .answer(OK, -2),
    ],
    ["may have been deleted", moving().freeze(has("v", 2)).delete(PENDING).freeze()],
    ["is for an outdated configuration", moving().freeze(has("v", 2)).install({ at: G1, num: 3 }).freeze()],
  ])("is right if it %s", (_, script) => {
    expect(script.wordsOf(freezesReturnEverything)).toBeUndefined();
  });

  test.each([
    [`${LOST} | no such key`, moving().put().install({ num: 3 }).freeze()],
    [`${LOST} | "v" at version 1`, moving().put().freeze(has("v", 1))],
    [`${LOST} | "w" at version 2`, moving().put().freeze(has("w", 2))],
    [
      "G1 accepted a write that is missing from its reply to the freeze of shard 0 for configuration 2.",
      moving().freeze().put(),
    ],
    [`contains the key "${keyIn(1)}", which is in shard 1.`, moving().freeze({ data: [row("v", 1, keyIn(1))] })],
    [
      `differs from its first reply. | "${KEY}" with "v" at version 1 | "${KEY}" with "v" at version 2`,
      moving().freeze(has("v", 1)).freeze(has("v", 2)),
    ],
    [`| "${KEY}" with "w" at version 1`, moving().freeze(has("v", 1)).freeze(has("w", 1))],
    [
      `first reply. | no key "${KEY}"`,
      moving()
        .freeze(PENDING)
        .freeze()
        .answer({ ...OK, data: [row("v", 1)] }, -2),
    ],
  ])("is wrong: %s", (words, script) => {
    expect(script.wordsOf(freezesReturnEverything)).toContain(words);
  });

  test("a failure shows the write and the freeze", () => {
    expect(moving().put().freeze().evidenceOf(freezesReturnEverything)).toEqual([
      WRITTEN,
      "the freeze reaches S1",
      FROZEN,
    ]);
    expect(moving().freeze().put().evidenceOf(freezesReturnEverything)).toEqual([PUBLISHED, FROZEN, WRITTEN]);
  });
});

describe("configuration numbers", () => {
  test.each([
    ["repeat each step", moving().freeze(NOT_LEADER).freeze().freeze().install().install().delete().delete()],
    ["reject a lower number", moving().freeze({ num: 3 }).delete(STALE)],
    [
      "accept or reject it while the higher one is pending",
      moving()
        .freeze({ num: 3, ...PENDING })
        .freeze()
        .freeze(STALE),
    ],
    ["accept a step that arrived first", moving().freeze(PENDING).delete().freeze({ num: 3 }).answer(OK, -3)],
    ["accept a number that is old only elsewhere", moving().install({ num: 3 }).freeze({ shard: 1, num: 3 }).freeze()],
    ["reject a freeze after the delete", moving().delete().freeze(STALE)],
  ])("a group may %s", (_, script) => {
    expect(script.wordsOf(oldNumbersAreStale)).toBeUndefined();
  });

  test.each([
    [
      "G1 accepted the delete of shard 0 for configuration 2, but it had already seen configuration 3 for that shard. | ErrStale | OK",
      moving().freeze({ num: 3 }).delete(),
    ],
    ["it had already deleted the shard for that configuration. | ErrStale | OK", moving().delete().freeze()],
    ["it had seen no later configuration for that shard. | OK | ErrStale", moving().freeze().freeze(STALE)],
    ["G1 rejected the delete", moving().delete().delete(STALE)],
  ])("reports: %s", (words, script) => {
    expect(script.wordsOf(oldNumbersAreStale)).toContain(words);
  });
});

describe("the log", () => {
  test.each([apply(G1, 1, "1"), applySnapshot(G1, 1), boot(G1)])(
    "a change may be acknowledged after $kind, and so may a repeated step",
    (event) => {
      const script = moving().put(PENDING).freeze(PENDING).add(event).answer(OK, -2).freeze().get().put(NOT_LEADER);
      expect(script.wordsOf(changesGoThroughTheLog)).toBeUndefined();
      expect(script.delete().wordsOf(changesGoThroughTheLog)).toContain(
        "S1 replied OK to the delete of shard 0 for configuration 2, but it had applied no entry",
      );
    },
  );

  test("an earlier entry or another server's doesn't count", () => {
    const script = moving()
      .add(apply(G1, 1, "1"))
      .put(PENDING)
      .add(apply(G2, 1, "1"))
      .answer(OK);
    expect(script.wordsOf(changesGoThroughTheLog)).toContain(`a put of "${KEY}" in shard 0`);
    expect(script.evidenceOf(changesGoThroughTheLog)).toEqual([PUBLISHED, WRITTEN]);
  });
});
