import { asDemand, ruleHtml } from "./rule-text";

test("a rule is worded as a demand", () => {
  expect(asDemand("a server saves its vote before it answers")).toContain("must");
  expect(asDemand("a vote must be saved")).toBe("A vote must be saved.");
});

test("a law's label isn't repeated in its words", () => {
  const html = ruleHtml({ text: asDemand("At most one leader per term"), source: "" });
  expect(html).toContain("<b>Rule</b> At most one leader per term.");
});

test("a rule's text stays text", () => {
  expect(ruleHtml({ text: "<img>", source: "<img>" })).not.toContain("<img");
});
