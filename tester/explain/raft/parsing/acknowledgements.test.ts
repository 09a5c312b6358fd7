import { brokenRules, diagnose } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";
import { World } from "../world";

const NOTHING = null as unknown as object;

/** S0 leads term 1 with nine entries, and sends S1 the first eight. No handler returns a reply. */
class AcknowledgedLog extends TraceBuilder {
  private readonly log = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((index) => ({ term: 1, command: `command ${index}` }));

  constructor() {
    super(3);
    for (const id of [0, 1, 2]) this.save(id, 1, { votedFor: 0 });
    this.fire(0);
    this.state(0, 1, "leader");
    this.state(1, 1);
    for (const { command } of this.log) {
      this.record({ kind: "start", server: 0, command: JSON.stringify(command) });
      this.save(0, 1, { votedFor: 0, log: this.log });
    }
    for (let end = 1; end < 9; end++) this.sends(end);
  }

  /** Sends the entry at index `end`. */
  sends(end: number): void {
    this.fire(0);
    this.answer(this.appendEntries(0, 1, 1, [end - 1, end === 1 ? 0 : 1], this.log.slice(end - 1, end)), NOTHING);
  }

  /** S1 later acknowledges entries up to `upTo`, and S0 applies entries up to `applies`. */
  acknowledges(upTo: number, applies = upTo): void {
    this.fire(1);
    this.save(1, 1, { votedFor: 0, log: this.log.slice(0, upTo) });
    const call = this.call(1, 0, "Raft.got", { era: 1, upTo });
    for (let index = this.applied + 1; index <= applies; index++) this.apply(0, index, `command ${index}`);
    this.applied = applies;
    this.answer(call, NOTHING);
  }
  private applied = 0;
}

const listFindings = (builder: AcknowledgedLog): string[] =>
  brokenRules(builder.events).flatMap(({ rule, what }) => (rule === "majority-elects" ? [] : what));

test("one-way messages are read as acknowledgments of earlier requests", () => {
  const builder = new AcknowledgedLog();
  builder.acknowledges(1);
  builder.acknowledges(2);
  const { calls, canReadAppendReplies, events } = new World(builder.events);
  expect(canReadAppendReplies).toBe(true);
  expect(calls.size).toBe(0);
  expect(events.filter(({ kind }) => kind === "return")).toHaveLength(2);
  expect(listFindings(builder)).toEqual([]);
});

test("reports a commit that no acknowledgment justifies", () => {
  const builder = new AcknowledgedLog();
  for (let upTo = 1; upTo < 7; upTo++) builder.acknowledges(upTo);
  builder.acknowledges(7, 8);
  expect(listFindings(builder)).toEqual([
    "S0, leader of term 1, applies index 8, but no follower has confirmed that index in this term. The reply it just received from S1 is for entries up to index 7",
  ]);
});

test("reports a follower that acknowledges more than it was sent", () => {
  const builder = new AcknowledgedLog();
  for (let upTo = 1; upTo < 10; upTo++) builder.acknowledges(upTo);
  builder.sends(10);
  // S1 has saved all the entries that it claims, so nothing is reported unless "committed-by-a-majority" is violated
  // too.
  expect(listFindings(builder)).toEqual([]);
  const apply = builder.events.filter(({ kind }) => kind === "apply").at(-1)!;
  const words = { title: "", source: "", what: "", expected: "", got: "", often: "" };
  const law = { law: "committed-by-a-majority", n: apply.n, atUs: apply.atUs, servers: [0], frames: [], ...words };
  expect(diagnose(builder.events, law).broken[0].what).toBe(
    "S0, leader of term 1, applies index 9 after S1 confirmed index 9, in reply to a request that ended at index 8",
  );
});
