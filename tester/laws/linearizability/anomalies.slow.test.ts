import { anomalyOf } from "./anomalies";
import { check } from "./check";
import { keyValue, keyValueHints } from "./key-value";
import { keyValueWorkload, simulate } from "./simulated.fixture";

const at = (event: number): string => `${event}.000 s`;

test("finds no anomaly in linearizable histories, and finds one in most others", () => {
  const kinds: { [kind: string]: number } = {};
  let wrong = 0;
  let seen = 0;
  for (let seed = 1; seed <= 1_000; seed++) {
    const shape = { clients: 2 + (seed % 4), operations: 5 + (seed % 20), openPpm: (seed % 2) * 40_000 };
    const workload = keyValueWorkload(1, seed % 3 === 0 ? { puts: true } : {});
    const history = simulate(workload, { seed, ...shape, flawPpm: (seed % 5) * 40_000 });
    const anomaly = anomalyOf(history, at);
    const { kind } = check(keyValue, history, undefined, keyValueHints);
    if (anomaly !== undefined) expect([seed, anomaly.what, kind]).toEqual([seed, anomaly.what, "not"]);
    if (kind === "not") wrong++;
    if (anomaly !== undefined) seen++;
    if (anomaly !== undefined) kinds[anomaly.kind] = (kinds[anomaly.kind] ?? 0) + 1;
  }
  expect(seen / wrong).toBeGreaterThan(0.8);
  for (const kind of ["lost write", "stale read", "duplicated write"]) expect(kinds[kind]).toBeGreaterThan(25);
});
