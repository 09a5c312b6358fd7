/** The runner worker, the browser's counterpart of child.ts. Each server runs in its own QuickJS instance. */
import { QuickJSProgram } from "../engine/realm/quickjs";
import { perform } from "../run/perform";
import type { RunRequest } from "../run/child/child-messages";
import type { FromRunner, ToRunner } from "./messages";

let program: Promise<QuickJSProgram> | undefined;

async function answerTo(request: RunRequest): Promise<FromRunner> {
  let loaded: QuickJSProgram | undefined;
  try {
    loaded = await program!;
    return { kind: "reply", reply: await perform(loaded, request), residentMb: 0 };
  } catch (error) {
    return { kind: "fault", text: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  } finally {
    loaded?.end();
  }
}

export function hear(message: ToRunner): void {
  if (message.kind === "run") void answerTo(message.request).then((answer) => postMessage(answer));
  else program = QuickJSProgram.load(message.program, message.inside, message.quickjs);
}
