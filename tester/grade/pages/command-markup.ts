import { replayCommand } from "../../report/run-commands";
import { escape } from "../../report/markup";

/** Returns a command as markup. One click selects the whole command. */
export function commandMarkup(command: string): string {
  const words = command.split(" ").map((word) => `<span>${escape(word)}</span>`);
  return `<code class="command">${words.join(" ")}</code>`;
}

/** Returns the command that replays a run, as markup. */
export function replayMarkup(token: string, impl: string): string {
  return commandMarkup(replayCommand(token, impl));
}
