import { HAS_GO } from "./forms.fixture";
import { importing, lock } from "./versioned/form-files";
import { outcomeOf } from "./versioned/runs.fixture";

const withGo = HAS_GO ? test : test.skip;

withGo("the outcome of a program that exits has its last printed line", async () => {
  const changes = [importing(lock, "log"), lock("Acquire() {", 'Acquire() { log.Fatal("giving up");')];
  const { violation, lastPrint } = await outcomeOf(2025, "1b/basic/1", changes);
  expect(violation!.error!.kind).toBe("exit");
  expect(lastPrint).toMatch(/C\d: .*giving up$/);
});
