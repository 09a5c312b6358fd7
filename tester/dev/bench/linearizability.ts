/** What judging a history costs. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readHistory } from "../../history/read/history";
import { plainTexts } from "../../history/read/key-value";
import { check } from "../../laws/linearizability/check";
import { keyValue, keyValueInsight } from "../../laws/linearizability/key-value";
import { type KeyValueInput, type KeyValueOutput } from "../../laws/linearizability/model-operations";
import type { Operation } from "../../laws/linearizability/operation";
import { register, registerInsight } from "../../laws/linearizability/register";
import { keyValueWorkload, registerWorkload, simulate } from "../../laws/linearizability/simulated";
import { WholeStore, wholeStoreInsight } from "../../laws/linearizability/whole-store";
import { kitRoot } from "../../base/kit-root";
import { spreadOf, type Spread } from "./spread";

type Operations = readonly Operation<KeyValueInput, KeyValueOutput>[];
type Kind = ReturnType<typeof check>["kind"];

/** What the checker needs to judge one history, in a warm process. */
export interface JudgingFigure {
  history: string;
  operations: number;
  /** As it must be; one that was otherwise is an error of the kit's. */
  verdict: Kind;
  targetMs: number;
  /** CPU is wall here: the checker waits for nothing. */
  wallMs: Spread;
}

const SHOWN_TIMES = 15;
/** Of histories that take long by themselves. */
const FEW_TIMES = 5;
/** The checker is hot only after some histories, however short they are. */
const WARM_UP_TIMES = 3;
const WARM_UP_MS = 200;

function measured(
  history: string,
  targetMs: number,
  expected: Kind,
  operations: readonly unknown[],
  judge: () => Kind,
  times = SHOWN_TIMES,
): JudgingFigure {
  const warmFromMs = performance.now();
  for (let i = 0; i < WARM_UP_TIMES || performance.now() - warmFromMs < WARM_UP_MS; i++) judge();
  const wallMs: number[] = [];
  for (let i = 0; i < times; i++) {
    const beganAtMs = performance.now();
    const verdict = judge();
    wallMs.push(performance.now() - beganAtMs);
    if (verdict !== expected) throw new Error(`the checker says «${verdict}» of ${history}, which is «${expected}»`);
  }
  return { history, operations: operations.length, verdict: expected, targetMs, wallMs: spreadOf(wallMs) };
}

function byKey(history: Operations): Kind {
  return check(keyValue, history, undefined, keyValueInsight).kind;
}

function whole(history: Operations): Kind {
  const store = new WholeStore(history.map(({ input }) => input.key));
  return check(store, history, undefined, wholeStoreInsight(store)).kind;
}

/** With nothing but the model: what the bare search is worth. */
function bare(history: Operations): Kind {
  return check(new WholeStore(history.map(({ input }) => input.key)), history).kind;
}

/** A sample that nobody here wrote, by its file's name. */
function sampleOf(name: string): Operations {
  const file = join(kitRoot(), "tester", "history", "read", "samples", `${name}.txt`);
  return plainTexts(readHistory(readFileSync(file, "utf8")).operations as Operations)!;
}

/** A hundred appends for each get: what the key holds becomes as long as the history. */
const appends: ReturnType<typeof keyValueWorkload> = {
  ...keyValueWorkload(1),
  ask: (draw, tag) => {
    const isGet = draw(0, 99) === 0;
    return { op: isGet ? "get" : "append", key: "0", value: isGet ? "" : `x ${tag} y` };
  },
};

/** Microseconds for an operation of one key, by how many are asked for at once: nearly the same for any length. */
const TARGETS_US: Readonly<Record<number, number>> = { 1: 10, 3: 12, 10: 20 };

/** Long histories of one key. The last answer of the wrong one is wrong. */
function longFigures(): JudgingFigure[] {
  const figures: JudgingFigure[] = [];
  for (const clients of [1, 3, 10]) {
    for (const operations of [1_000, 5_000, 20_000, 100_000]) {
      const history = simulate(keyValueWorkload(1), { seed: 1, clients, operations, openPpm: 0, flawPpm: 0 });
      const targetMs = (operations * TARGETS_US[clients]) / 1_000;
      const name = `one key, ${clients} at once`;
      figures.push(measured(name, targetMs, "linearizable", history, () => byKey(history), FEW_TIMES));
    }
  }
  const shape = { seed: 1, clients: 10, openPpm: 0, flawPpm: 0 };
  const [added, registers] = [
    simulate(appends, { ...shape, operations: 20_000 }),
    simulate(registerWorkload(5), { ...shape, operations: 100_000 }),
  ];
  const wrong = simulate(keyValueWorkload(1), { ...shape, operations: 100_000 });
  wrong.filter(({ input }) => input.op === "get").at(-1)!.output = "never written";
  const ofRegister = () => check(register("0"), registers, undefined, registerInsight).kind;
  return [
    ...figures,
    measured("one key, appends, 10 at once", 400, "linearizable", added, () => byKey(added), FEW_TIMES),
    measured("one register, 10 at once", 1_500, "linearizable", registers, ofRegister, FEW_TIMES),
    measured("one key, 10 at once, wrong at its end", 4_000, "not", wrong, () => byKey(wrong), FEW_TIMES),
  ];
}

/** Judges histories that others judge, too, and long ones. Targets are milliseconds at the median; Porcupine needs 1, 2,200 and 160. */
export function judgingFigures(): JudgingFigure[] {
  const [right, wrong] = [sampleOf("c10-ok"), sampleOf("c10-bad")];
  const crowd = { seed: 1, clients: 50, operations: 2_000, openPpm: 0, flawPpm: 0 };
  const [many, noPuts] = [keyValueWorkload(10), keyValueWorkload(10, { puts: true })].map((each) =>
    simulate(each, crowd),
  );
  return [
    measured("c10-ok", 5, "linearizable", right, () => byKey(right)),
    measured("c10-bad", 5, "not", wrong, () => byKey(wrong)),
    measured("c10-ok, not by key", 3_000, "linearizable", right, () => whole(right)),
    measured("c10-bad, not by key", 3_000, "not", wrong, () => whole(wrong)),
    measured("c10-ok, not by key, no insight", 3_000, "linearizable", right, () => bare(right)),
    measured("c10-bad, not by key, no insight", 3_000, "not", wrong, () => bare(wrong)),
    measured("50 clients on 10 keys", 300, "linearizable", many, () => byKey(many)),
    measured("50 clients on 10 keys, no puts", 300, "linearizable", noPuts, () => byKey(noPuts)),
    ...longFigures(),
  ];
}
