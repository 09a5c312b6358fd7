/** The program in a record from version 0.2 doesn't name its service. */
import { KEY_VALUE, LoneServer, programOf } from "../../engine/runtime/lone-server.fixture";
import { withService } from "./replay";

test("an older program's clerk runs as a key/value clerk", async () => {
  const client = `export class Clerk { async get(key) { return key; } put() {} append() {} }`;
  const program = await programOf({ "server.ts": "", "client.ts": client }, "kv");
  const script = program.script.replace(`,${JSON.stringify(KEY_VALUE)},false`, "");
  expect(script).toMatch(/=steps;\}\);\}$/);
  const clerk = new LoneServer(withService({ ...program, script, service: undefined }));
  expect(await clerk.boot({ role: "clerk" })).toEqual([]);
  expect(await clerk.event("operation", 1, "get", "k", undefined)).toEqual([["done", 1, "k"]]);
});
