import { checkProfile } from "./check-profile";
import { reliable, unreliable, withDelay } from "./profile";

test.each([
  [{ ...reliable, links: { "S2>S0": reliable } }, 'the link "S2>S0" must be written like "2>0"'],
  [{ ...reliable, links: { "2->0": reliable } }, 'the link "2->0" must be written like "2>0"'],
  [{ ...reliable, minMs: 30 }, "the network has no field minMs: delays are in microseconds"],
  [{ ...reliable, loss: 0.1 }, "the network has no field loss: it has name, minUs, maxUs, losePpm"],
  [{ ...reliable, minUs: 30_000 }, "the network has a minUs of 30000, which is above its maxUs of 2000"],
  [{ ...reliable, maxUs: NaN }, "the network needs a number from 0 to 3,600,000,000 for maxUs"],
  [{ ...reliable, links: { "2>0": { minUs: 1, maxUs: 2 } } }, 'the link "2>0" lacks losePpm: copy a whole profile'],
  ["reliable", "the network must be a profile"],
])("a wrong profile gets one sentence (%#)", (profile, sentence) => {
  expect(() => checkProfile("a test", profile)).toThrow(`In a test, ${sentence}`);
});

test("a profile may have all its fields, and links to clerks", () => {
  const profile = withDelay({ ...unreliable, answers: reliable, links: { "0>12": reliable } }, 60);
  expect(() => checkProfile("a test", profile)).not.toThrow();
});
