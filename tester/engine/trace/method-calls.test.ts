import { encodeAnyEvent } from "./codec";
import { CALLED_METHODS, parametersOf, buildCallEvent, formatMethodCall } from "./method-calls";
import type { MethodCall } from "./replica-methods";
import { isEvent } from "./shape";

const CALLS: [call: MethodCall, fields: string, description: string][] = [
  [["start", '{"x":1}'], '"kind":"start","server":2,"command":{"x":1}', 'start({"x":1})'],
  [["snapshot", 7, "s"], '"kind":"snapshot","server":2,"index":7,"snapshot":"s"', 'snapshot(7, "s")'],
  [["kill"], '"kind":"kill","server":2', "kill()"],
];

test.each(CALLS)("the call %j has a trace line and a description", (call, fields, description) => {
  const event = { n: 0, atUs: 0, ...buildCallEvent(2, call) };
  expect([encodeAnyEvent(event), formatMethodCall(event)]).toEqual([`{"n":0,"atUs":0,${fields}}`, description]);
  expect(isEvent(event)).toBe(true);
});

test("a call with an argument of the wrong type isn't a valid event", () => {
  expect(isEvent({ n: 0, atUs: 0, ...buildCallEvent(2, ["snapshot", 7, "s"]), index: "7" })).toBe(false);
});

test.each(CALLED_METHODS)("the parameters of %s fit into the mailbox and into a line of a trace", (method) => {
  const parameters = parametersOf(method);
  expect(parameters.length).toBeLessThanOrEqual(4);
  for (const [name, type] of parameters) {
    expect(["n", "atUs", "kind", "server"]).not.toContain(name);
    // The codec writes fields with these names as raw JSON.
    expect(type === "Json" || !["args", "reply", "command"].includes(name)).toBe(true);
  }
});
