/** Replays the failures shown in docs/students/reading-a-failure.md. */
import { buildCodeContext } from "../../../tester/report/code-context";
import { renderFailure } from "../../../tester/report/failure";
import { createPaint } from "../../../tester/report/terminal/paint";
import type { RunReply } from "../../../tester/run/child/child-messages";
import { labPart } from "../../../tester/course/registry";
import { ChildRunner } from "../../../tester/run/child/child-runner";
import { parseToken } from "../../../tester/course/token";
import { allMutants } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import { traceOf } from "../../../tester/explain/parsed-trace";
import { renderRunSvg } from "../../../tester/report/timeline/run-svg";
import type { Failure } from "./failures";
import { explain, withRunReport } from "../../../tester/explain/explain";

export const IMPL = "starter";

/** Replays a failure's run. @throws Error if the program isn't in the bank or the run doesn't fail */
export async function play({ mutant: name, token }: Failure): Promise<RunReply> {
  const mutant = allMutants.find((each) => each.name === name);
  const run = parseToken(token);
  if (mutant === undefined || run === undefined) throw new Error(`There is no ${name}, or no run ${token}.`);
  const program = await buildProgram(mutant, labPart(run.lab).role);
  const runner = new ChildRunner(program, "plain");
  const ending = await runner.run({ ...run, trace: "always", inspects: true }).finally(() => runner.stop());
  if (ending.kind === "reply" && ending.reply.outcome.verdict === "fail") return ending.reply;
  throw new Error(`${name} no longer fails ${token}. Choose another run in failures.ts.`);
}

/** Returns the failure message as the student's terminal would show it, up to the command that replays it. */
export function messageOf({ outcome, trace }: RunReply): string {
  const result = withRunReport({ shown: outcome, trace });
  const text = renderFailure(result.runReport!, {
    impl: IMPL,
    paint: createPaint(false),
    codeContext: buildCodeContext(result),
  });
  return text.slice(1).replace(/\n\n +Replay:.*/, "");
}

/** Returns the output of `raftlab export --to svg`. */
export function animationOf({ outcome, trace, states }: RunReply): string {
  const { events } = traceOf(outcome, trace!);
  return renderRunSvg({ runReport: explain({ shown: outcome, trace }), events, states, impl: IMPL }).svg;
}
