/** Checks the screen and the story of a service's failure, for mistakes made in the references. */
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import type { Inspected } from "../../../tester/engine/trace/inspected";
import { withRunReport } from "../../../tester/explain/explain";
import type { InspectedResult } from "../../../tester/explain/locate/find-code";
import { renderBriefFailure } from "../../../tester/report/brief-failure";
import { buildCodeContext } from "../../../tester/report/code-context";
import { createPaint } from "../../../tester/report/terminal/paint";
import { runOnce } from "../../../tester/run/run-once";
import { runSuite } from "../../../tester/run/suite-in-children";
import { HAS_GO, writeForm } from "../../go/forms.fixture";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { versionedBank } from "../../programs/versioned/bank";
import { describeIf } from "../../../tester/dev/skip.fixture";

function viewOf(result: InspectedResult) {
  const { site, observed, stuck, tell } = buildCodeContext(result);
  const lines = (site?.listing ?? []).map(({ text, outcome, values }) =>
    [text.trim(), outcome ?? [], values.map((each) => `${each.text} = ${each.value}`)].flat().join(" | "),
  );
  const steps = tell!().steps.map(({ text }) => text);
  const marks = tell!().steps.flatMap(({ kind }) => (kind === "event" ? [] : kind));
  return { site, marks, says: [observed ?? [], stuck ?? []].flat().join(" "), lines: lines.join("\n"), steps };
}

async function failureOf(changed: Changed, test: string, role = "kv") {
  const [lab, name] = test.split("/");
  const code = await buildProgram(changed, role);
  const states: Inspected[] = [];
  const { outcome, trace } = await runOnce(new LoadedProgram(code), findScenario(lab, name)!, 1, "", { states });
  return withRunReport({ shown: outcome, trace: trace.jsonlWithin(Infinity), states, code });
}

async function store(test: string, ...edits: [find: string, replace: string][]) {
  const changes = edits.map(([find, replace]) => ({ file: "server.ts" as const, find, replace }));
  return viewOf(await failureOf({ name: "store", changes }, test));
}

async function mutant(name: string, test: string) {
  const [lab, scenario] = test.split("/");
  const changed = versionedBank.mutants.find((each) => each.name === name)!;
  return viewOf(await failureOf(changed, test, findScenario(lab, scenario)!.role));
}

const GET = 'if (op === "get") return before;';
const RECORD = "this.lastRequest.set(clerk, request);";

