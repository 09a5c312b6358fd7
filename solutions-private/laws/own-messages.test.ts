/**
 * Tests that checks that rely on our README's messages skip a program with its own. The rest of each law still
 * applies.
 */
import { onlyGetAndPut } from "../../labs/shared/lock/laws";
import { keyIn } from "../../labs/shared/sharded/config";
import { oneConfigPerNumber, stepsComeInOrder } from "../../labs/shared/sharded/laws-of-controllers";
import {
  changesGoThroughTheLog,
  freezesReturnEverything,
  oldNumbersAreStale,
  onlyOwnersAnswer,
} from "../../labs/shared/sharded/laws-of-groups";
import { METHODS } from "../../labs/shared/sharded/moves";
import { clerksReportTheReply, formsOf, messagesKeepTheirForm } from "../../labs/shared/versioned/laws";
import { oneOkPerVersion } from "../../labs/shared/versioned/one-ok";
import { nonLeadersReplyPromptly } from "../../labs/shared/versioned/progress";
import type { Json } from "../../tester/api";
import { C0, G1, G2, Script, STORE } from "./script.fixture";

const KEY = keyIn(0);
const PUT = { key: KEY, value: "v", version: 0 };
const OK = { status: "OK" };
const REFUSED = { status: "ErrVersion" };
const MOVE = { shard: 0, num: 2 };
const FROZEN = { ...OK, data: [] };

const sends = (to: number, method: string, args: Json, reply?: Json): Script =>
  new Script().call(C0, to, method, args, reply);
const twice = (to: number, method: string, args: Json): Script =>
  sends(to, method, args, OK).call(C0, to, method, args, OK);
const putting = (): Script => new Script().begin(C0, "put", KEY, "v", 0);
const attempt = (reply?: Json, script = putting()): Script => script.call(C0, STORE, "Store.put", PUT, reply);

function aLongWait(): Script {
  const script = sends(G1, "ShardServer.put", PUT);
  for (let timer = 1; timer < 20; timer++) script.add({ kind: "fire", server: G1, timer });
  return script;
}

test.each([
  { law: messagesKeepTheirForm(formsOf("Store")), script: sends(STORE, "Store.get", { Name: KEY }) },
  { law: onlyGetAndPut("Store"), script: new Script().begin(C0, "acquire", KEY).call(C0, STORE, "KVServer.Wait", {}) },
  { law: oneOkPerVersion("ShardServer"), script: twice(G1, "ShardServer.put", PUT) },
  { law: nonLeadersReplyPromptly("ShardServer.put"), script: aLongWait() },
  { law: onlyOwnersAnswer, script: sends(G2, "ShardServer.put", PUT, OK) },
  { law: changesGoThroughTheLog, script: sends(G1, "ShardServer.put", PUT, OK) },
  {
    law: freezesReturnEverything,
    script: sends(G1, "ShardServer.put", PUT, OK).call(C0, G1, METHODS.freeze, MOVE, FROZEN),
  },
  { law: oldNumbersAreStale, script: sends(G1, METHODS.freeze, MOVE, { status: "ErrStale" }) },
  { law: oneConfigPerNumber, script: sends(G1, METHODS.freeze, MOVE, FROZEN) },
  { law: stepsComeInOrder, script: sends(G1, METHODS.delete, MOVE, OK) },
])("applies only to programs that use the README's messages: $law.title", ({ law, script }) => {
  expect(script.findViolation(law, "handout")?.title).toBe(law.title);
  expect(script.findViolation(law, "own")).toBeUndefined();
});

test("a single store that accepts a version twice is caught only if its puts can be parsed", () => {
  expect(twice(STORE, "Store.put", PUT).findViolation(oneOkPerVersion("Store"))?.what).toMatch(
    /^S0 accepted a second put/,
  );
  expect(twice(STORE, "Store.put", { Request: PUT }).findViolation(oneOkPerVersion("Store"))).toBeUndefined();
});

describe("a clerk with custom messages", () => {
  const law = clerksReportTheReply("Store");

  test.each([
    [
      "rewrite a value",
      putting()
        .call(C0, STORE, "Store.put", { ...PUT, value: "id:v" }, OK)
        .end(C0, "OK"),
    ],
    ["use another method", putting().call(C0, STORE, "KVServer.Do", PUT, OK).end(C0, "OK")],
    ["doubt after another method", attempt(REFUSED, putting().call(C0, STORE, "KVServer.Do", PUT)).end(C0, "ErrMaybe")],
    ["doubt after silence", attempt().end(C0, "ErrMaybe")],
    ["doubt after an error of its own", attempt({ status: "ErrTimeout" }).end(C0, "ErrMaybe")],
  ])("may %s", (_, script) => {
    expect(script.findViolation(law, "handout")).toBeDefined();
    expect(script.findViolation(law, "own")).toBeUndefined();
  });

  test("may return ErrMaybe after a retry", () => {
    expect(attempt(REFUSED, attempt()).end(C0, "ErrMaybe").findViolation(law)).toBeUndefined();
  });

  test.each([
    ["its only attempt was rejected", attempt(REFUSED).end(C0, "ErrMaybe")],
    [
      "its only attempt was rejected",
      attempt(REFUSED, putting().call(C0, STORE, "Store.get", { key: "config" }, OK)).end(C0, "ErrMaybe"),
    ],
    ["a clerk must never return that result", attempt().end(C0, "ErrWrongLeader")],
    ["a clerk must never return that result", new Script().begin(C0, "get", KEY).end(C0, { status: "ErrMaybe" })],
  ])("breaks the law if %s", (why, script) => {
    expect(script.findViolation(law)?.what).toContain(`, but ${why}`);
  });
});
