/** Lets the tester observe applyCh in Lab 3. A service passes that channel to Make or to a constructor of its own. */
import { closerOf, declarationsIn } from "./declarations";
import { afterBrace, type Change } from "./rewrite";
import type { Token } from "./tokens";

/** Matches the first parameter of type `chan ApplyMsg`, with spaces between the tokens. Several parameters may share one type. */
const CHANNEL = /(?:^|, )(\S+) (?:, \S+ )*chan (?:< - )?(?:\S+ \. )?ApplyMsg\b/;

/** Make's channel is its fourth parameter, whatever its type is called. */
const FOURTH = /^(?:[^,]+, ){3}(\S+)/;

/** Rewrites each exported function that takes such a channel and returns a Raft, so that it first gives the kit the channel. */
export function watchedChannels(tokens: readonly Token[]): Change[] {
  return declarationsIn(tokens).flatMap(({ name, token }) => {
    const at = tokens.indexOf(token);
    if (tokens[at - 1].text !== "func" || !/^\p{Lu}/u.test(name) || tokens[at + 1]?.text !== "(") return [];
    const end = closerOf(tokens, at + 1);
    const brace = tokens.findIndex(({ text }, i) => i > end && text === "{");
    const words = (from: number, to: number): string =>
      tokens
        .slice(from, to)
        .map(({ text }) => text)
        .join(" ");
    const parameters = words(at + 2, end);
    const channel = (name === "Make" ? FOURTH : CHANNEL).exec(parameters)?.[1];
    const isConstructor = name === "Make" || /\bRaft\b/.test(words(end, brace));
    if (channel === undefined || channel === "_" || !isConstructor || brace < 0) return [];
    return [afterBrace(tokens[brace], `raftlabWatch(&${channel})`)];
  });
}
