/** Tests which laws each lab part has. Stored grades name a law by its id, so a new title must not change the id. */
import * as labs from "../../labs/labs";
import type { Json } from "../../tester/api";
import type { Law } from "../../tester/laws/law";
import { C0, G1, OK, Script } from "./script.fixture";

type Part = keyof typeof labs;

function lawsOf(part: Part): Law[] {
  const { service, laws = [] } = { ...labs }[part];
  return [service!.law, ...laws];
}

const lawOf = (part: Part, id: string): Law => lawsOf(part).find(({ name }) => name === id)!;

const FORM = "messages-have-the-form-of-the-handout";
const REPORT = "a-clerk-reports-what-a-server-has-answered";
const STORE = ["each-key-has-one-history-of-versions", FORM, REPORT];
const ONCE = "a-version-is-accepted-only-once";
const HOLDER = "a-lock-has-one-holder";
const GET_AND_PUT = "a-lock-uses-only-get-and-put";
const PROMPT = "a-server-without-the-lead-lets-nobody-wait";
const COUNTER = [
  "all-servers-carry-out-the-same-requests-in-the-same-order",
  "a-submit-returns-the-result-of-its-own-request",
];
const IN_TIME = "every-operation-ends-in-time";
const MAYBE = "err-maybe-means-a-rejected-retry";
const ACCEPTS = "a-healthy-leader-doesn-t-refuse";
const RESULT = "a-leader-gives-each-submit-its-result";
const REPLICATED = [PROMPT, "a-clerk-doesn-t-flood-the-servers", IN_TIME, ACCEPTS, MAYBE];

test.each<[Part[], string[], string[]]>([
  [["1a"], [...STORE, ONCE], [IN_TIME, MAYBE]],
  [["1b"], [HOLDER, FORM, GET_AND_PUT, ONCE], [IN_TIME]],
  [["3a", "3b"], ["linearizable"], []],
  [["4a"], COUNTER, [RESULT, "a-deposed-leader-ends-its-submits", PROMPT, IN_TIME]],
  [["4b"], [...STORE, ONCE, HOLDER, GET_AND_PUT], REPLICATED],
  [["4c"], [...STORE, ONCE, HOLDER, GET_AND_PUT, ...COUNTER], [...REPLICATED, RESULT]],
  [
    ["5a", "5b", "5c"],
    [
      ...STORE,
      "a-group-answers-a-change-after-it-has-applied-it",
      "a-group-refuses-old-numbers-and-only-those",
      "a-group-answers-only-for-the-shards-that-it-serves",
      "a-freeze-returns-every-write-to-its-shard",
      "one-configuration-is-published-for-each-number-in-order",
      "shards-move-for-only-one-configuration-of-each-number",
      "a-shard-is-frozen-then-installed-and-only-then-deleted-or-published",
      "a-controller-returns-when-its-change-is-finished",
      ONCE,
    ],
    [IN_TIME, ACCEPTS],
  ],
])("the safety laws and the progress laws of %j", (parts, safety, progress) => {
  for (const laws of parts.map(lawsOf)) {
    expect(laws.filter(({ kind }) => kind === undefined)).toEqual([]);
    expect(laws.filter(({ isSafety }) => isSafety !== false).map(({ name }) => name)).toEqual(safety);
    expect(laws.filter(({ isSafety }) => isSafety === false).map(({ name }) => name)).toEqual(progress);
  }
});

test.each<[Part, string]>([
  ["4a", "CounterServer.submit"],
  ["4b", "ReplicatedStore.get"],
  ["4b", "ReplicatedStore.put"],
])("in %s, a follower must not keep %s waiting", (part, method) => {
  expect(new Script().call(C0, G1, method, {}).timeOut(C0).wordsOf(lawOf(part, PROMPT))).toContain("still waiting");
});

const MOVE = { shard: 11, num: 2 };
const ROW = { key: "k", value: "v", version: 1 };

test.each<[Part, string, Json, Json, string | undefined]>([
  ["1a", "Store.get", ROW, { status: "ErrWrongLeader" }, "status"],
  ["4b", "ReplicatedStore.get", ROW, { status: "ErrWrongLeader" }, undefined],
  ["5a", "Store.get", {}, OK, "key"],
  ["5a", "ShardServer.get", ROW, { status: "ErrWrongGroup" }, undefined],
  ["5a", "ShardServer.freezeShard", MOVE, { ...OK, data: [ROW] }, undefined],
  ["5a", "ShardServer.freezeShard", MOVE, OK, "data"],
  ["5a", "ShardServer.installShard", { ...MOVE, data: [ROW, { ...ROW, version: -1 }] }, OK, "data"],
  ["5a", "ShardServer.deleteShard", MOVE, { status: "ErrStale" }, undefined],
  ["5a", "ShardServer.deleteShard", { ...MOVE, shard: 12 }, OK, "shard"],
])("in %s, the invalid field of %s(%j) → %j is %s", (part, method, args, reply, field) => {
  expect(new Script().call(C0, G1, method, args, reply).wordsOf(lawOf(part, FORM))?.split('"')[1]).toBe(field);
});
