import { parseEdits, printEdits, type Edit } from "./edit";

/** The type requires an example of each kind. */
const EXAMPLES: { [Kind in Edit["kind"]]: [text: string, edit: Edit & { kind: Kind }] } = {
  retired: ["f3-9", { kind: "retired", text: "f3-9" }],
  lose: ["l0-1.17", { kind: "lose", from: 0, to: 1, number: 17 }],
  delay: ["h1-0.0", { kind: "delay", from: 1, to: 0, number: 0 }],
  double: ["d2-1.4", { kind: "double", from: 2, to: 1, number: 4 }],
  crash: ["x0.12", { kind: "crash", server: 0, number: 12 }],
  expire: ["e2.5", { kind: "expire", server: 2, number: 5 }],
  priorities: ["p7.3.60", { kind: "priorities", draw: 7, depth: 3, within: 60 }],
  redraw: ["r5.7", { kind: "redraw", fault: 5, draw: 7 }],
  walk: ["g3.1000000000v7", { kind: "walk", servers: 3, draw: 1_000_000_000, version: 7 }],
  list: ["y3.0.1_x2", { kind: "list", list: { servers: 3, snapshotBytes: 0, steps: [{ kind: "crash", node: 2 }] } }],
  moves: ["ux2_a", { kind: "moves", moves: [{ kind: "crash", node: 2 }, { kind: "heal" }] }],
  powerCut: ["a412.2-0-1", { kind: "powerCut", n: 412, members: [2, 0, 1] }],
  isolation: ["i412.2", { kind: "isolation", n: 412, members: [2] }],
  continuation: [
    "q412.7.second-reign.loss",
    { kind: "continuation", n: 412, draw: 7, names: ["second-reign", "loss"] },
  ],
};

test("each kind of edit round-trips through parsing and printing", () => {
  const { list, ...combinable } = EXAMPLES;
  expect(parseEdits(list[0])).toEqual([list[1]]);
  const text = Object.values(combinable)
    .map(([each]) => each)
    .join(",");
  const edits = Object.values(combinable).map(([, edit]) => edit);
  expect(parseEdits(text)).toEqual(edits);
  expect(printEdits(edits)).toBe(text);
  expect([parseEdits(""), printEdits([])]).toEqual([[], ""]);
});

test("malformed or out-of-range edits are rejected with an error message", () => {
  const malformed = "x1 e0-1.2 l0.1 f w-1 w1x2 k l0-1.2-3 , p7 q412.7 q412.7.Loss g3 g3.1.1";
  const beyond = "g0.1 g8.1 p7.0.60 p7.3.0 p7.10.60 p7.3.1000000001";
  for (const text of `${malformed} ${beyond}`.split(" ")) expect(() => parseEdits(text)).toThrow("isn't an edit");
  expect(() => parseEdits("f2,lose")).toThrow(/^"lose" isn't an edit\. Use these forms, separated by commas/);
  expect(() => parseEdits("ua,ua")).toThrow("only one list of playground moves");
});

test.each([
  ["dealy60", /: an extra run can end only in one of \.log, .*, \.delay, followed by a number$/],
  ["delay", /: \.delay needs a number from 1 to 60$/],
  ["delay600", /: \.delay needs a number from 1 to 60$/],
])("a walk with the ending .%s is rejected in one sentence", (ending, message) => {
  expect(() => parseEdits(`g3.17v8.${ending}`)).toThrow(message);
});
