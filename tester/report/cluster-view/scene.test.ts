import type { TraceEvent } from "../../engine/trace/event";
import { lanesToHide } from "../timeline/page/lane-heads";
import { describeTurn } from "./captions";
import { ClientKinds } from "./client-kinds";
import { RunAnimation } from "./run-animation";
import { computeMoment } from "./moment";
import { Player, type PlayerStep } from "./player";
import { pointAlong } from "./ring";
import { RunBuilder } from "./run.fixture";
import { chooseEmphasis, featuredNodes } from "./emphasis";
import { buildScene } from "./scene";
import type { Sprite } from "./sprite";
import { STYLE } from "./style";

/** Returns the sprites of the last key event, by key. */
function drawSprites(
  animation: RunAnimation,
  width: number,
  step: PlayerStep = { place: animation.last, text: "", kind: "event" },
) {
  const player = new Player(animation, [step]);
  player.goToStep(0);
  const scene = buildScene(
    animation,
    computeMoment(animation, player.cursor),
    width,
    chooseEmphasis(player),
    featuredNodes(animation, [step]),
  );
  return new Map(scene.layers.flat().map((sprite) => [sprite.key, sprite]));
}

function textsOf({ shapes }: Sprite, className?: string): (string | undefined)[] {
  const texts = shapes.filter(
    ([tag, attributes]) => tag === "text" && (className ?? attributes.class) === attributes.class,
  );
  return texts.map(([, , text]) => text);
}

describe("a run with groups", () => {
  const run = new RunBuilder(10);
  run.add({ kind: "step", text: "assign", owns: { A: ["0", "10"], B: ["2"], C: [] } });
  const elected = run.add({ kind: "state", server: 4, term: 1, isLeader: true });
  run.add({ kind: "boot", server: 10, incarnation: 1, runs: "auditor" }, { kind: "boot", server: 11, incarnation: 1 });
  const args = JSON.stringify([{ round: 2, names: ["one", "two", "three"] }]);
  const invoked = run.add({ kind: "invoke", server: 10, operation: 1, op: "inspect", key: "", args });
  run.add({ kind: "invoke", server: 11, operation: 2, op: "get", key: "x" });
  const call = run.send(11, 8, "Server.get", {});
  run.add({ kind: "deliver", server: 8, from: 11, call, copy: 0 });
  const place = run.add({ kind: "answer", server: 8, to: 11, call, reply: "{}" });
  const groups = [
    { name: "hub", servers: [0], isPlain: true },
    ...["A", "B", "C"].map((name, i) => ({ name, servers: [1, 2, 3].map((id) => id + 3 * i) })),
  ];
  const animation = RunAnimation.of([{ ...run.events[0], facts: { groups } } as TraceEvent, ...run.events.slice(1)]);
  const violation: PlayerStep = { place, text: "", kind: "violation" };

  test.each([376, 630])("each server is inside the box of its own group and of no other, at %i px", (width) => {
    const sprites = drawSprites(animation, width);
    for (const { name, servers } of groups) {
      const box = sprites.get(`group ${name}`)!;
      const size = box.shapes[0][1] as { width: number; height: number };
      const inside = [...Array(10).keys()].filter((id) => {
        const { x, y } = sprites.get(`server ${id}`)!;
        return x > box.x && x < box.x + size.width && y > box.y && y < box.y + size.height;
      });
      expect(inside).toEqual(servers);
      expect(box.x + size.width).toBeLessThanOrEqual(width + 0.1);
    }
  });

  test("a box shows all shards in order and highlights those that its group owns", () => {
    const box = drawSprites(animation, 630).get("group A")!;
    expect(textsOf(box)).toEqual(["A owns shards 0, 10", "0", "2", "10"]);
    expect(textsOf(box, "item owned")).toEqual(["0", "10"]);
  });

  test.each([
    [6, 6, 6],
    [12, 12, 12],
    [20, 20, 0],
    [40, 0, 0],
  ])("on a phone, %i shards get %i cells and %i labels, and the heading always names them", (count, cells, labels) => {
    const owns = { A: Array.from({ length: count }, (_, shard) => String(shard)) };
    const box = drawSprites(
      RunAnimation.of([animation.events[0], { n: 1, atUs: 0, kind: "step", text: "", owns }]),
      376,
    ).get("group A")!;
    expect(box.shapes.filter(([tag, { class: name }]) => tag === "rect" && name === "item owned")).toHaveLength(cells);
    expect(textsOf(box, "item owned")).toHaveLength(labels);
    expect(textsOf(box, "heading")).toEqual([`A owns shards 0-${count - 1}`]);
  });

  test("the failing group is in the first row", () => {
    const sprites = drawSprites(animation, 376, violation);
    expect(sprites.get("group C")!.y).toBeLessThan(sprites.get("group B")!.y);
  });

  test.each([376, 630])("no arrow from a client crosses a server, at %i px", (width) => {
    const ids = [...Array(10).keys()];
    for (const [server, to] of ids.flatMap((id) => [10, 11].map((client) => [client, id]))) {
      const send = { ...animation.events[place - 2], n: place + 1, call: 99, server, to };
      const sprites = drawSprites(RunAnimation.of([...animation.events, send]), width, { ...violation, place: send.n });
      const corners = [...String(sprites.get("route")!.shapes[0][1].d).matchAll(/([\d.-]+) ([\d.-]+)/g)].map(
        ([, x, y]) => ({ x: +x, y: +y }),
      );
      const points = corners.slice(1).flatMap((end, i) => ids.map((tenth) => pointAlong(corners[i], end, tenth / 10)));
      const isCrossed = ({ x, y }: Sprite) => points.some((point) => Math.hypot(point.x - x, point.y - y) < 26);
      expect(ids.filter((id) => isCrossed(sprites.get(`server ${id}`)!))).toEqual([]);
    }
  });

  test("a leader's caption names its group", () => {
    expect(describeTurn(animation, elected)).toContain("S4 is leader in term 1 (B)");
  });

  test("a non-clerk client is labeled by kind, and its operation is shortened at word boundaries", () => {
    const sprite = drawSprites(animation, 630).get("clerk 10")!;
    expect(textsOf(sprite)).toEqual(["C0 auditor", "waiting", 'inspect({"round":2,"names":[…]})']);
    expect(describeTurn(animation, invoked)).toMatch(/^Auditor C0 calls inspect/);
    const named = new ClientKinds(10, animation.events).addKinds('the auditor C0 sends "C0" to C1, and C0 waits');
    expect(named).toBe('the auditor C0 sends "C0" to C1, and auditor C0 waits');
  });

  test("a narrow timeline keeps the failing client and whole groups", () => {
    const nodes = [...Array(12).keys()];
    const shown = (most: number, steps = [violation]): number[] =>
      nodes.filter((node) => !lanesToHide({ animation, steps, nodes }, most).has(node));
    expect(shown(1)).toEqual([8, 11]);
    expect(shown(7)).toEqual([0, 7, 8, 9, 10, 11]);
    expect([shown(12), shown(3, [])]).toEqual([nodes, nodes]);
  });
});

