/** Tests the rules that the READMEs of Labs 5A to 5C give to a controller. */
import {
  changesAreFinished,
  numbersCountUp,
  oneConfigPerNumber,
  stepsComeInOrder,
} from "../../labs/shared/sharded/laws-of-controllers";
import { crash } from "../../tester/laws/made-trace.fixture";
import { C0, C1, C2, G1, G2, OK, STORE } from "./script.fixture";
import { config, moving, row, Shards } from "./shards.fixture";

const STALE = { status: "ErrStale" };
const NOT_LEADER = { status: "ErrWrongLeader" };
const rivals = (rival = config(2, 1), own = config(2, 0)): Shards => moving(own).begin(C1, "changeConfigTo", rival);
const published = (): Shards => moving().freeze().install().publish();
const recovered = (script: Shards): Shards => script.add(crash(C0)).begin(C2, "initController").end(C2);
const BEGINNING = [
  "C0 starts initConfig with configuration 1",
  expect.stringMatching(/^C0 in initConfig: put\("config"/),
  "C0 starts changeConfigTo with configuration 2",
];

test.each([
  ["a whole change", published().delete().end(C0).begin(C2, "query").end(C2, config(2, 0))],
  ["repeated steps", published().freeze().install().publish().delete().delete().end(C0)],
  ["a delete before the publication", moving().freeze().install().delete().publish().end(C0)],
  ["a delete that is stale", published().delete(STALE).end(C0)],
  ["a freeze that shows the shard to be deleted", published().freeze(STALE).end(C0)],
  ["a refused put, and a put of another key", moving().publish(null, "ErrVersion").publish(null, "OK", "next")],
  ["a get of the configuration", moving().call(C0, STORE, "Store.get", { key: "config" }, OK)],
  ["a clerk that writes the key config", moving().call(C2, G1, "ShardServer.put", row("1", 0, "config"), OK)],
  ["another method with the fields of a step", moving().call(C0, G2, "ShardServer.peek", { shard: 0, num: 2 }, OK)],
  [
    "steps that all fit one of two proposals",
    rivals(config(2, 0, 1))
      .freeze({ shard: 1 })
      .freeze(),
  ],
  ["a query that overlaps a publication", moving().begin(C2, "query").freeze().install().publish().end(C2, config(1))],
  ["a loser that returns while the winner is at work", rivals().end(C1)],
  ["a loser that returns before the winner's delete", rivals().freeze().install().publish().end(C1)],
  [
    "a loser whose rival crashed after the last recovery",
    rivals().begin(C2, "initController").end(C2).add(crash(C0)).begin(C2, "initController").end(C1),
  ],
  [
    "a loser whose rival crashed, with only a query since",
    rivals().add(crash(C0)).begin(C2, "query").end(C2, config(1)).end(C1),
  ],
  ["a recovery with nothing to do", recovered(new Shards())],
  ["a recovery before the first freeze", moving().begin(C2, "initController").freeze().end(C2)],
])("every law accepts %s", (_, script) => {
  for (const law of [numbersCountUp, oneConfigPerNumber, stepsComeInOrder, changesAreFinished])
    expect(script.wordsOf(law)).toBeUndefined();
});

test.each([
  [
    "C0 asked G1 to freeze shard 1 for configuration 2, but no proposed change requires that. | requests only for shards whose owner changes | configuration 1 gives it to G1",
    moving().freeze().freeze({ shard: 1 }),
  ],
  ["G2 to freeze shard 0 for configuration 2, but no proposed", moving().freeze().freeze({ at: G2 })],
  ["G1 to install shard 0 for configuration 2, but no proposed", moving().freeze().install({ at: G1 })],
  ["configuration 2 isn't published", moving(config(3, 0)).install({ num: 3 })],
  ["shard 1 for configuration 2, but no proposed", rivals(config(3, 1)).freeze({ shard: 1 })],
  ["but a different proposal with that number has been published.", rivals().publish().freeze({ shard: 1 })],
  [
    "shard 1 for configuration 2, but earlier C0 asked G1 to freeze shard 0 for configuration 2, as part of a different proposal.",
    rivals(config(2, 1, 5), config(2, 0, 5))
      .freeze({ shard: 5 })
      .freeze()
      .freeze({ shard: 1 }),
  ],
  ["C0 published configuration 2, but earlier C0 asked G1 to freeze shard 1", rivals().freeze({ shard: 1 }).publish()],
])("one proposal moves shards: %s", (words, script) => {
  expect(script.wordsOf(oneConfigPerNumber)).toContain(words);
});

test.each([
  ["the old owner hadn't replied OK to a freeze.", moving().freeze({ num: 1 }).freeze(NOT_LEADER).install()],
  ["the new owner hadn't replied OK to an install.", moving().freeze().install(NOT_LEADER).delete()],
  ["the new owner hadn't replied OK to an install.", published().delete({ num: 3 })],
  [
    'the data differs from what the freeze returned. | "k" with "v" at version 1 | no key "k"',
    moving()
      .freeze({ data: [row("v", 1, "k")] })
      .install(),
  ],
  [
    "C0 published configuration 2 before G2 had installed shard 11.",
    moving()
      .freeze()
      .install()
      .publish(config(2, 0, 11)),
  ],
])("steps come in order: %s", (words, script) => {
  expect(script.wordsOf(stepsComeInOrder)).toContain(words);
});

test.each([
  [stepsComeInOrder, moving().publish()],
  [numbersCountUp, moving().publish(null)],
  [oneConfigPerNumber, rivals().freeze().publish(config(2, 1))],
])("a wrong publication is the controller's fault, not the store's (%#)", (law, script) => {
  expect(script.findViolation(law, "handout")).toMatchObject({
    what: expect.stringMatching(/^C0 published/) as string,
    servers: [C0],
  });
});

test.each([
  ['C0 published a configuration that the tester never gave to a controller. | "null"', moving().publish(null)],
  ["never gave to a controller", moving().publish(config(2, 1))],
  [
    "C0 published a second configuration 2 after configuration 2. | number 3 | number 2",
    rivals().publish().publish(config(2, 1)),
  ],
  ["C0 published configuration 3 after configuration 1.", moving(config(3)).publish(config(3))],
  [
    "C0 published configuration 1 after configuration 2.",
    moving()
      .call(C0, STORE, "Store.put", { key: "config", value: JSON.stringify(config(1)) })
      .publish()
      .answer(OK, -2),
  ],
  [
    "C2's query returned a configuration that wasn't current at any time during the query. | configuration 2",
    published().begin(C2, "query").end(C2, config(1)),
  ],
  ["during the query. | configuration 1", moving().begin(C2, "query").end(C2, config(2, 0))],
])("numbers count up: %s", (words, script) => {
  expect(script.wordsOf(numbersCountUp)).toContain(words);
});

test.each([
  [
    "C0's initConfig returned, but configuration 1 isn't published.",
    new Shards().begin(C0, "initConfig", config(1)).end(C0),
  ],
  ["C0's changeConfigTo returned, but configuration 2 isn't published.", moving().end(C0)],
  ["C1's changeConfigTo returned, but configuration 2 isn't published.", recovered(rivals()).end(C1)],
  ["C2's initController returned, but configuration 2 isn't published.", recovered(moving().freeze())],
  [
    "C0's changeConfigTo returned, but G1 hasn't deleted shard 0, which it lost in configuration 2.",
    published().delete({ num: 1 }).delete(NOT_LEADER).begin(C2, "query").end(C0),
  ],
  ["C2's initController returned, but G1 hasn't deleted shard 0", recovered(published())],
])("changes are finished: %s", (words, script) => {
  expect(script.wordsOf(changesAreFinished)).toContain(words);
});

describe("a failure shows", () => {
  const SENT = "C0: freeze shard 1 at G1 for configuration 2 is sent";

  test("the controllers' operations and puts, and the rival's step", () => {
    const script = rivals().begin(C2, "query").begin(C2, "initController").freeze({ shard: 1 }).freeze();
    expect(script.evidenceOf(oneConfigPerNumber)).toEqual([
      ...BEGINNING,
      "C1 starts changeConfigTo with configuration 2",
      "C2 starts initController",
      SENT,
    ]);
  });

  test("the step at fault", () => {
    expect(moving().freeze({ shard: 1 }).evidenceOf(oneConfigPerNumber)).toContain(SENT);
    expect(moving().delete().evidenceOf(stepsComeInOrder)).toContain(
      "C0: delete shard 0 at G1 for configuration 2 is sent",
    );
  });

  test("the last three requests of a controller that gave up", () => {
    const script = moving().freeze(NOT_LEADER).freeze().install().delete().end(C0);
    expect(script.evidenceOf(changesAreFinished)).toEqual([
      ...BEGINNING,
      "C0: freezeShard at S1 → OK",
      "C0: installShard at S2 → OK",
      "C0: deleteShard at S1 → OK",
    ]);
  });

  test("the publications before a wrong query", () => {
    expect(moving().begin(C2, "query").end(C2).evidenceOf(numbersCountUp)).toEqual(["C0 publishes configuration 1"]);
  });
});
