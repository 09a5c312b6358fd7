import { compile } from "./compile";
import { ToyFolders, toyRaft } from "../toy.fixture";
import { preferTscErrors } from "./gate";
import type { Typecheck } from "./typecheck";

const folders = new ToyFolders();
afterAll(() => folders.remove());

const TSC = { problems: Promise.resolve([{ text: "tsc's words" }]) } as Typecheck;
const ours = (verb: string): string => expect.stringMatching(`^${verb} `) as string;

test.each([
  ["a syntax error is left to tsc", "let = = 1;", ["tsc's words"]],
  ["a forbidden import keeps our words", 'import "left-pad";', [ours("imports")]],
  ["a reworded error keeps our words", "await 1;", [ours("uses")]],
])("%s", async (_, line, texts) => {
  const compiled = await compile(folders.add(`${line}\n${toyRaft("")}`), "raft");
  if (compiled.ok) throw new Error("it must not compile");
  expect((await preferTscErrors(compiled, TSC)).map(({ text }) => text)).toEqual(texts);
});
