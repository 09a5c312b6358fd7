import * as fc from "fast-check";
import { parseToken, tokenOf } from "./token";

test("a token round-trips through formatting and parsing", async () => {
  const name = fc.stringMatching(/^[a-z0-9-]+$/);
  const protocol = fc.constantFrom("plain", "other");
  const edits = fc.stringMatching(/^[a-z0-9.,-]*$/);
  const run = fc.record(
    { protocol, lab: name, scenario: name, seed: fc.nat(), edits },
    { requiredKeys: ["lab", "scenario", "seed", "edits"] },
  );
  await fc.assert(fc.property(run, (each) => expect(parseToken(tokenOf(each))).toEqual(each)));
});

test.each([
  "",
  "2a",
  "2a/initial-election",
  "2a/initial-election/x",
  "2a/initial-election/-1",
  "2A/x/1",
  "2a/x/1/2",
  "2a/x/1+",
])("%p isn't a valid token", (text) => expect(parseToken(text)).toBeUndefined());
