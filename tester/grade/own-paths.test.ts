import { partsOfMessage } from "./own-paths";

test.each(["npx raftlab", "npx --no-install raftlab"])("a stored message may end in a command with %s", (start) => {
  const command = `  Replay:    ${start} replay 2a/re-election/7`;
  expect(partsOfMessage(`No leader.\n\n${command}`)).toEqual({ report: "No leader.", command });
});
