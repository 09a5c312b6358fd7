/**
 * Executes the playground's hand-driven runs, in which the user picks each move, such as a crash. It runs in the suite
 * worker, and caches the compiled program, so a move doesn't recompile.
 *
 * After each move, it repeats the whole run from the start. A simulator that kept running would need copies of every
 * server's sandbox to go back in time. The price is that moves get slower as the run grows, so its length is limited
 * (`BY_HAND_MAX_US`).
 */
import { allowedMoves, byHandName } from "../../course/hand-rules";
import { findByHandScenario, handRulesOf, handSetupOf } from "../../course/by-hand";
import { inheritedFields, labPart, protocolOfLab } from "../../course/registry";
import { OWN_FOLDER, OWN_PREFIX } from "../../course/own-scenario";
import { QuickJSProgram } from "../../engine/runtime/quickjs";
import { printEdits } from "../../engine/trace/edit";
import type { Inspected } from "../../engine/trace/inspected";
import { protocolOf } from "../../protocols/protocols";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { compile } from "../../run/gate/compile";
import { runOnce } from "../../run/run-once";
import { MemoryTree } from "../../submission/memory-tree";
import { formatProblem } from "../../submission/compiler/problem";
import type { Assets, DriveResult, DriveRequest } from "../messages";
import { excuseFullStack } from "../stack-limit";
import { generateTestFile } from "./test-file";
import { testNameFor } from "./test-name";

/** The latest submission, with its compiled program or its compile error. */
let latest: { key: string; loaded: QuickJSProgram | string } | undefined;

async function load({ files, lab }: DriveRequest, { kit, quickjs }: Assets): Promise<QuickJSProgram | string> {
  const compiled = await compile(new MemoryTree(files), labPart(lab).role, protocolOfLab(lab));
  if (compiled.ok) return QuickJSProgram.load(compiled.program, kit["/.raftlab/inside.js"], quickjs);
  const [first] = compiled.problems;
  return `Your code doesn't compile. ${formatProblem({ ...first, file: first.file && `${DEFAULT_IMPL}/${first.file}` })}`;
}

/**
 * Executes one run. Calls must not overlap. `onResult` is called before the sandboxes for the next run are prepared.
 */
export async function drive(
  request: DriveRequest,
  assets: Assets,
  onResult: (result: DriveResult) => void,
): Promise<void> {
  const key = JSON.stringify([request.lab, request.files]);
  if (latest?.key !== key) latest = { key, loaded: await load(request, assets) };
  const { loaded } = latest;
  if (typeof loaded === "string") return onResult({ problem: loaded });
  // An error may leave the engine unusable, so only a run that ends gives it back.
  latest = undefined;
  onResult(await run(loaded, request));
  if (loaded.isSpent) return;
  loaded.end();
  latest = { key, loaded };
}

/**
 * Runs the moves. With a `title`, runs them as the saved test, because the trace hash depends on the test's name and
 * edits.
 */
async function run(
  loaded: QuickJSProgram,
  { lab, servers, seed, moves: given, title }: DriveRequest,
): Promise<DriveResult> {
  const part = labPart(lab);
  const moves = allowedMoves(given, handRulesOf(part), servers);
  const definition = findByHandScenario(part, byHandName(servers), moves)!;
  const name = title === undefined ? byHandName(servers) : `${OWN_PREFIX}${testNameFor(title)}`;
  // An unsaved run carries its moves as edits, which are part of the token that replays it. A saved test makes the
  // moves in its code, so it has none.
  const edits = title === undefined && moves.length > 0 ? printEdits([{ kind: "moves", moves }]) : "";
  const states: Inspected[] = [];
  const played = await runOnce(loaded, { ...definition, ...inheritedFields(lab, name) }, seed, edits, {
    states,
  });
  const outcome = excuseFullStack(played.outcome, loaded);
  if (title === undefined) return { outcome, events: played.trace.events, states };
  // Whether this protocol's servers lose their state in a crash.
  const forgets = protocolOf(protocolOfLab(lab)).differences?.forgets !== undefined;
  const test = { lab, name: testNameFor(title), title, seed, setting: handSetupOf(part, servers), moves, forgets };
  return {
    outcome,
    events: [],
    states: [],
    file: { path: `${OWN_FOLDER}/${lab}/${test.name}.ts`, text: generateTestFile(test) },
  };
}
