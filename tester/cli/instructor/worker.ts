import { graderKit, findInstalled } from "../../grade/execute/grader-kit";
import { LocalExecutor } from "../../grade/execute/local";
import { parseQueueAddress } from "../../grade/execute/queue/redis";
import { work } from "../../grade/execute/queue/worker";
import { EXIT } from "../../run/outcome";
import { shown, shownLine } from "../../base/text/shown";
import { loadLanguages } from "../../submission/languages";
import { parseResources, type ResourceOptions } from "./grade/options";
import { interruptSignal } from "../interrupt";
import { say } from "../say";

/** Runs `raftlab worker --queue redis://…`, which grades queued jobs until Ctrl-C. Returns the exit code. */
export async function worker({ queue, ...resourceOptions }: ResourceOptions & { queue: string }): Promise<number> {
  const { jobs: atOnce, timeoutMs, confined } = parseResources(resourceOptions);
  const { confinement, notice } = confined;
  if (notice !== undefined) say(shown(notice));
  await work(parseQueueAddress(queue, process.env.RAFTLAB_QUEUE_PASSWORD), {
    kit: graderKit(await Promise.all(loadLanguages().map(findInstalled))),
    atOnce,
    executorFor: (signal) => new LocalExecutor({ jobs: 1, timeoutMs, confinement, signal }),
    signal: interruptSignal(),
    report: (sentence) => say(shownLine(sentence)),
  });
  return EXIT.pass;
}
