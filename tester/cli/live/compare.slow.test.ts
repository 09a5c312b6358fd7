import type { ListedScenario } from "../../course/choose-tests";

function mockResult({ lab, name, title }: ListedScenario) {
  const verdict = lab === "3a" ? "fail" : "pass";
  return { lab, scenario: name, title, verdict, seedsPlanned: 1, runs: [{ verdict, stats: { virtualUs: 1 } }] };
}

jest.mock("../say", () => ({ say: jest.fn() }));
jest.mock("./options", () => ({ compileForLive: jest.fn() }));
jest.mock("../output", () => ({ createTerminalReport: () => ({ scenario: jest.fn(), endPart: jest.fn() }) }));
jest.mock("../../run/suite-in-children", () => ({
  runSuite: ({ scenarios }: { scenarios: ListedScenario[] }) => ({
    problems: [],
    scenarios: scenarios.map(mockResult).reverse(),
  }),
}));
jest.mock("../../live/real-test", () => ({
  testReal: ({ scenario }: { scenario: ListedScenario }) => mockResult(scenario),
  combineResults: ([only]: unknown[]) => only,
}));

test("each test is compared with itself, in whichever order the simulator reports them", async () => {
  // The mocks aren't hoisted, so the modules must load after them.
  const { say } = jest.requireMock<typeof import("../say")>("../say");
  const { testLive } = jest.requireActual<typeof import("./compare")>("./compare");
  await testLive(["2a/initial-election", "3a/basic"], { impl: "starter", seeds: "1" });
  expect(say).toHaveBeenLastCalledWith("\nThe simulator and real processes agree on 2 tests.");
});
