/**
 * Fuzzes the effects (sends, saves, timers and so on) that a server's sandbox returns to the tester, as if a submission
 * forged effects or corrupted the real ones.
 */
import * as fc from "fast-check";
import type { Mailbox } from "../../engine/runtime/mailbox";
import type { Realm } from "../../engine/runtime/realm";
import type { WireField } from "../../engine/runtime/wire";
import type { Boundary } from "./boundary";
import { anyEdits, anyTrickyText, mangle, type TextEdit } from "./mangle";
import { play, SHORT_TESTS } from "./play";

interface EffectCase {
  test: string;
  /** The index of the turn whose effects are forged. All other turns are genuine. */
  turn: number;
  /** Effects to append after the genuine ones. */
  forged: WireField[][];
  /** Edits to apply afterward to the JSON of the whole list. */
  edits: TextEdit[];
}

const number = fc.oneof(
  { weight: 6, arbitrary: fc.integer({ min: -1, max: 40 }) },
  { weight: 1, arbitrary: fc.constantFrom(1_000, 50_000, 2_147_483_647_000, 2 ** 32, 2 ** 53 - 1, 2 ** 53, 0.5, -7) },
);
const flag = fc.boolean();
const text = fc.oneof(anyTrickyText, fc.constantFrom("log", "throw", "todo", "2a", "contract", "at raft.ts:1:1"));
const json = fc.oneof(
  fc.json({ maxDepth: 3 }),
  text.map((each) => JSON.stringify(each)),
  text,
);
const method = fc.oneof(
  { weight: 5, arbitrary: fc.constantFrom("Raft.requestVote", "Raft.appendEntries", "Raft.start", "KVServer.get") },
  { weight: 1, arbitrary: text.map((each) => `Raft.${each}`) },
);
const omitted = fc.constant(undefined);

/** The fields of each kind of effect. */
const FORMS: Readonly<Record<string, fc.Arbitrary<WireField>[]>> = {
  send: [number, number, method, json],
  answer: [number, json],
  arm: [number, number.map((each) => each * 1_000)],
  disarm: [number],
  save: [text, fc.oneof(text, omitted)],
  apply: [number, json],
  applySnapshot: [number, number, text],
  started: [number, number, flag],
  state: [number, flag],
  log: [fc.constantFrom("log", "error", "shout"), text],
  throw: [fc.constantFrom("throw", "rejection", "misuse", "contract", "todo", "endless"), text, text, omitted, omitted],
  todo: [text],
  done: [number, fc.oneof(text, omitted)],
};

const anyForged = fc
  .constantFrom(...Object.keys(FORMS))
  .chain((kind) => fc.tuple(...FORMS[kind]).map((fields) => [kind, ...fields]));

/** Wraps a server's realm (its sandbox) so that it returns forged effects whenever `shouldForge` is true. */
function forgedRealm(realm: Mailbox, shouldForge: () => boolean, { forged, edits }: EffectCase): Mailbox {
  return {
    deliver: (nowUs, event) => realm.deliver(nowUs, event),
    collect: () => {
      const effects = realm.collect();
      if (!shouldForge()) return effects;
      return (realm as Realm).readJson(mangle(JSON.stringify([...effects, ...forged]), edits));
    },
  };
}

export const effects: Boundary<EffectCase> = {
  name: "effects",
  weight: 2,
  cases: fc.record({
    test: fc.constantFrom(...SHORT_TESTS),
    turn: fc.nat({ max: 200 }),
    forged: fc.array(anyForged, { maxLength: 3 }),
    edits: fc.oneof(fc.constant<TextEdit[]>([]), anyEdits),
  }),
  judge(input, folder) {
    const [lab, scenario] = input.test.split("/");
    let turns = 0;
    const shouldForge = (): boolean => turns++ === input.turn;
    return play({ lab, scenario, seed: 1, edits: "" }, folder, (realm) => forgedRealm(realm, shouldForge, input));
  },
};
