/** Tests that each law of Labs 1 and 4 catches a mutant and explains what happened. */
import { findScenario, labPart, scenariosOf } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { explain } from "../../../tester/explain/explain";
import { renderFailure } from "../../../tester/report/failure";
import { createPaint } from "../../../tester/report/terminal/paint";
import { runOnce } from "../../../tester/run/run-once";
import { buildProgram } from "../build";
import type { Changed } from "../change";
import { versionedBank, versionedFakes } from "./bank";

test.each([
  ["no-refusal-is-a-doubt", "1a/lost-reply", /returned ErrVersion, but /],
  ["store-recognizes-retries", "1a/many-clerks", /S0 accepted a second put of "k" with version 0/],
  ["lock-without-an-owner", "1b/lost-request-of-acquire", /C0's acquire\("lock-1"\) returned while C1 held that lock/],
  ["owner-is-the-time", "1b/many-clients", /("\d{13}"), 0\) → OK[^]*\1, 0\) → ErrVersion/],
  [
    "lock-waits-for-itself",
    "1b/lost-reply-of-acquire",
    /in acquire: put\(.*\) → OK, reply (lost|held)\n.* → ErrVersion\n.*get\("lock-1"\) → .* \(\d+ times\)\n/,
  ],
  ["lock-with-its-own-handler", "1b/basic", /release\("lock-1"\) called a method other than get and put/],
  ["submit-trusts-its-index", "4a/replaced-entry", /submit of "add \d+" returned the result of "add [\d.]+"/],
  ["only-waiters-execute", "4a/basic", /awaitCount\(\d, 11\) didn't return/],
  ["layer-submits-again", "4a/unreliable", /executed "add [\d.]+" as request \d+, but /],
  [
    "submit-watches-only-its-index",
    "4a/leader-partition",
    /stopped being leader of term \d+ at .* is still waiting there/,
  ],
  ["submit-watches-only-the-term", "4a/followers-refuse", /as a non-leader at .* is still waiting there/],
  ["kill-forgets-the-submits", "4a/shutdown", /was killed at .* is still waiting there/],
  ["one-submit-at-a-time", "4a/concurrent", /returned ErrWrongLeader for .* but it still led term \d+/],
  ["clerk-floods-the-servers", "4b/no-leader", /A clerk sent too many requests while there was no leader/],
  ["snapshot-of-a-map", "4c/restart", /get\("\w+"\) returned ErrNoKey, but the key had reached version/],
  [
    "snapshot-without-versions",
    "4c/restart",
    /put\("filler", .* → OK\n.*S\d boots with the snapshot .*\n.*get\("filler"\)/,
  ],
  ["leaders-snapshot-is-ignored", "4c/snapshot-rpc", /S\d gets a snapshot up to index \d+: /],
  ["leader-reads-its-own-table", "4b/basic", /put\("k0", "v 11", 10\) at S\d → OK\n.*get\("k0"\) at S\d → "v 10"/],
  ["wrong-leader-is-a-result", "4b/basic", /returned ErrWrongLeader, but a clerk must not pass that error on/],
])("%s fails %s", async (name, test, words) => {
  const [lab, scenario] = test.split("/");
  const program = await buildProgram(
    versionedBank.mutants.find((each) => each.name === name)!,
    labPart(lab).role,
  );
  const { outcome, trace } = await runOnce(new LoadedProgram(program), findScenario(lab, scenario)!, 1, "");
  const account = explain({ shown: outcome, trace: trace.jsonl() });
  const text = renderFailure(account, { impl: "starter", paint: createPaint(false), width: Infinity });
  expect(text).toMatch(words);
  expect(text).not.toMatch(/Often:|\d s  (.*)\n.*\d s  \1\n/);
  // Lab 1 has no Raft to blame.
  expect(/Layer: (this law is about|the cause may be in) the service/.test(text)).toBe(
    labPart(lab).service!.interface.tellsLayers === true,
  );
});

test.each(versionedFakes.filter(({ labs }) => labs.includes("1b")))("$name passes no run of Lab 1B", async (fake) => {
  const program = new LoadedProgram(await buildProgram(fake, labPart("1b").role));
  const passed = [];
  for (const scenario of scenariosOf("1b"))
    for (let seed = 1; seed <= 10; seed++) {
      const { outcome } = await runOnce(program, scenario, seed, "");
      if (outcome.verdict === "pass") passed.push(outcome.token);
    }
  expect(passed).toEqual([]);
});

test("a layer may notice its election late", async () => {
  const poller = versionedBank.variants.find(({ name }) => name === "polls-slowly")!;
  // This one serves at once, so its first poll ends submits that are waiting.
  const changes = poller.changes
    .filter(({ replace }) => !replace.includes("!this.seen.isLeader"))
    .map((change) => ({ ...change, replace: change.replace.replace("850", "30") }));
  const refuser = versionedBank.mutants.find(({ name }) => name === "one-submit-at-a-time")!;
  const verdictsOf = async (source: Changed): Promise<string[]> => {
    const program = new LoadedProgram(await buildProgram(source, labPart("4a").role));
    const verdicts = new Set<string>();
    for (let seed = 1; seed <= 30; seed++)
      verdicts.add((await runOnce(program, findScenario("4a", "concurrent")!, seed, "")).outcome.verdict);
    return [...verdicts];
  };
  expect([await verdictsOf({ ...poller, changes }), await verdictsOf(refuser)]).toEqual([["pass"], ["fail"]]);
});
