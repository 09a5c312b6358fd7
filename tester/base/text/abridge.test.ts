import { abridge } from "./abridge";

test.each([
  ["heartbeat t1", 12, "heartbeat t1"],
  ["heartbeat t1", 11, "heartbeat …"],
  ["heartbeat t1", 4, "…"],
  ['put("k2", "v 1, or 2", 0)', 20, 'put("k2", …)'],
  ['put("k2", "v 1, or 2", 0)', 8, "put(…)"],
  ['move({"to":[1,2],"from":[3,4]})', 22, 'move({"to":[1,2],…})'],
])("%s abridged to %i characters is %s", (text, most, form) => {
  expect(abridge(text, ({ length }) => length <= most)).toBe(form);
});
