import { DEMAND_NAMES } from "../engine/trace/event";
import { classifyCheck } from "../laws/check-kinds";
import { lawsOf, protocols } from "../protocols/protocols";
import { isAboutProgress } from "./ranking";

const laws = protocols.flatMap((protocol) => lawsOf(protocol));

test("no violation both caps the score and is explained as a lack of progress", () => {
  const names = [...DEMAND_NAMES, ...laws.map(({ name }) => name)];
  expect(names.filter((law) => classifyCheck(law, laws).isSafety && isAboutProgress({ law }))).toEqual([]);
});

test.each(["leader", "server-0-breaks-ties", "every-operation-ends-in-time"])("%s is about progress", (law) => {
  expect([isAboutProgress({ law }), classifyCheck(law, laws).isSafety]).toEqual([true, false]);
});