test("a get that is taken for a duplicate shows its own pass, and the story follows its tries", async () => {
  const skip = `if (request <= (this.lastRequest.get(clerk) ?? 0)) return "";\n${RECORD}\n${GET}`;
  const { site, says, lines, steps } = await store("3a/unreliable", [GET, skip], ["request > (", "request >= ("]);
  expect(site).toMatchObject({ isUnmarked: true, when: expect.stringMatching(/what ran for C\d's get$/) });
  expect(says).toMatch(/replied to C\d's get\(.*It had already applied the same request at ind/);
  expect(lines).toContain('return ""; | true');
  expect(lines).not.toContain(`= "append"`);
  expect(steps.join("\n")).toMatch(/get\("key-\d"\) and logs it\.[^]*The reply is lost\.[^]*\(try \d\) and logs it\./);
  expect(steps.filter((text) => text.includes("not leader"))).toEqual([]);
});

test("a reply that another request's entry caused says so, without that request's values", async () => {
  const { says, lines } = await store(
    "3a/concurrent",
    ['this.waiters.get(index)?.answer({ status: "not leader" });', ""],
    ["this.waiters.set(index,", "this.waiters.set(request,"],
    ["this.answer(msg.index, operation", "this.answer(operation.request, operation"],
    ["waiter.clerk === clerk && waiter.request === request", "waiter.request === request"],
  );
  const [, own, other] =
    /replied to (C\d)'s .* when it applied index \d+, which holds (C\d)'s .*same request, \d+\./.exec(says)!;
  expect(other).not.toBe(own);
  expect(lines).toMatch(/this\.waiters\.set\(request,.* \| .*request = \d/);
  expect(lines).toMatch(/^const before = [^|]*$/m);
});

test("a write that takes effect twice shows its last entry, and a replica that skipped it", async () => {
  const onLeader = `if (this.raft.getState().isLeader) ${RECORD}`;
  const { site, says, lines, marks } = await store("3a/unreliable", [RECORD, onLeader]);
  expect(marks).toEqual(["violation"]);
  expect(site!.line).toBe(site!.listing![0].line);
  expect(site!.when).toMatch(/what ran for C\d's append at index \d+$/);
  expect(says).toMatch(/^S\d executed index \d+, but S\d didn't: this\.lastRequest\.get\(clerk\) was /);
  expect(lines).toContain(`${onLeader} | false`);
});

test("a retry that is answered from memory shows only its handler", async () => {
  const start = "const { index, term, isLeader }";
  const seen = 'if (this.store.get(operation.clerk) === `${operation.request}`) return { status: "ok", value: "" };';
  const note = "this.store.set(clerk, `${request}`);\nreturn new Promise(";
  const { says, lines, steps } = await store(
    "3a/unreliable",
    [start, `${seen}\n${start}`],
    ["return new Promise(", note],
  );
  expect(says).toMatch(/It replied to the retry at once, without a new entry\.$/);
  expect(lines.split("\n")).toEqual([expect.stringMatching(/^operate/), expect.stringContaining("}; | true")]);
  expect(steps).toContainEqual(expect.stringMatching(/\(try \d+\) and replies .* at once, without a new entry\./));
});

test("a get that returns nothing shows the code that replied to it", async () => {
  const { site, lines } = await store("3a/any-key-and-value", ['this.store.get(key) ?? ""', "this.store.get(key)!"]);
  expect(site!.when).toMatch(/what ran for C\d's get$/);
  expect(lines).toContain("this.execute(operation) = undefined");
});

test("a server that takes no snapshot shows where its last pass ended", async () => {
  const answer = "this.answer(msg.index, operation, value);";
  const { lines } = await store("3b/snapshot-size", [answer, `if (!this.waiters.has(msg.index)) return;\n${answer}`]);
  expect(lines).toContain("if (!this.waiters.has(msg.index)) return; | true");
});

test.each([
  ["this.apply(msg);", "this.apply(msg);\nawait new Promise(() => {});", /after index 1\. Since .* waited at server/],
  ["this.apply(msg);", "return this.apply(msg);", /stopped reading applyCh after index 1\.$/],
  ["void this.applyAll();", "", /never executed (it|them)\.$/],
])("a service whose reader stops is named: %s becomes %j", async (find, replace, sentence) => {
  const { says } = await store("3a/basic", [find, replace]);
  expect(says).toMatch(/^Raft delivered ind.* on S\d, but the service never executed /);
  expect(says).toMatch(sentence);
});

test("a screen fits the listing into its rows, and marks no line", async () => {
  const changes = [{ file: "server.ts" as const, find: RECORD, replace: "" }];
  const failure = await failureOf({ name: "store", changes }, "3a/unreliable");
  const options = { impl: "starter", paint: createPaint(false), codeContext: buildCodeContext(failure) };
  const rows = renderBriefFailure(failure.runReport!, options, 18).join("\n").split("\n");
  expect(rows.length).toBeLessThanOrEqual(18);
  expect(rows.filter((row) => row.length > 80)).toEqual([]);
  expect(rows.join("\n")).toMatch(/ \| +if \(request > .*\n +\| +\/\/ true, .*\(clerk\) = undefined/);
  expect(rows.join("\n")).not.toMatch(/^ {2}> |\^\^/m);
});

test.each([
  ["ids-from-a-counter", "4a/followers-refuse", /from before S\d restarted at .* the same id, /, /waiter\.id === id/],
  ["kill-forgets-the-submits", "4a/shutdown", /^$/, /this\.waiters\.set\(/],
  ["any-version-creates", "1a/one-clerk", /^$/, /this\.byKey\.set\(/],
  ["no-refusal-is-a-doubt", "1a/lost-reply", /^$/, /return reply\.status; \| true/],
  ["frozen-shard-is-read", "5a/frozen-shard", /^$/, /=== "frozen"\).* \| true/],
  ["leaders-snapshot-is-ignored", "4c/snapshot-rpc", /^$/, /continue; \| true/],
])("%s in %s shows the code of its request", async (name, test, sentence, code) => {
  const { says, lines } = await mutant(name, test);
  expect([says, lines]).toEqual([expect.stringMatching(sentence), expect.stringMatching(code)]);
});

async function goStore(name: string, ...edits: [find: string, replace: string][]) {
  return inScratchFolder(async (impl) => {
    writeForm(
      edits.map(([find, replace]) => ["kvraft/server.go", find, replace]),
      impl,
    );
    const seeds = { kind: "range", first: 1, last: 1 } as const;
    const options = { impl, scenarios: [findScenario("3a", name)!], seeds, base: 1, jobs: 1, keepGoing: false };
    return viewOf(withRunReport((await runSuite({ ...options, inspects: "failed", traceMax: Infinity })).scenarios[0]));
  });
}

describeIf(HAS_GO, "no Go")("in Go", () => {
  test("a write that takes effect twice shows its check, and no locks", async () => {
    const { lines } = await goStore("unreliable", ["op.Sequence <= kv", "op.Sequence < kv"]);
    expect(lines).toMatch(/if op\.Sequence < kv.* \| false \| kv\.sequences/);
    expect(lines).not.toContain("ock()");
  });

  test("a reader that blocks is marked where it waits", async () => {
    const { says, site } = await goStore("basic", ["kv.receive(message)", "kv.receive(message)\n<-make(chan bool)"]);
    expect(says).toMatch(/never executed .* after index 1\. Since .*, its reader has waited at server/);
    expect(site!.source[site!.line - 1]).toBe("<-make(chan bool)");
  });

  test("a reader that takes several entries at once isn't said to have stopped", async () => {
    const batching = `batch := []raft.ApplyMsg{message}
      for more := true; more; {
        select { case next := <-applyCh: batch = append(batch, next)
        case <-time.After(5 * time.Millisecond): more = false }
      }
      for _, each := range batch { kv.receive(each) }`;
    const silent = "if message.CommandIndex < 9 { each.reply <- Reply{each.op == op, value} }";
    const { says } = await goStore(
      "concurrent",
      ["kv.receive(message)", batching],
      ["each.reply <- Reply{each.op == op, value}", silent],
    );
    expect(says).toMatch(/^C\d waits for its/);
  });

  test("a service that polls for its entries isn't said to have stopped", async () => {
    const polling = `for { time.Sleep(20 * time.Millisecond)
      select { case message := <-applyCh: kv.receive(message)
      default: } }`;
    const loop = "for message := range applyCh {\n\t\t\tkv.receive(message)\n\t\t}";
    const { says } = await goStore(
      "basic",
      [loop, polling],
      ["each.reply <- Reply{each.op == op, value}", "_, _ = each, value"],
    );
    expect(says).toMatch(/^C0 waits for its append/);
  });
});
