import { duplicating, even, reliable, reordering, slow, unreliable } from "./profile";

const HEALTHY = { minUs: 500, maxUs: 2_000, losePpm: 0, duplicatePpm: 0, duplicateWithinUs: 0, longPpm: 0, longUs: 0 };

test.each([
  ["reliable", reliable, {}],
  ["even", even, { minUs: 2_000 }],
  ["slow", slow, { minUs: 8_000, maxUs: 12_000 }],
  ["unreliable", unreliable, { maxUs: 27_000, losePpm: 100_000 }],
  ["duplicating", duplicating, { duplicatePpm: 333_333, duplicateWithinUs: 400_000 }],
  ["reordering", reordering, { longPpm: 100_000, longUs: 200_000 }],
])("the %s network has its documented delays and rates", (name, profile, differences) => {
  expect(profile).toEqual({ name, ...HEALTHY, ...differences });
});
