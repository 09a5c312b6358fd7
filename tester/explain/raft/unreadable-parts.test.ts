/** Tests the findings about what the tester can't read. */
import { findUnreadableParts } from "./unreadable-parts";
import type { World } from "./world";

test.each([true, undefined])("only raftlab's own handout asks for JSON (another handout: %s)", (hasOwnHandout) => {
  const saving = { saves: { read: 0, unread: 1 }, savedStates: {} };
  const world = { ...saving, unconfirmed: new Set(), calls: new Map(), run: { facts: { hasOwnHandout } } };
  expect(findUnreadableParts(world as unknown as World)).toEqual([
    { kind: "saved-state", isJson: hasOwnHandout === undefined },
  ]);
});
