import { chooseScenarios } from "../../../course/choose-tests";
import { scenariosOf } from "../../../course/registry";
import { planTrial } from "./trial";

jest.mock("../../../course/choose-tests", () => ({ chooseScenarios: jest.fn() }));

const KEY = Buffer.from("key");

test("a test that the course has dropped can't stop a rehearsal", () => {
  const [dropped, graded] = scenariosOf("2a");
  jest.mocked(chooseScenarios).mockReturnValue([{ ...dropped, points: 0 }, graded]);
  expect(planTrial("2a", KEY).tests).toMatchObject([{ name: graded.name }]);
});

test("a lab part without public tests can't be rehearsed", () => {
  jest.mocked(chooseScenarios).mockReturnValue([]);
  expect(() => planTrial("2a", KEY)).toThrow("Lab 2A has no graded test that you can rehearse.");
});
