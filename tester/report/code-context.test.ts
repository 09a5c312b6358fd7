import { FORGETFUL, inspectLines } from "../explain/replay/lines.fixture";
import { conditionNote } from "../explain/replay/ran-line";
import { renderBriefFailure } from "./brief-failure";
import { buildCodeContext } from "./code-context";
import { createPaint } from "./terminal/paint";

test("the screen has the mistake, and the line that did it", async () => {
  const result = await inspectLines(FORGETFUL);
  const options = { impl: "starter", paint: createPaint(false), codeContext: buildCodeContext(result) };
  expect(renderBriefFailure(result.runReport!, options, 20).join("\n")).toMatch(
    /goes back[^]*in tick[^]*> 22 \| +this\.term = 0;/,
  );
});

test("the term is found under any name, and a given file gets no frame", async () => {
  expect(buildCodeContext(await inspectLines(FORGETFUL.replaceAll("this.term", "this.x"))).site?.line).toBe(22);
  const result = await inspectLines(FORGETFUL);
  expect(buildCodeContext({ ...result, code: { ...result.code, texts: {} } }).site).toBeUndefined();
});

test("if the search for a line throws, a user is told so in place of the frame, and the kit's own suites fail", async () => {
  const result = await inspectLines(FORGETFUL);
  const branches = result.code.branches!.map((branch) => ({ ...branch, kind: "block" as const, within: -1 }));
  const broken = { ...result, code: { ...result.code, branches } };
  expect(() => buildCodeContext(broken)).toThrow();
  const environment = jest.replaceProperty(process, "env", {});
  const options = { impl: "starter", paint: createPaint(false), codeContext: buildCodeContext(broken) };
  expect(renderBriefFailure(result.runReport!, options, 20).join("\n")).toMatch(
    /goes back[^]*an error in raftlab: TypeError/,
  );
  environment.restore();
});

test("a line that throws late in a long loop shows no value of an earlier pass", async () => {
  const members =
    "begin() {\nconst rows = Array(30).fill({ x: 7 });\nfor (let i = 0; ; i++) {\nthis.x = rows[i].x;\n}\n}";
  expect(buildCodeContext(await inspectLines(members)).site!.values).toEqual([{ text: "i", value: "30" }]);
});

test("an error in a one-line accessor is framed at its caller", async () => {
  const members =
    "begin() {\nsetTimeout(() => this.ring(), 9);\n}\nring() {\nthis.at(1);\n}\nat(i) { return [][i].x; }";
  expect(buildCodeContext(await inspectLines(members)).site).toMatchObject({
    line: 17,
    within: { name: "ring", first: 16, last: 18 },
  });
});

test("the frame doesn't depend on a finding's wording", async () => {
  const result = await inspectLines(FORGETFUL);
  const { site } = buildCodeContext(result);
  result.runReport!.diagnosis!.broken[0].what = "a crash, a vote and a snapshot";
  expect(buildCodeContext({ ...result, code: { ...result.code } }).site).toEqual({ ...site, line: 22 });
});

test("an outcome isn't attributed to the first line of a longer condition", () => {
  const ran = { file: "raft.ts", line: 2, within: { line: 1, name: "ring" }, outcome: "true" } as const;
  expect(conditionNote({ ...ran, text: "if (isLate(now)" })).toBe("the whole condition was true");
});
