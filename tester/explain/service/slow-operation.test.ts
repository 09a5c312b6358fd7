import { TraceBuilder } from "../raft/trace-builder.fixture";
import { ServiceRun } from "./service-run";
import { findSlowOperations } from "./slow-operation";

const CLERK = 3;

/** Diagnoses a put that ends with the reply to a request which the leader's timer sent. */
function diagnosePut(onArrival: (trace: TraceBuilder) => void) {
  const trace = new TraceBuilder(3, "3a");
  trace.record({ kind: "invoke", server: CLERK, operation: 0, op: "put", key: "k", value: "a" });
  const put = trace.call(CLERK, 0, "KVServer.put", {});
  onArrival(trace);
  trace.fire(0);
  const append = trace.appendEntries(0, 1, 1, [0, 0], [1]);
  trace.answer(append, { term: 1, success: true });
  trace.return(append);
  trace.answer(put, {});
  trace.return(put);
  trace.record({ kind: "ok", server: CLERK, operation: 0 });
  return findSlowOperations(new ServiceRun(trace.events));
}

test("a leader that sends nothing until its timer fires is waiting for that timer", () => {
  expect(diagnosePut(() => {})).toMatchObject([{ kind: "sent-by-timer", wait: { node: 0, stage: "send" } }]);
});

test("a leader that has sent a request since the clerk's arrived isn't said to wait for a timer", () => {
  const sendAtOnce = (trace: TraceBuilder) => trace.send(0, 2, "Raft.appendEntries", {});
  expect(diagnosePut(sendAtOnce)).toMatchObject([{ kind: "time-spent", wait: undefined }]);
});
