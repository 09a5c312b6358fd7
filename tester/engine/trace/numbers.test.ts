import { useProtocolWords } from "./numbers";

const numbers = { term: "ballot", index: "slot" };

test("protocol terms are replaced in the tester's text, but not inside quotes", () => {
  expect(useProtocolWords('At index 2 of term 7, S0 applies "index 2 \\" of term 7".', numbers)).toBe(
    'At slot 2 of ballot 7, S0 applies "index 2 \\" of term 7".',
  );
  expect(useProtocolWords("S1 is in its terminal state.", numbers)).toBe("S1 is in its terminal state.");
});
