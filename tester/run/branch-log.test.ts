import type { Mailbox } from "../engine/runtime/mailbox";
import { BranchLog } from "./branch-log";
import { PROGRAM } from "./child/stub.fixture";

test("a realm still learns that its server has crashed", () => {
  const ended = jest.fn();
  const log = new BranchLog({ program: PROGRAM, realm: () => ({ ended }) as unknown as Mailbox });
  log.realm().ended!();
  log.times();
  expect(ended).toHaveBeenCalledTimes(1);
});

test("a realm that outlives its run is collected and let go between runs", () => {
  let reads = 0;
  const realm = { branches: () => (reads++, ",0,7") };
  const log = new BranchLog({ program: { branches: [{}] }, realm: () => realm } as never);
  log.realm();
  log.releaseRealms();
  expect(reads).toBe(1);
  expect([log.times(), reads]).toEqual([[7], 1]);
});
