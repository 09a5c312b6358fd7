import { withoutOtherParts } from "./page-parts";

test.each([
  "a\n\n<!-- needs 3a -->\n\nsecret\n\nb\n",
  "a\n\n<!-- needs 3A -->\nsecret\n\nb\n",
  "a\n\n<!--needs 2a, 3a--> \n\nsecret\n \nb\n",
  "a\r\n\r\n<!-- needs 3a -->\r\n\r\nsecret\r\n\r\nb\r\n",
])("a passage is withheld until its part is released: %j", (page) => {
  expect(withoutOtherParts(page, ["2a"]).split(/\s+/)).toEqual(["a", "b", ""]);
  expect(withoutOtherParts(page, ["2a", "3a"]).split(/\s+/)).toEqual(["a", "secret", "b", ""]);
});
