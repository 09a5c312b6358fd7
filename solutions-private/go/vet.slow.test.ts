/** Tests the warnings about code that `go test` refuses to run. */
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { raftlab } from "../../tester/cli/command.fixture";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { HAS_GO, writeForm } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");

const HELPERS = `package logs
import "log"
func Debugf(format string, values ...any) { log.Printf(format, values...) }
func Unchecked() { log.Printf("%d") }`;

/** Returns a file of package raft with these statements, from line 4 on, and a package that it imports. */
function withStatements(...statements: string[]): GoChange[] {
  const text = `package raft\nimport "6.5840/logs"\nfunc (rf *Raft) show(text string) {\n${statements.join("\n")}\n}`;
  return [
    ["logs/logs.go", "", HELPERS],
    ["raft/show.go", "", text],
  ];
}

const WRONG_VERB = 'logs.Debugf("term %s", rf.currentTerm)';
const NO_CONSTANT = "logs.Debugf(text)";

async function lintOf(changes: GoChange[]): Promise<string[]> {
  const compiled = await inScratchFolder((folder) => compileIn({ kind: "none" }, writeForm(changes, folder), "raft"));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  expect(compiled.program.warnings).toEqual([]);
  return compiled.lint!.map(({ file, line, text }) => `${file}:${line} ${text}`);
}

withGo("only the checks of go test count, in the packages that it tests", async () => {
  expect(await lintOf(withStatements(NO_CONSTANT, "copied := rf.mu", "copied.Lock()", "text = text"))).toEqual([]);
});

withGo("a check that depends on Go's version follows go.mod", async () => {
  const newer: GoChange = ["go.mod", "go 1.21", "go 1.24"];
  expect(await lintOf([...withStatements(NO_CONSTANT), newer])).toEqual([
    expect.stringMatching(/^raft\/show\.go:4 warning: go vet: non-constant format string in call to logs\.Debugf\./),
  ]);
});

withGo("the first findings are shown and cost nothing, also when the module comes from the cache", () =>
  inScratchFolder(async (folder) => {
    const impl = writeForm(withStatements(WRONG_VERB, "text = string(rf.me)", WRONG_VERB), folder);
    for (let i = 0; i < 2; i++) {
      const { stdout, code } = await raftlab(["test", "2a/initial-election", "--seed", "1", "--impl", impl]);
      const text = stdout.replace(/\s+/g, " ");
      expect(text).toMatch(/show\.go:4:\d+ - warning: go vet: logs\.Debugf format %s has arg rf\.currentTerm of wrong/);
      expect(text).toContain("This costs no points here, but go test won't run until you fix it. go vet finds 1 more.");
      expect(code).toBe(0);
    }
  }),
);
