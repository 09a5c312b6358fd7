import { Instruments } from "./instruments";
import { Runner } from "./runner";
import { collect } from "./tests";

type Suite = (globals: typeof globalThis, instruments: Instruments) => void;

/** Runs the mutants named in `ids` in turn, and returns their statuses. */
async function statusesOf(suite: Suite, ids: string[], filter: { testFilter?: string[] }): Promise<unknown[]> {
  const instruments = new Instruments();
  const declare = (globals: typeof globalThis): void =>
    globals.describe("a.test.ts", () => suite(globals, instruments));
  const runner = new Runner(() => collect(declare as (globals: object) => void), instruments);
  await runner.init();
  const results: { status?: string }[] = [];
  for (const id of ids) results.push(await runner.mutantRun({ activeMutant: { id, fileName: "a.ts" }, ...filter }));
  return results.map(({ status }) => status);
}

test("a mutant that acts while modules load is caught, and doesn't affect the next one", async () => {
  const suite: Suite = (globals, { activeMutant }) => {
    if (activeMutant === "unloadable") throw new Error("can't load");
    globals.test("a constant", async () => expect(activeMutant).not.toBe("harmful"));
  };
  expect(await statusesOf(suite, ["harmful", "unloadable", "harmless"], {})).toEqual(["killed", "error", "survived"]);
});

test("a test that passes only once catches no harmless mutant", async () => {
  const suite: Suite = (globals, instruments) => {
    let runs = 0;
    globals.beforeEach(() => void runs++);
    globals.test("once", () => expect([runs, instruments.activeMutant === "harmful"]).toEqual([1, false]));
  };
  const statuses = await statusesOf(suite, ["a", "b", "harmful"], { testFilter: ["0"] });
  expect(statuses).toEqual(["survived", "survived", "killed"]);
});

test("an infinite loop is caught without a timeout", async () => {
  const suite: Suite = (globals, instruments) =>
    globals.test("a loop", () => {
      while (instruments.activeMutant === "endless") continue;
    });
  expect(await statusesOf(suite, ["endless", "harmless"], {})).toEqual(["killed", "survived"]);
});

test("state that a mutant leaves outside the suites catches no later mutant", async () => {
  let isSpoiled = false;
  const suite: Suite = (globals, instruments) =>
    globals.test("a global", () => {
      isSpoiled ||= instruments.activeMutant === "leaking";
      expect(isSpoiled).toBe(false);
    });
  expect((await statusesOf(suite, ["leaking", "harmless"], {}))[1]).toBe("survived");
});
