import { Randomness } from "../sim/random";
import { Simulator } from "../sim/simulator";
import type { EventData, LossReason } from "../trace/event";
import { parseEdits } from "../trace/edit";
import { Edits } from "../trace/edits";
import type { Message } from "./message";
import { Network } from "./network";
import { Priorities } from "./priorities";
import { reliable, type NetworkProfile } from "./profile";

/** A network whose receiver only records events. An arrival is recorded as `atUs text`. */
class Wire {
  readonly sim = new Simulator();
  readonly arrived: string[] = [];
  readonly atUs: number[] = [];
  readonly lost: LossReason[] = [];
  readonly recorded: EventData[] = [];
  readonly network: Network;
  readonly edits: Edits;

  constructor(profile: NetworkProfile = reliable, edits = "") {
    const receiver = {
      arrive: ({ text, copy }: Message): void => {
        this.arrived.push(copy === 0 ? text : `${text} copy ${copy}`);
        this.atUs.push(this.sim.nowUs);
      },
      held: () => undefined,
      lose: (_: Message, why: LossReason): void => void this.lost.push(why),
    };
    const record = (event: EventData): void => void this.recorded.push(event);
    this.edits = new Edits(parseEdits(edits));
    this.network = new Network(this.sim, record, receiver, new Randomness(1), profile, 6_999_000, this.edits);
  }

  send(text: string, from = 0, to = 1, part: "request" | "reply" = "request"): void {
    this.network.send(part, from, to, 1, "Raft.x", text);
  }
}

const exact = (delayUs: number): NetworkProfile => ({ ...reliable, minUs: delayUs, maxUs: delayUs });

test("a message arrives after 500–2,000 µs", async () => {
  const wire = new Wire();
  for (let i = 0; i < 200; i++) wire.send(`${i}`);
  await wire.sim.run();
  expect(wire.arrived).toHaveLength(200);
  expect(Math.min(...wire.atUs)).toBeGreaterThanOrEqual(500);
  expect(Math.max(...wire.atUs)).toBeLessThanOrEqual(2_000);
});

test("a link's state is checked at delivery time", async () => {
  const wire = new Wire(exact(1_000));
  wire.network.links.apply({ verb: "disconnect", nodes: [1] });
  wire.send("reconnected in time");
  wire.sim.at(999, () => wire.network.links.apply({ verb: "reconnect", nodes: [1] }));
  wire.sim.at(1_001, () => wire.send("cut on its way"));
  wire.sim.at(1_500, () => wire.network.links.apply({ verb: "cut", link: [0, 1] }));
  await wire.sim.run();
  expect(wire.arrived).toEqual(["reconnected in time"]);
  expect(wire.lost).toEqual(["cut"]);
});

test("messages are lost at random, at their scheduled time, but never on the loopback", async () => {
  const wire = new Wire({ ...exact(700), losePpm: 1_000_000, duplicatePpm: 1_000_000, duplicateWithinUs: 9 });
  wire.send("gone");
  wire.send("own", 2, 2);
  wire.network.links.apply({ verb: "disconnect", nodes: [2] });
  await wire.sim.run();
  expect(wire.lost).toEqual(["lost"]);
  expect(wire.arrived).toEqual(["own"]);
});

test("requests are duplicated, replies never", async () => {
  const wire = new Wire({ ...exact(700), duplicatePpm: 1_000_000, duplicateWithinUs: 9 });
  wire.send("question");
  wire.send("answer", 1, 0, "reply");
  await wire.sim.run();
  expect(wire.arrived.sort()).toEqual(["answer", "question", "question copy 1"]);
});

test("messages on one link don't affect those on another", async () => {
  const instant = async (others: number): Promise<number> => {
    const wire = new Wire();
    for (let i = 0; i < others; i++) wire.send("other", 1, 2);
    wire.send("it");
    await wire.sim.run();
    return wire.atUs[wire.arrived.indexOf("it")];
  };
  expect(await instant(5)).toBe(await instant(0));
});

test("a hold catches matching messages on arrival, and release delivers them at once in arrival order", async () => {
  const wire = new Wire(exact(1_000));
  const hold = wire.network.hold({ to: 1 });
  wire.send("a");
  wire.sim.at(10, () => wire.send("b"));
  wire.sim.at(20, () => wire.send("c", 0, 2));
  wire.sim.at(5_000, () => {
    expect(hold.caught.map(({ text }) => text)).toEqual(["a", "b"]);
    wire.network.release(hold);
    expect(hold.caught).toEqual([]);
    wire.sim.after(2, () => wire.send("after"));
  });
  await wire.sim.run();
  expect(wire.arrived).toEqual(["c", "a", "b", "after"]);
  expect(wire.atUs).toEqual([1_020, 6_000, 6_001, 6_002]);
  expect(wire.recorded.map(({ kind }) => kind)).toEqual(["held", "held"]);
});

