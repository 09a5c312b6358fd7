import { splitMessage } from "./own-paths";
import { HIDDEN_TOKEN } from "./hidden";

test.each(["npx raftlab", "npx --no-install raftlab"])("a stored message may end in a command with %s", (start) => {
  const command = `  Replay:    ${start} replay 2a/re-election/7`;
  expect(splitMessage({ message: `No leader.\n\n${command}`, token: "2a/re-election/7" })).toEqual({
    report: "No leader.",
    command,
  });
});

test("a withheld run has no command, whatever its text says", () => {
  const message = "No leader.\n\n  Try npx raftlab rehearse.";
  expect(splitMessage({ message, token: HIDDEN_TOKEN })).toEqual({ report: message });
});
