import type { TraceEvent } from "../../engine/trace/event";
import { markFocus } from "./step-code";
import type { MessageEnd } from "./step-ends";
import type { CodeSection } from "./timeline-data";
import { TraceIndex } from "../../explain/trace-index";
import { runEvent } from "../../engine/trace/run-event.fixture";

const vote = { kind: "send", call: 1, method: "Raft.requestVote" } as TraceEvent;
const reply = { kind: "return", call: 1 } as TraceEvent;
const heartbeat = { kind: "send", call: 2, method: "Raft.appendEntries" } as TraceEvent;

/** Returns the line in focus for one event of a turn that gets a vote and then sends a heartbeat. */
function focusFor(event: TraceEvent): string[] {
  const sections: CodeSection[] = [
    `const reply = await peer.call("Raft.requestVote", args);`,
    `const reply = await this.send(peer, 'Raft.appendEntries', args);`,
  ].map((text) => ({ place: "", lines: [{ label: "1", text }] }));
  const end = { event, turn: { trigger: reply, effects: [heartbeat] } } as unknown as MessageEnd;
  markFocus(sections, end, new TraceIndex([runEvent({ servers: 3 }) as TraceEvent, vote, heartbeat]));
  return sections.flatMap(({ lines, focus }) => (focus === undefined ? [] : lines[focus].text));
}

test("each message of a turn has its own call in focus", () => {
  expect(focusFor(heartbeat)).toEqual([expect.stringContaining("appendEntries")]);
  expect(focusFor(reply)).toEqual([expect.stringContaining("requestVote")]);
});
