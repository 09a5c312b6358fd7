/** The two files like-node.slow.test.ts compare the rest of AbortController with Node's. */
import { ofKind, serverWith } from "../lone-server.fixture";

test("a signal's timeout is a timer in virtual time", async () => {
  const server = await serverWith(
    `requestVote() { AbortSignal.timeout(40).onabort = (e) => console.log(e.target.reason.name); }`,
  );
  const [[timer, delayUs]] = ofKind(await server.request("Raft.requestVote"), "arm");
  expect(delayUs).toBe(40_000);
  expect(ofKind(await server.event("fire", timer as number), "log")[0][1]).toBe("TimeoutError");
});

test("a listener's exception is reported, and doesn't reach the caller of abort", async () => {
  const server = await serverWith(`requestVote() {
    const stop = new AbortController();
    stop.signal.onabort = () => { throw new Error("boom"); };
    stop.abort();
    console.log("went on");
  }`);
  const effects = await server.request("Raft.requestVote");
  expect([ofKind(effects, "log")[0][1], ofKind(effects, "throw")[0][1]]).toEqual(["went on", "Error: boom"]);
});
