import { link } from "./link";

test.each([
  [
    "vr:3a/basic/1",
    "http://x/",
    /^The playground can't replay vr:3a\/basic\/1: it runs lab 3a with raft, but this run uses/,
  ],
  ["2a/initial-election/1", "file:///x", /^"file:\/\/\/x" is not a valid URL\./],
  ["2a/initial-election/1", "", /^Your course has no playground yet\./],
])("no link is made for %s at %j, and the error explains why", (token, site, sentence) => {
  expect(() => link(token, { impl: "starter", site })).toThrow(sentence);
});
