/** Tests the sentences about what the tester can't read. */
import { describeUnreadableParts } from "./unreadable-parts";
import type { World } from "./world";

test.each([true, undefined])("only raftlab's own handout asks for JSON (another handout: %s)", (hasOwnHandout) => {
  const saving = { saves: { read: 0, unread: 1 }, savedStates: {} };
  const world = { ...saving, unconfirmed: new Set(), calls: new Map(), run: { facts: { hasOwnHandout } } };
  const [sentence] = describeUnreadableParts(world as unknown as World);
  expect(sentence.includes("JSON")).toBe(hasOwnHandout === undefined);
});
