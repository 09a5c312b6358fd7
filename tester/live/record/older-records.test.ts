import { KEY_VALUE, LoneServer, ofKind, programOf, raftWith } from "../../engine/runtime/lone-server.fixture";
import { toThrown } from "../../engine/runtime/thrown";
import { asRecorded, upgradeAction, upgradeEffect, upgradeProgram } from "./older-records";

test.each([
  ["misuse", 'called "Raft.x", but class Raft has no public method x', "no-handler"],
  ["misuse", 'calls "Raft.x", but class Raft has no public method x', "no-such-method"],
  ["contract", "start's index must be an integer from 1 to 2^53 - 1, but is 0", "start-index"],
  ["throw", 'called "x"', undefined],
] as const)("an old error gets its code: %s, %s", (how, text, code) => {
  const effect = upgradeEffect(["throw", how, text, "", undefined, undefined]);
  expect(effect[0] === "throw" && toThrown(effect)).toEqual({ how, code, text, frames: [] });
});

test("an old early end and an old tie get their fields", () => {
  expect(upgradeAction({ kind: "step", text: "the test ends early: no leader" }, 3)).toHaveProperty("endsEarly", true);
  const expected = "a leader of half of the cluster within 5000 ms";
  expect(upgradeAction({ kind: "unmet", demand: "leader", servers: [], expected, got: "" }, 3)).toHaveProperty(
    "isTie",
    true,
  );
});

test("an old program's clerk runs as a key/value clerk", async () => {
  const client = `export class Clerk { async get(key) { return key; } put() {} append() {} }`;
  const program = await programOf({ "server.ts": "", "client.ts": client }, "kv");
  const script = program.script.replace(`,${JSON.stringify(KEY_VALUE)},false`, "");
  expect(script).toMatch(/=steps;\}\);\}$/);
  const clerk = new LoneServer(upgradeProgram({ ...program, script, service: undefined }));
  expect(await clerk.boot({ role: "clerk" })).toEqual([]);
  expect(await clerk.event("operation", 1, "get", "k", undefined)).toEqual([["done", 1, "k"]]);
});

test("an immediate stands for an old record's timer of 1 ms, and for no other", () => {
  expect(asRecorded(["arm", 7, 0], ["arm", 7, 1_000])).toEqual(["arm", 7, 1_000]);
  expect(asRecorded(["arm", 7, 0], ["arm", 7, 2_000])).toEqual(["arm", 7, 0]);
});

test("an old program whose timers were objects still clears one with using", async () => {
  const program = await programOf({ "raft.ts": raftWith("", "{ let held = setTimeout(Object); console.log(held); }") });
  const script = program.script.replace("let held", "using held").replace(/,\w+\);\}$/, ",true$&");
  const upgraded = upgradeProgram({ ...program, script });
  expect(upgraded.script.slice(-20)).toBe(program.script.slice(-20));
  const effects = await new LoneServer(upgraded).boot();
  expect([ofKind(effects, "disarm"), ofKind(effects, "throw")]).toEqual([[[1]], []]);
});
