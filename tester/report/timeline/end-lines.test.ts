import { inspectLines } from "../../explain/replay/lines.fixture";
import { Recording } from "../../explain/replay/recording";
import { collectEndLines, withoutClutter } from "./end-lines";

test.each([
  ["await new Promise(() => {})", "async"],
  ["this.missing.term", ""],
])("a print that stops at %s is shown", async (value, modifier) => {
  const { events, states, code } = await inspectLines(`begin() { setTimeout(() => this.tick(), 5); }
${modifier} tick() {
  console.log("first");
  console.log(${value});
  this.after = 1;
}`);
  const run = new Recording(events, states, code);
  const event = events.find(({ kind }) => kind === "fire")!;
  const lines = withoutClutter(collectEndLines(run, { event, turn: run.lines.turnAt(event.n)! }, undefined));
  expect(lines.filter(({ line }) => line > 14)).toMatchObject([{ line: 16, note: "this call hasn't returned" }]);
});