test("a closed hold catches messages sent before it closed, but not later ones", async () => {
  const wire = new Wire(exact(1_000));
  const hold = wire.network.hold({ to: 1 });
  wire.send("before");
  wire.sim.at(500, () => wire.network.close(hold));
  wire.sim.at(600, () => wire.send("after"));
  wire.sim.at(5_000, () => wire.network.release(hold));
  await wire.sim.run();
  expect(wire.arrived).toEqual(["after", "before"]);
  expect(wire.atUs).toEqual([1_600, 6_000]);
});

test("nodes count as blocked while a hold catches messages between them unconditionally", () => {
  const { network } = new Wire();
  const hold = network.hold({ from: 0, part: "reply" });
  network.hold({ where: () => false });
  expect([network.isBlocked([0, 1]), network.isBlocked([1, 2])]).toEqual([true, false]);
  network.close(hold);
  expect(network.isBlocked([0, 1])).toBe(false);
});

test("a release can reorder and drop messages, and links are checked again", async () => {
  const wire = new Wire(exact(1_000));
  const hold = wire.network.hold({});
  for (const text of ["a", "b", "c"]) wire.send(text);
  wire.send("d", 0, 2);
  wire.sim.at(2_000, () => {
    wire.network.links.apply({ verb: "disconnect", nodes: [2] });
    wire.network.release(hold, ([a, , c, d]) => [d, c, a]);
  });
  await wire.sim.run();
  expect(wire.arrived).toEqual(["c", "a"]);
  expect(wire.lost).toEqual(["lost", "cut"]);
});

test("loopback messages are never held", async () => {
  const wire = new Wire();
  wire.network.hold({});
  wire.send("own", 1, 1);
  await wire.sim.run();
  expect(wire.arrived).toEqual(["own"]);
});

test("a capture records sent messages, even lost ones, until it ends, and they can be redelivered", async () => {
  const wire = new Wire({ ...exact(1_000), losePpm: 1_000_000 });
  const capture = wire.network.capture({ from: 0 });
  wire.send("a");
  wire.send("b", 1, 0);
  wire.network.endCapture(capture);
  wire.send("c");
  expect(capture.seen.map(({ text }) => text)).toEqual(["a"]);
  wire.sim.at(5_000, () => {
    wire.network.repeat(capture.seen[0]);
    wire.network.repeat(capture.seen[0]);
  });
  await wire.sim.run();
  expect(wire.arrived).toEqual(["a copy 1", "a copy 2"]);
  expect(wire.atUs).toEqual([6_000, 6_000]);
});

test("a new profile applies to messages sent after the change", async () => {
  const wire = new Wire(exact(1_000));
  wire.send("slow");
  wire.network.profile = exact(600);
  wire.send("fast");
  await wire.sim.run();
  expect(wire.atUs).toEqual([600, 1_000]);
});

test.each([
  ["l0-1.0", []],
  ["h0-1.0", [400_000]],
  ["d0-1.0", [0, 400_000]],
])("with the edit %s, a message arrives %j µs later than usual", async (edits, laterUs) => {
  const plain = new Wire();
  const edited = new Wire(reliable, edits);
  for (const wire of [plain, edited]) {
    wire.send("a");
    await wire.sim.run();
  }
  expect(edited.atUs.map((atUs) => atUs - plain.atUs[0])).toEqual(laterUs);
});

test.each([
  ["a healthy message", exact(2_000), 0],
  ["a slow message", exact(2_001), 1],
  ["a lost message", { ...reliable, losePpm: 1_000_000 }, 1],
  ["a duplicated message", { ...reliable, duplicatePpm: 1_000_000 }, 1],
])("the size of a run counts the faults of %s", (_, profile, faults) => {
  const wire = new Wire(profile);
  wire.send("a");
  expect(wire.edits.messageFaults).toBe(faults);
});

test("a priority schedule gives each link but the loopback a fixed delay", async () => {
  const wire = new Wire(reliable, "p7.1.60");
  wire.send("a");
  wire.send("b");
  wire.send("own", 1, 1);
  await wire.sim.run();
  expect(wire.arrived).toEqual(["own", "a", "b"]);
  expect(wire.atUs[0]).toBeLessThan(2_000);
  expect(wire.atUs[1]).toBe(wire.atUs[2]);
});

