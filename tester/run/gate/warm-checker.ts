/**
 * Keeps the type checker's process alive between saves. It runs the same tool as a fresh check, so the results are the
 * same.
 */
import type { Duplex, Readable } from "node:stream";
import { kitRoot } from "../../base/kit-root";
import { readLines } from "../../base/lines";
import type { TypecheckReply, TypecheckRequest } from "../../submission/type-check/messages";
import { typecheckCommand } from "../sandbox/child-command";
import { launchOf } from "../sandbox/launch";
import { ProcessGroup } from "../sandbox/process-group";

/** After this timeout, the check falls back to a fresh process with the usual limits. */
const PATIENCE_MS = 30_000;
const ANSWER_MAX_BYTES = 4 * 1_048_576;

type CheckCallback = (checked: TypecheckReply | undefined) => void;

/** A checker process, and the callbacks of its unanswered requests, oldest first. */
interface CheckerSession {
  group: ProcessGroup;
  waiting: CheckCallback[];
}

/** Use this only for the user's own code, since the process isn't sandboxed. */
export class WarmChecker {
  private session: CheckerSession | undefined;

  /** Resolves to undefined if the process doesn't reply, which says nothing about the code. */
  check(request: TypecheckRequest): Promise<TypecheckReply | undefined> {
    const session = (this.session ??= this.start());
    const timer = setTimeout(() => this.end(session), PATIENCE_MS);
    if (session.group.isStarted) session.group.pipe<Duplex>(0).write(`${JSON.stringify(request)}\n`);
    return new Promise<TypecheckReply | undefined>((resolve) => session.waiting.push(resolve)).finally(() =>
      clearTimeout(timer),
    );
  }

  close(): void {
    if (this.session !== undefined) this.end(this.session);
  }

  private start(): CheckerSession {
    const launch = launchOf(typecheckCommand(kitRoot(), ["serve"], undefined), { kind: "none" });
    const session: CheckerSession = { group: new ProcessGroup(launch, ["pipe", "pipe", "ignore"]), waiting: [] };
    const { group, waiting } = session;
    const end = (): void => this.end(session);
    void group.ended.then(end);
    if (!group.isStarted) return session;
    group.pipe<Duplex>(0).on("error", end);
    readLines(
      group.pipe<Readable>(1),
      ANSWER_MAX_BYTES,
      (text) => waiting.shift()?.(JSON.parse(text) as TypecheckReply),
      end,
    );
    return session;
  }

  private end(session: CheckerSession): void {
    if (this.session !== session) return;
    this.session = undefined;
    session.group.kill();
    for (const answered of session.waiting.splice(0)) answered(undefined);
  }
}
