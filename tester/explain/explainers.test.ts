import { dialects } from "../protocols/protocols";
import { RULES } from "./raft/rule";

test("a dialect is excused only from rules that the explainer of Raft has", () => {
  const excused = dialects.flatMap(({ without }) => without);
  expect(excused).not.toEqual([]);
  expect(Object.keys(RULES)).toEqual(expect.arrayContaining(excused));
});
