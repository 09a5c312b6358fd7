import { join } from "node:path";
import { ChildRunner } from "./child-runner";
import { compile } from "../gate/compile";

test("the reply uses the program's protocol if it differs from the lab part's", async () => {
  const compiled = await compile(join(__dirname, "..", "alive"), "raft", "plain");
  if (!compiled.ok) throw new Error("it must compile");
  const runner = new ChildRunner(compiled.program, "plain");
  try {
    const ending = await runner.run({ lab: "2a", scenario: "lone-server", seed: 1, edits: "", trace: "never" });
    expect(ending).toMatchObject({ kind: "reply", reply: { outcome: { token: "plain:2a/lone-server/1" } } });
  } finally {
    runner.stop();
  }
});
