import type { ServiceInterface } from "../../engine/runtime/entries";
import type { Boot } from "../../engine/runtime/mailbox";
import { EFFECTS, nodeStep, encodeEvent } from "./protocol";

const SERVICE = {
  server: { className: "Shard" },
  clerk: { className: "Clerk" },
  otherServers: { store: { className: "Store", isPlain: true } },
  otherClients: { controller: { className: "Controller" } },
} as unknown as ServiceInterface;

const GROUPS = [
  { name: "store", servers: [0], runs: "store" },
  { name: "G1", servers: [1, 2, 3] },
];

function stepFor(fields: Partial<Boot>): ReturnType<typeof nodeStep> {
  return nodeStep({ servers: 4, me: 0, maxRaftState: -1, ...fields } as Boot, SERVICE);
}

const nodeOf = (fields: Partial<Boot>): unknown => JSON.parse(stepFor(fields).texts[2]);

test.each([
  [
    { me: 0, runs: "store" },
    { class: "Store", group: 0, me: 0 },
  ],
  [{ me: 3 }, { class: "Shard", group: 1, me: 2 }],
  [{ me: -1 }, { class: "Clerk", group: -1, me: -1 }],
  [
    { me: -1, runs: "controller" },
    { class: "Controller", group: -1, me: -1 },
  ],
])("the node %j receives its class, its position and all groups", (boot, place) => {
  const groups = [
    { name: "store", class: "Store", size: 1, isPlain: true },
    { name: "G1", class: "Shard", size: 3 },
  ];
  expect(nodeOf({ ...boot, groups: GROUPS })).toEqual({ ...place, groups, limit: -1 });
});

test("a client gets the classes of the clients before it", () => {
  expect(nodeOf({ me: -1, earlier: ["controller", ""] })).toMatchObject({ earlier: ["Controller", "Clerk"] });
});

test("in a run without groups, all servers form one group", () => {
  expect(nodeOf({ me: 2 })).toMatchObject({ group: 0, me: 2, groups: [{ class: "Shard", size: 4 }] });
});

test("a server gets its disk and its limit", () => {
  const fields = { state: "state", snapshot: "snapshot", maxRaftState: 1_000 };
  expect(stepFor(fields)).toMatchObject({ numbers: [1_000], texts: ["state", "snapshot", expect.any(String)] });
  expect(nodeOf(fields)).toMatchObject({ limit: 1_000 });
  expect(stepFor({}).texts.slice(0, 2)).toEqual(["", ""]);
});

test("an operation names an exported method", () => {
  expect(encodeEvent(["ask", 7, "changeConfigTo", "[1]", true])).toMatchObject({
    numbers: [7],
    texts: ["ChangeConfigTo", "[1]"],
  });
});

test("an effect keeps its number, because saved failures hold modules of earlier releases", () => {
  const names = EFFECTS.map((decode) => decode(0, 0, 0, "", "")[0]);
  expect(names.slice(0, 17).join(" ")).toBe(
    "send answer save save apply applySnapshot started state done done log throw throw throw layout goroutines holdTimers",
  );
});
