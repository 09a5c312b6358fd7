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
