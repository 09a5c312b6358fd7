import { phraseAsRequirement, renderRule } from "./rule-text";

test("a rule is worded as a demand", () => {
  expect(phraseAsRequirement("a server saves its vote before it answers")).toContain("must");
  expect(phraseAsRequirement("a vote must be saved")).toBe("A vote must be saved.");
});

test("a law's label isn't repeated in its words", () => {
  const html = renderRule({ text: phraseAsRequirement("At most one leader per term"), source: "" });
  expect(html).toContain("<b>Rule</b> At most one leader per term.");
});

test("a rule's text stays text", () => {
  expect(renderRule({ text: "<img>", source: "<img>" })).not.toContain("<img");
});
