import { GivenUp, KitError } from "../../base/fault";
import type { RunReply, RunRequest } from "../../run/child/child-messages";
import { SearchBudget } from "./budget";
import { search, type SearchPlan, type Strategy } from "./search";

const replyTo = ({ seed }: RunRequest) => Promise.resolve({ outcome: { seed } } as RunReply);

/** Searches three batches of seeds. Returns the seeds that the strategy saw, with the checkpoints in between. */
async function searchWith(plan: Partial<SearchPlan>) {
  const seen: unknown[] = [];
  function* strategy(): Strategy {
    for (const first of [1, 3, 5]) {
      const replies = yield [first, first + 1].map((seed) => ({ seed }) as RunRequest);
      seen.push(replies.map((reply) => reply?.outcome.seed));
    }
  }
  const checkpoint = (): void => void seen.push("saved");
  const ended = await search(strategy(), { run: replyTo, checkpoint, ...plan });
  return { ...ended, seen };
}

const failingAt = (at: number, error: Error) => (request: RunRequest) =>
  request.seed === at ? Promise.reject(error) : replyTo(request);

test("a strategy gets its replies in order, whichever run ends first", async () => {
  const run = (request: RunRequest) =>
    new Promise<RunReply>((resolve) => setTimeout(resolve, request.seed % 2 ? 5 : 0, replyTo(request)));
  const seen = [[1, 2], "saved", [3, 4], "saved", [5, 6], "saved"];
  expect(await searchWith({ run })).toEqual({ runs: 6, isComplete: true, seen });
});

test("no batch starts after the budget is spent, but the first batch always runs", async () => {
  const within = (limit: number) =>
    searchWith({ budgets: [new SearchBudget(limit, { costOf: ({ outcome }) => outcome.seed })] });
  expect(await within(0)).toMatchObject({ runs: 2, isComplete: false });
  expect(await within(10)).toMatchObject({ runs: 4, isComplete: false });
  expect(await within(11)).toMatchObject({ runs: 6, isComplete: true });
});

test("a time budget is measured from its own start", async () => {
  let now = 100;
  const budgets = [new SearchBudget(3, { clock: () => now })];
  expect(await searchWith({ budgets, progress: () => now++ })).toMatchObject({ runs: 4, isComplete: false });
});

test("a canceled run ends the search, but the rest of its batch is processed and saved", async () => {
  const seen = [[1, 2], "saved", [3, undefined], "saved"];
  expect(await searchWith({ run: failingAt(4, new GivenUp()) })).toEqual({ runs: 4, isComplete: false, seen });
  expect(await searchWith({ run: failingAt(6, new GivenUp()) })).toMatchObject({ isComplete: false });
});

test("a KitError ends the search", async () => {
  const run = failingAt(1, new KitError("the scenario threw"));
  await expect(searchWith({ run })).rejects.toThrow("the scenario threw");
});
