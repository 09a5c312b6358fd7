import { familyOf } from "./family";

test.each([
  ["a7.0-1", "crashes"],
  ["i7.0-1", "outages"],
  ["q7.3.late-refusal.loss", "old messages"],
  ["q7.3.late-refusal.loss.many-clerks.silence", "heavy loads"],
  ["q7.3.second-reign,a90.0-1", "crashes"],
  ["q7.3.stalls.silence.5-8", "delays"],
  ["q7.3.silence", "outages"],
  ["g3.17", "random faults"],
  ["g3.17,a90.0-1", "random faults"],
])("a failure with the edits %s counts against %s", (edits, family) => expect(familyOf(edits)).toBe(family));
