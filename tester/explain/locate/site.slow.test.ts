import { inspectLines } from "../replay/lines.fixture";
import { Recording } from "../replay/recording";
import { RunCursor } from "./run-cursor";
import { buildSite } from "./site";

const RAFT = `begin() {
  this.isOwn = true;
  setInterval(() => this.tick(), 100);
}
tick() {
  if (this.isOwn) this.last = this.last === 7 ? 1 : 2;
  this.left = 1;
  this.drain();
  this.drain();
}
drain() {
  while (this.left > 0) this.left--;
}`;

async function record() {
  const { events, states, code } = await inspectLines(RAFT);
  const run = new Recording(events, states, code);
  const ticks = events.filter((event) => event.kind === "fire" && event.server === 0).map(({ n }) => n);
  return { run, ticks };
}

test("a note gives the outcome of the line's own condition, not of one in its body", async () => {
  const { run, ticks } = await record();
  const [hit] = new RunCursor(run, { nodes: [0], at: [ticks[1]] }).hits([({ text }) => text === "this.isOwn"]);
  expect(buildSite(run, hit)!.note).toBe("this was true");
});

test("the last test of a loop that ran doesn't read as if the loop was skipped", async () => {
  const { run, ticks } = await record();
  const tests = new RunCursor(run, { nodes: [0], at: [ticks[1]] }).hits([({ text }) => text === "this.left > 0"]);
  const notes = tests.map((hit) => buildSite(run, hit)!.note);
  expect(notes).toEqual(["this was true", "the loop ran, and ended here", "this was false"]);
});

test("only a sentence about a repeated exchange gets an earlier turn in place of a lost one", async () => {
  const { run, ticks } = await record();
  Object.assign(run.lines.turnAt(ticks[2])!, { isLost: true });
  const turnFor = (repeats: boolean) => new RunCursor(run, { nodes: [0], at: [ticks[2]], repeats }).turn?.n;
  expect([turnFor(true), turnFor(false)]).toEqual([ticks[1], ticks[2]]);
});
