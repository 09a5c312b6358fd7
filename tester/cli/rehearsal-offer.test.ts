import { submitOffer } from "./rehearsal-offer";

test("the last step names a lab part only if submit-check doesn't check it by default", () => {
  expect(submitOffer("3b", "starter")).toBe("Next: check your files, and submit them: npx raftlab submit-check");
  expect(submitOffer("5a", "mine")).toMatch(/submit-check 5a --impl mine$/);
});
