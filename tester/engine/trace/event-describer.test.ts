import { EventDescriber } from "./event-describer";

test.each([
  ['{"Term":1\n}', "saves 10 bytes"],
  ['{"Term":10}', "saves 11 bytes"],
])("a save of %j has the size that the program saw", (state, text) => {
  const save = { n: 0, atUs: 0, kind: "save", server: 0, state, sizeBytes: state.length } as const;
  expect(new EventDescriber([], 1).line(save)).toContain(text);
});
