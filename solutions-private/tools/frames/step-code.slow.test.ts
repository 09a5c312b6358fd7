/** Tests the code that a page shows for a service's steps, on the reference solution. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findScenario } from "../../../tester/course/registry";
import { programOf } from "../../../tester/engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import type { TraceEvent } from "../../../tester/engine/trace/event";
import type { Inspected } from "../../../tester/engine/trace/inspected";
import { recordingOf } from "../../../tester/explain/replay/recording";
import { collectStepCode } from "../../../tester/report/timeline/step-code";
import { runOnce } from "../../../tester/run/run-once";
import { listFolder } from "../../../tester/base/disk";

const REFERENCE = join(__dirname, "..", "..", "reference");

test("a step about one entry has the service's lines, and no values of the turn's other entries", async () => {
  const names = listFolder(REFERENCE).filter((name) => /(?<!\.test)\.ts$/.test(name));
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(REFERENCE, name), "utf8")]));
  const code = await programOf(files, "kv");
  const states: Inspected[] = [];
  const { trace } = await runOnce(new LoadedProgram(code), findScenario("3a", "concurrent")!, 1, "", { states });
  const run = recordingOf(trace.events, states, code);
  const keysIn = (text: string): string[] => [...new Set(text.match(/key-\d/g))];
  const appliesBeside = ({ n }: TraceEvent) => run.lines.turnAt(n)!.effects.filter((each) => each.kind === "apply");
  const first = trace.events.find((event) => {
    return event.kind === "apply" && new Set(appliesBeside(event).flatMap(({ command }) => keysIn(command))).size > 1;
  })!;
  for (const { n, atUs, command } of appliesBeside(first)) {
    const step = { n, atUs, kind: "event" as const, text: "", nodes: [], arrows: [], signs: [] };
    const sections = collectStepCode(run, [step], undefined)[0].flatMap((end) => end.sections);
    expect(sections.filter(({ place }) => place.startsWith("raft.ts"))).toEqual([]);
    expect(keysIn(JSON.stringify(sections))).toEqual(keysIn(command));
  }
});