test("each direction of a link has its own profile and its own count", async () => {
  const wire = new Wire({ ...exact(600), links: { "0>1": exact(900) } });
  wire.send("there");
  wire.send("there");
  wire.send("back", 1, 0);
  await wire.sim.run();
  expect(wire.atUs).toEqual([600, 900, 900]);
  expect([wire.network.sentOn(0, 1), wire.network.sentOn(1, 0), wire.network.sentOn(0, 2)]).toEqual([2, 1, 0]);
});

test.each<[Partial<Network>, number]>([
  [{ neverTwice: ["Raft.x"] }, 1],
  [{ neverTwice: ["Raft.y"] }, 3],
  [{ neverTwiceFrom: 3 }, 1],
  [{ neverTwiceFrom: 4 }, 3],
])("with %j, a duplicated and repeated request from node 3 arrives %i times", async (exemption, times) => {
  const wire = new Wire({ ...reliable, duplicatePpm: 1_000_000 });
  const { seen } = Object.assign(wire.network, exemption).capture({});
  wire.send("a", 3, 0);
  wire.network.repeat(seen[0]);
  await wire.sim.run();
  expect(wire.arrived).toHaveLength(times);
});

test("an answer is a reply, or a request that is sent back at the instant a message arrives", async () => {
  const wire = new Wire(exact(1_000));
  const { seen } = wire.network.capture({ part: "answer" });
  wire.send("question");
  wire.send("reply", 2, 0, "reply");
  for (const atUs of [1, 1_000, 1_001]) wire.sim.at(atUs, () => wire.send(`back at ${atUs}`, 1, 0));
  wire.sim.at(1_000, () => wire.send("onward", 1, 2));
  await wire.sim.run();
  expect(seen.map(({ text }) => text)).toEqual(["reply", "back at 1000"]);
});

test("a hold catches what is sent at the instant it closes, and closing it again changes nothing", async () => {
  const wire = new Wire(exact(1_000));
  const hold = wire.network.hold({});
  wire.send("caught");
  wire.network.close(hold);
  wire.sim.at(1, () => wire.send("free"));
  wire.sim.at(2, () => wire.network.close(hold));
  await wire.sim.run();
  expect(wire.arrived).toEqual(["free"]);
  expect(wire.recorded).toEqual([{ kind: "held", call: 1, part: "request", from: 0, to: 1 }]);
});

test("the network is catching until the last hold closes", () => {
  const { network } = new Wire();
  const one = network.hold({ from: 0 });
  const other = network.hold({ from: 1, to: 1 });
  network.close(one);
  expect([network.isCatching, network.isBlocked([0, 1])]).toEqual([true, false]);
  network.release(other);
  expect([network.isCatching, network.abandon()]).toEqual([false, [one]]);
});

test("ending a capture leaves the others, and abandon ends all captures and holds", () => {
  const wire = new Wire();
  const { network } = wire;
  const one = network.capture({});
  const other = network.capture({});
  const hold = network.hold({});
  network.endCapture(one);
  wire.send("a");
  expect(network.abandon()).toEqual([hold]);
  wire.send("b");
  expect([one.seen.length, other.seen.length, network.abandon()]).toEqual([0, 1, []]);
});

test("repeated and released messages take the profile's shortest delay", async () => {
  const wire = new Wire();
  const hold = wire.network.hold({});
  wire.send("a");
  wire.sim.at(5_000, () => {
    wire.network.repeat(hold.caught[0]);
    wire.network.release(hold);
  });
  await wire.sim.run();
  expect(wire.atUs).toEqual([5_500, 5_500]);
});

test("the copies of each call are numbered from 1", async () => {
  const wire = new Wire();
  const { seen } = wire.network.capture({});
  for (const to of [1, 2]) wire.network.send("request", 0, to, to, "Raft.x", `${to}`);
  wire.sim.at(5_000, () => seen.forEach((request) => wire.network.repeat(request)));
  await wire.sim.run();
  expect(wire.arrived.slice(2)).toEqual(["1 copy 1", "2 copy 1"]);
});

test.each([
  [0, 1],
  [1, 0],
])("holds and priorities apply to the link from %i to %i", async (from, to) => {
  const wire = new Wire(reliable, "p7.1.60");
  wire.send("a", from, to);
  await wire.sim.run();
  expect(wire.atUs).toEqual([new Priorities({ draw: 7, depth: 1, within: 60 }).delayUs(from, to)]);
  wire.network.hold({ from, to });
  expect(wire.network.isBlocked([0, 1])).toBe(true);
});

test("the sender, the receiver and the number of a request each change when a crash is noticed", () => {
  const { network } = new Wire();
  const requests = [
    [0, 1, 0],
    [2, 1, 0],
    [0, 2, 0],
    [0, 1, 1],
  ];
  expect(new Set(requests.map(([from, to, number]) => network.crashNoticeUs(from, to, number))).size).toBe(4);
});
