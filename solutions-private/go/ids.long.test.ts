/** Global state gives unique ids, as in the course's single process, but carries nothing from one node to another. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { findScenario, labPart } from "../../tester/course/registry";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { runOnce } from "../../tester/run/run-once";
import { loadProgram } from "../../tester/submission/load";
import { HAS_GO, writeEdition } from "./forms.fixture";
import { printsOf } from "./laptop.fixture";
import { importing, lock, rsm } from "./versioned/form-files";
import { writeRepository } from "./versioned/forms.fixture";
import { outcomeOf } from "./versioned/runs.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const IDS: GoChange = ["ids/ids.go", "", readFileSync(join(__dirname, "ids", "ids.go"), "utf8")];

/** Returns Go code that numbers a clerk, and makes a call in the background. */
function greeting(call: string): string {
  return `clerks = clerks + 1; go func(id int64) { time.Sleep(time.Millisecond); ${call}; println("greeted", id) }(clerks)`;
}

/** Expects a test to pass, no source to print the same id twice, and no copy of a clerk to greet a server. */
function expectUniqueIds(write: (folder: string) => string, lab: string, name: string): Promise<void> {
  return inScratchFolder(async (folder) => {
    const compiled = await compileIn({ kind: "none" }, write(folder), labPart(lab).role);
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
    const { outcome, trace } = await runOnce(loadProgram(compiled.program), findScenario(lab, name)!, 1, "");
    expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
    const greetings = printsOf(trace).filter((line) => line.startsWith("greeted"));
    expect(greetings.length).toBeGreaterThan(1);
    expect(greetings).toEqual([...new Set(greetings)]);
    for (const kind of ["numbers", "exotic"]) {
      const lines = printsOf(trace).filter((line) => line.startsWith(kind));
      const ids = lines.flatMap((line) =>
        line
          .split(" ")
          .map((id, source) => `source ${source}: ${id}`)
          .slice(1),
      );
      expect(lines.length).toBeGreaterThan(2);
      expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
    }
  });
}

withGo("clerks, their requests and restarted servers get unique ids", () => {
  const changes: GoChange[] = [
    IDS,
    ["kvraft/client.go", '"math/rand"', '"6.5840/ids"'],
    ["kvraft/client.go", "\tleader   int\n}", "leader int\nexotic string\n}\nvar clerks int64"],
    [
      "kvraft/client.go",
      "return &Clerk{",
      `${greeting('servers[0].Call("KVServer.Do", &Op{Kind: "Get"}, &Reply{})')}\nreturn &Clerk{`,
    ],
    ["kvraft/client.go", "rand.Int63()", "clerks, exotic: ids.Exotic()"],
    ["kvraft/client.go", "ck.sequence++", 'ck.sequence++; ids.PrintNumbers(); print(ck.exotic); ck.exotic = ""'],
    ["kvraft/server.go", "import (", 'import (\n"6.5840/ids"'],
    ["kvraft/server.go", ") *KVServer {", ") *KVServer { ids.PrintNumbers()"],
  ];
  return expectUniqueIds((folder) => writeEdition(2020, folder, changes), "3a", "persist-many-clients");
});

withGo("each lock of each client gets unique ids, although MakeLock writes to the store", () => {
  const changes: GoChange[] = [
    IDS,
    ["kvsrv1/clerks.go", "", "package kvsrv\nvar clerks int64"],
    [
      "kvsrv1/client.go",
      "return &Clerk{",
      `${greeting('clnt.Call(server, "KVServer.Get", &rpc.GetArgs{}, &rpc.GetReply{})')}\nreturn &Clerk{`,
    ],
    importing(lock, "6.5840/ids"),
    lock("\tid   string\n", "id string\nisShown bool\n"),
    lock("return &Lock{", "ck.Put(name, free, 0)\nreturn &Lock{"),
    lock("kvtest.RandValue(16)", "ids.Exotic()"),
    lock("Acquire() {", "Acquire() { ids.PrintNumbers(); if !lk.isShown { print(lk.id) }; lk.isShown = true"),
  ];
  return expectUniqueIds((folder) => writeRepository(2026, folder, changes), "1b", "nested");
});

withGo("a server's counter survives a restart only in the editions that have one process", async () => {
  const changes: GoChange[] = [
    ["kvraft1/rsm/ids.go", "", "package rsm\nvar last int64\nfunc next() int64 { last++; return last }"],
    rsm('"math/rand"', ""),
    rsm("rand.Int63()", "next()"),
  ];
  expect((await outcomeOf(2025, "4a/restart-replay/1", changes)).verdict).toBe("pass");
  expect((await outcomeOf(2026, "4a/restart-replay/1", changes)).verdict).toBe("fail");
});

withGo(
  "a ticket lock in global counters keeps nobody out, and the failure names a global that has no ranges",
  async () => {
    const changes = [
      lock("// MakeLock", "var drawn, served int; var calls [1]int\n\n// MakeLock"),
      lock(
        "Acquire() {",
        "Acquire() { calls[0]++; ticket := drawn; drawn++; for served != ticket { time.Sleep(lookPause) }; return",
      ),
      lock("Release() {", "Release() { served++; return"),
    ];
    const { verdict, violation } = await outcomeOf(2025, "1b/basic/1", changes);
    expect(verdict).toBe("fail");
    expect(violation!.what.match(/own copy of the global \w+/g)).toEqual(["own copy of the global calls"]);
    expect(violation!.isInDoubt).toBe(true);
  },
);

withGo("a panic with the words of that warning raises no doubt", async () => {
  const changes = [lock("Acquire() {", 'Acquire() { if lk != nil { panic("I need my own copy of the global log") };')];
  const { violation } = await outcomeOf(2025, "1b/basic/1", changes);
  expect(violation!.what).toContain("own copy of the global log");
  expect(violation!.isInDoubt).toBeUndefined();
});

/** The clerk's constructor runs this code only in a copy, which it recognizes by its stack. */
function inCopies(code: string): GoChange[] {
  const helpers = `package kvsrv
    import ("os"; "runtime/debug"; "strings")
    var clerks int
    func exit() { os.Exit(1) }
    func isCopy() bool { clerks++; return strings.Contains(string(debug.Stack()), "runCopies") }`;
  return [
    ["kvsrv1/clerks.go", "", helpers],
    ["kvsrv1/client.go", "return &Clerk{", `if isCopy() { ${code} }\nreturn &Clerk{`],
  ];
}

withGo.each(['panic("again")', "select {}"])("a client goes on if a repeated constructor runs %s", async (code) => {
  expect((await outcomeOf(2025, "1a/race/1", inCopies(code))).verdict).toBe("pass");
});

withGo("a repeated constructor that exits puts the failure in doubt", async () => {
  const { violation } = await outcomeOf(2025, "1a/race/1", inCopies("exit()"));
  expect(violation).toMatchObject({ isInDoubt: true, what: expect.stringContaining("such a copy didn't finish") });
});
