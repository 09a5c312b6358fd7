/** Type-checks the kinds of data and the imports that TypeScript programmers use every day. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { DEMANDING } from "../../engine/runtime/lone-server.fixture";
import { MemoryTree } from "../memory-tree";
import { Sources } from "../sources";
import { findTypeErrors } from "./type-errors";

const STARTER = readFileSync(join(kitRoot(), "starter", "raft.ts"), "utf8");

function problemsOf(code: string, starter = STARTER): string[] {
  const text = `${code}\n${starter}\ndeclare const raft: Raft, json: Json, applyCh: ApplyCh, peer: Peer;`;
  const found = findTypeErrors(new Sources(new MemoryTree({ "raft.ts": text })), "raft", DEMANDING.replica, kitRoot());
  return [...found.diagnostics, ...found.contract, ...found.warnings].map(({ line, text }) => `${line} ${text}`);
}

const OP = "interface Op { kind: 'a'; value?: string; seq: number | undefined; keys: readonly string[]; inner?: Op }";

test("interfaces, optional fields and readonly arrays are Json, in both directions", () => {
  const types = [
    "Op",
    "Op[]",
    "readonly Op[]",
    "readonly [string, Op?]",
    "[number, Op]",
    "Op | null",
    "Partial<Op>",
    "Record<string, Op>",
    "Record<string, Json>",
  ];
  const uses = types.map(
    (type) => `(command: ${type}): ${type} => {
      raft.start(command); applyCh.send({ index: 1, command }); void peer.call("KVServer.x", command);
      const entry: LogEntry = { term: 1, command };
      return entry.command as ${type};
    };`,
  );
  const more = `<Request>(request: Request) => raft.start({ request, unset: undefined });
    const list: Json = [1]; list.map((each) => each);
    if (typeof json === "object" && json !== null && !Array.isArray(json)) raft.start(json.key);
    function isOp(value: Json): value is Op { return value !== null; }`;
  expect(problemsOf([OP, ...uses, more].join("\n"))).toEqual([]);
  expect(problemsOf(OP, STARTER.replaceAll("command: Json", "command: Op"))).toEqual([]);
});

test("a command that JSON can't carry is a type error", () => {
  const values = ["new Map()", "[new Set()]", "new Date()", "Promise.resolve()", "() => 1", "undefined", "1n"];
  const problems = problemsOf(values.map((value) => `raft.start(${value});`).join("\n"));
  expect(problems.map((each) => parseInt(each, 10))).toEqual(values.map((_, i) => i + 1));
});

test.each(["", "node:"])(
  "the modules have types with the prefix '%s', and an unawaited timer gets a warning",
  (prefix) => {
    const checks = ["assert", "ok", "a.ok", "strict", "loud", "loud.ok", "s.ok"];
    const code = `delay(1);
    import assert, { ok, strict } from "@assert"; import * as a from "@assert";
    import loud, { equal, AssertionError } from "@assert/strict"; import * as s from "@assert/strict";
    import Emitter, { EventEmitter, once } from "@events"; import * as e from "@events";
    import timers, { setTimeout as delay } from "@timers/promises"; import * as t from "@timers/promises";
    import crypto, { randomUUID, type UUID } from "@crypto"; import * as c from "@crypto";
    ${checks.map((check) => `(x?: number): number => { ${check}(x); return x; };`).join("")}
    (x: unknown, error: AssertionError): number => { equal(x, 1, error); return x; };
    interface Events { served: [dish: string] }
    class Kitchen extends EventEmitter<Events> {}
    const plain: Emitter = new e.EventEmitter().on("a", (n: number, other) => n + other);
    const loose: EventEmitter = new Kitchen();
    void once(new Kitchen().on("served", (dish) => dish.length), "served"); void e.on(plain, "a");
    const later: Promise<number>[] = [timers.setTimeout(1, 2), t.setImmediate(c.randomInt(3))];
    const ids: UUID[] = [randomUUID(), crypto.randomUUID()];`;
    expect(problemsOf(code.replaceAll("@", prefix))).toEqual([
      "1 warning: this sleep has no effect: put await before it",
    ]);
  },
);

test("any other import or member says what to use instead", () => {
  const advice = {
    'import fs from "node:fs/promises";': "persister",
    'import "net";': "peer.call",
    'import { v4 } from "uuid";': "use randomUUID",
    'import type { Log } from "log";': "a file of your own",
    'import { randomBytes } from "node:crypto";': "getRandomValues(array)",
    'import c from "crypto"; c.createHash("md5");': "charCodeAt",
    'import * as all from "node:crypto"; all.sign();': "use randomUUID",
    "crypto.subtle;": "charCodeAt",
    "crypto.randomInt(3);": 'import it from "node:crypto"',
    'import { assert } from "node:assert";': "write import assert from",
    'import { errorMonitor } from "events";': "interface.md#imports",
  };
  expect(problemsOf(Object.keys(advice).join("\n"))).toEqual(
    Object.values(advice).map((each) => expect.stringContaining(each)),
  );
});
