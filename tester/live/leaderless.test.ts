import { DOWN } from "./cluster-status";
import { LeaderWatch } from "./leaderless";

const S = 1_000_000;

/** S0 leads three servers, and is cut off at 10 s. */
function afterCut() {
  const servers = [0, 1, 2].map((id) => ({ ...DOWN, id, isUp: true, isLeader: id === 0 }));
  let isCut = false;
  const watch = new LeaderWatch({ servers, majority: 2, isOpen: (a, b) => !isCut || (a === 0) === (b === 0) });
  watch.look(0);
  isCut = true;
  watch.look(10 * S);
  return { servers, watch };
}

test("a leader that is cut off doesn't count, and the wait for the next is overdue after the tests' limit", () => {
  const { servers, watch } = afterCut();
  expect([11, 13, 24].map((s) => watch.describe(s * S)?.isOverdue)).toEqual([undefined, false, true]);
  expect(watch.describe(24 * S)!.text).toContain("has had no leader for 14 s");
  servers[1].isLeader = true;
  watch.look(25 * S);
  expect(watch.describe(40 * S)).toBeUndefined();
});

test("time without a majority is never overdue, and doesn't count against the next election", () => {
  const { servers, watch } = afterCut();
  servers[1].isPaused = true;
  watch.look(11 * S);
  expect(watch.describe(31 * S)).toEqual({
    text: expect.stringMatching(/^No majority .* 20 s/) as string,
    isOverdue: false,
  });
  servers[1].isPaused = false;
  watch.look(31 * S);
  expect(watch.describe(34 * S)?.isOverdue).toBe(false);
});
