import { FORGETFUL, inspected } from "./branches/lines.fixture";
import { briefFailure } from "./brief-failure";
import { cluesOf } from "./clues";
import { paintFor } from "./terminal/paint";

test("the screen has the test, the mistake, the events with the prints, and the line that did it", async () => {
  const result = await inspected(FORGETFUL.replace("this.forgot = true", 'console.log("oops")'));
  const options = { impl: "starter", paint: paintFor(false), clues: cluesOf(result) };
  expect(briefFailure(result.account!, options, 27).join("\n")).toMatch(
    /initial-election\.ts[^]*Broken first[^]*S\d prints: oops[^]*in tick[^]*> 22 \| +this\.term = 0;/,
  );
});

test("there is no frame if no line is recognized, or if the file is given", async () => {
  expect(cluesOf(await inspected(FORGETFUL.replaceAll("this.term", "this.x"))).site).toBeUndefined();
  const result = await inspected(FORGETFUL);
  expect(cluesOf({ ...result, code: { ...result.code, texts: {} } }).site).toBeUndefined();
});

test("an error in a one-line accessor is framed at its caller", async () => {
  const members =
    "begin() {\nsetTimeout(() => this.ring(), 9);\n}\nring() {\nthis.at(1);\n}\nat(i) { return [][i].x; }";
  expect(cluesOf(await inspected(members)).site).toMatchObject({
    line: 17,
    within: { name: "ring", first: 16, last: 18 },
  });
});
