import { dialects } from "../protocols/protocols";
import { RULES } from "./raft/rule";

test("a dialect is exempt only from rules that exist in the Raft explainer", () => {
  const excused = dialects.flatMap(({ without }) => without);
  expect(excused).not.toEqual([]);
  expect(Object.keys(RULES)).toEqual(expect.arrayContaining(excused));
});