test.each([3, 5, 7])("among %i servers, every highlighted message has a label that covers no server", (servers) => {
  const run = new RunBuilder(servers);
  const ids = [...Array(servers).keys()];
  const args = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [{ term: 1, command: 1 }], leaderCommit: 0 };
  run.add({ kind: "start", server: 0, command: "1" });
  for (const from of ids) for (const to of ids) if (from !== to) run.send(from, to, "Raft.appendEntries", args);
  const animation = RunAnimation.of(run.events);
  for (const { n: place } of animation.events.filter(({ kind }) => kind === "send")) {
    for (const width of [376, 630]) {
      const sprites = drawSprites(animation, width, { place, text: "", kind: "event" });
      const label = sprites.get(`label ${place}`)!;
      const size = label.shapes[0][1] as { width: number; height: number };
      const covered = ids.filter((id) => {
        const { x, y, shapes } = sprites.get(`server ${id}`)!;
        const dx = Math.max(0, label.x - x, x - label.x - size.width);
        return Math.hypot(dx, Math.max(0, label.y - y, y - label.y - size.height)) < Number(shapes[0][1].r);
      });
      expect(covered).toEqual([]);
    }
  }
});

test("a wrong result has an arrow from the server that sent it", () => {
  const run = new RunBuilder();
  run.add({ kind: "invoke", server: 3, operation: 1, op: "get", key: "x" });
  const call = run.send(3, 1, "Server.get", {});
  run.add({ kind: "answer", server: 1, to: 3, call, reply: "{}" }, { kind: "return", server: 3, from: 1, call });
  const place = run.add({ kind: "ok", server: 3, operation: 1, value: "" });
  expect(drawSprites(RunAnimation.of(run.events), 400, { place, text: "", kind: "violation" }).has("route")).toBe(true);
});

test("a leader that is cut off is drawn as a leader", () => {
  const run = new RunBuilder();
  run.fault({ verb: "disconnect", nodes: [0] });
  const leader = drawSprites(RunAnimation.of(run.events), 400).get("server 0")!;
  expect(textsOf(leader)).toEqual(["S0", "term 1", "★ leader", "cut off"]);
  expect(STYLE).not.toMatch(/\.apart\S* \.body/);
});

test.each([
  ["lacks the entry", [1], "S0 has not saved its entry at index 2"],
  ["has another entry there", [1, 7], "S0 has not saved its entry at index 2"],
  ["has every entry", [1, 1], undefined],
])("the saved log is shown only if it differs: the disk %s", (_, terms, label) => {
  const run = new RunBuilder();
  for (const index of [1, 2]) {
    run.add({ kind: "start", server: 0, command: "1" }, { kind: "started", server: 0, index, term: 1, isLeader: true });
  }
  const animation = RunAnimation.of(run.events);
  const step: PlayerStep = { place: animation.last, text: "", kind: "cause", disk: { server: 0, first: 1, terms } };
  expect(drawSprites(animation, 400, step).get("disk 0")?.label).toBe(label);
});

test("the entry that wasn't applied in time keeps its column, however long the log is", () => {
  const run = new RunBuilder();
  for (let index = 1; index <= 300; index++)
    for (const server of index <= 100 ? [0, 1, 2] : [0]) run.add({ kind: "apply", server, index, command: "1" });
  const place = run.add({ kind: "unmet", demand: "agreement", servers: [1, 2], expected: "", got: "" });
  const sprites = drawSprites(RunAnimation.of(run.events), 400, { place, text: "", kind: "violation", nodes: [1, 2] });
  expect(textsOf(sprites.get("indices 0")!, "index meant")).toEqual(["101"]);
});
