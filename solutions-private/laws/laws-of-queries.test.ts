/** Tests the laws that check a controller only through queries, because its messages are the student's own design. */
import { ALL_SHARDS, keyIn, type Config } from "../../labs/shared/sharded/config";
import { changesAreFinished, numbersCountUp } from "../../labs/shared/sharded/laws-of-controllers";
import { METHODS, locateKey } from "../../labs/shared/sharded/moves";
import { versionsAreLinearizable } from "../../labs/shared/versioned/laws";
import type { Json } from "../../tester/api";
import { C0, C1, C2, G1, Script, STORE } from "./script.fixture";

function config(num: number, owner: string): Config {
  return { num, shards: ALL_SHARDS.map(() => owner), groups: { G1: ["S1"], G2: ["S2"] } };
}

const FIRST = config(1, "G1");
const SECOND = config(2, "G2");
const RIVAL = config(2, "G1");
const THIRD = config(3, "G1");
const OK = { status: "OK" };

/** A script in which C0 and C1 are controllers, and C2 sends queries. */
class Story extends Script {
  constructor() {
    super();
    this.begin(C0, "initConfig", FIRST).end(C0);
  }

  propose(client: number, next: Config): this {
    return this.begin(client, "changeConfigTo", next);
  }

  recover(client: number): this {
    return this.begin(client, "initController").end(client);
  }

  freeze(client: number, args: Json = { shard: 0, num: 2 }): this {
    return this.call(client, G1, METHODS.freeze, args, OK);
  }

  query(result: Json): this {
    return this.begin(C2, "query").end(C2, result);
  }
}

const proposed = (): Story => new Story().propose(C0, SECOND);

describe("configuration numbers in query results", () => {
  test.each([
    ["in order, and repeated", proposed().query(FIRST).query(SECOND).query(SECOND)],
    ["with a gap", proposed().end(C0).propose(C0, THIRD).query(FIRST).query(THIRD)],
    ["out of order while they overlap", proposed().begin(C1, "query").query(SECOND).end(C1, FIRST)],
    ["with the groups in another order", proposed().query({ ...SECOND, groups: { G2: ["S2"], G1: ["S1"] } })],
    ["with anything under the handout's key", proposed().call(C0, STORE, "Store.put", { key: "config" }, OK)],
  ])("results are accepted %s", (_, story) => {
    expect(story.findViolation(numbersCountUp)).toBeUndefined();
  });

  test.each([
    ["a configuration that the tester never gave to a controller.", proposed().query(RIVAL)],
    ["a configuration that the tester never gave to a controller.", proposed().query(null)],
    ["a configuration that the tester never gave to a controller.", new Story().query(SECOND).propose(C0, SECOND)],
    [
      "configuration 2, but an earlier query returned a different one with that number.",
      proposed().propose(C1, RIVAL).query(SECOND).query(RIVAL),
    ],
    ["configuration 1, but an earlier query returned 2.", proposed().query(SECOND).query(FIRST)],
  ])("it is a violation if a query returns %s", (what, story) => {
    expect(story.findViolation(numbersCountUp)?.what).toBe(`C2's query returned ${what}`);
  });

  test("a failure shows both queries, and the write between them", () => {
    const write = { key: "mine", value: "old", version: 2 };
    const story = proposed().query(SECOND).call(C0, STORE, "Store.put", write, OK).query(FIRST);
    expect(story.findViolation(numbersCountUp)?.evidence?.map((line) => line.replace(/^\S+ s +/, ""))).toEqual([
      "C0's initConfig with configuration 1 returns",
      "C0's changeConfigTo with configuration 2 starts",
      "C2's query returns configuration 2",
      'C0 in changeConfigTo: put("mine", "old", 2) → OK',
      "C2's query returns configuration 1",
    ]);
  });
});

describe("queries reflect configuration changes", () => {
  test.each([
    ["it has published", proposed().end(C0).query(SECOND)],
    ["it hasn't returned", proposed().query(FIRST)],
    ["the query began before it returned", proposed().begin(C2, "query").end(C0).end(C2, FIRST)],
    ["a rival is at work", proposed().propose(C1, RIVAL).end(C0).query(FIRST)],
    ["a rival has left a claim that nobody has recovered", proposed().propose(C1, RIVAL).end(C1).query(FIRST)],
    ["a newer one has started", new Story().recover(C1).propose(C0, SECOND).end(C0).query(FIRST)],
    ["it recovers a change that has sent no step", proposed().recover(C1).query(FIRST)],
    [
      "it recovers steps that no law can read",
      proposed()
        .freeze(C0, { Shards: [0], num: 2 })
        .recover(C1)
        .query(FIRST),
    ],
    ["it recovers steps with other numbers", proposed().freeze(C0, { shard: 0, num: 7 }).recover(C1).query(FIRST)],
    [
      "the old one still works during its recovery",
      proposed().freeze(C0).begin(C1, "initController").freeze(C0).end(C1).query(FIRST),
    ],
  ])("a controller isn't at fault if %s", (_, story) => {
    expect(story.findViolation(changesAreFinished)).toBeUndefined();
  });

  test.each([
    ["C0's changeConfigTo", proposed().end(C0)],
    ["C0's changeConfigTo", new Story().recover(C1).recover(C0).propose(C0, SECOND).end(C0)],
    ["C1's changeConfigTo", proposed().recover(C1).propose(C1, RIVAL).end(C1)],
    ["C1's initController", proposed().freeze(C0).recover(C1)],
  ])("%s must publish", (who, story) => {
    expect(story.query(FIRST).findViolation(changesAreFinished)).toMatchObject({
      what: `${who} returned, but configuration 2 isn't published.`,
      got: "configuration 1",
    });
  });
});

test("a failure names the key's shard and group in the last queried configuration", () => {
  const story = proposed().end(C0).query(FIRST).query(SECOND);
  story.begin(C1, "get", keyIn(4)).end(C1, { status: "OK", value: "made up", version: 1 });
  expect(story.findViolation(versionsAreLinearizable(locateKey))?.what).toMatch(
    / The key is in shard 4, which configuration 2 \(the last that any client queried\) gives to G2\.$/,
  );
});

test.each([
  ["is still running", proposed().begin(C2, "initController").propose(C1, RIVAL)],
  ["came before the rival's last step", proposed().recover(C1).freeze(C0).propose(C1, RIVAL)],
  ["was only another change", proposed().propose(C1, RIVAL).end(C1).propose(C1, RIVAL)],
])("a controller may lose to a rival if the recovery %s", (_, story) => {
  expect(story.end(C1).query(FIRST).findViolation(changesAreFinished)).toBeUndefined();
});

test("a controller that boots after another has recovered is the newer one, and a query is no rival", () => {
  const story = new Story()
    .recover(C1)
    .add({ kind: "boot", server: C0, incarnation: 2 })
    .propose(C0, SECOND)
    .query(FIRST)
    .end(C0)
    .query(FIRST);
  expect(story.findViolation(changesAreFinished)).toMatchObject({
    servers: [C0],
    expected: "a later query returns configuration 2",
  });
});

test("a failure shows a recovery and an empty result, but no steps", () => {
  expect(proposed().freeze(C0).recover(C1).query(null).evidenceOf(numbersCountUp, "own")?.slice(2)).toEqual([
    "C1's initController returns",
    "C2's query returns nothing",
  ]);
});

test("a put without the README's fields doesn't disturb the laws", () => {
  expect(
    proposed().call(C2, G1, "ShardServer.put", {}, OK).recover(C1).query(FIRST).findViolation(changesAreFinished),
  ).toBeUndefined();
});
