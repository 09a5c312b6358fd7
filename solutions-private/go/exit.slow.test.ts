import { HAS_GO } from "./forms.fixture";
import { importing, lock } from "./versioned/form-files";
import { outcomeOf } from "./versioned/runs.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");

withGo("the outcome of a program that exits has its last printed line", async () => {
  const changes = [importing(lock, "log"), lock("Acquire() {", 'Acquire() { log.Fatal("giving up");')];
  const { violation, lastPrint } = await outcomeOf(2025, "1b/basic/1", changes);
  expect(violation!.error!.kind).toBe("exit");
  expect(lastPrint).toMatch(/C\d: .*giving up$/);
});
