/**
 * The law of ErrMaybe, which says that a retry was rejected. It relies on results, and only on those replies that it
 * can parse, so it also holds for a clerk with its own message formats.
 */
import type { LawFinding } from "raftlab/kit";
import { fieldsOf, lawOnHistory, showResult, type Call, type History, type Operation } from "./history";
import { STORE } from "./store";

/** The READMEs require a clerk to accept an OK that arrives within this time. */
const PROMPT_US = 20_000;

const statusOf = ({ answers }: Call): unknown => answers[0]?.reply.status;

/** Returns the version that a key had during a get, or just before a successful put. */
function versionFoundBy({ op, args, result }: Operation): unknown {
  if (op === "put") return result === "OK" ? args[2] : undefined;
  const { status, version } = fieldsOf(result);
  return status === "ErrNoKey" ? 0 : version;
}

/** Finds a put that returned ErrMaybe although its version was right the whole time. No server can have rejected it. */
class Doubts {
  /** The highest version that each key is known to have reached. */
  private readonly versions = new Map<unknown, number>();
  /** The puts that began when their key had reached their version. */
  private readonly timely = new Set<Operation>();
  private readonly doubted: Operation[] = [];

  constructor(private readonly history: History) {}

  begin(operation: Operation): undefined {
    const [key, , version] = operation.args;
    if (operation.op === "put" && version === (this.versions.get(key) ?? 0)) this.timely.add(operation);
  }

  end(operation: Operation): LawFinding | undefined {
    const { history } = this;
    const [key] = operation.args;
    if (this.timely.delete(operation) && operation.result === "ErrMaybe") this.doubted.push(operation);
    const version = versionFoundBy(operation);
    if (typeof version !== "number") return undefined;
    this.versions.set(key, Math.max(this.versions.get(key) ?? 0, version + Number(operation.op === "put")));
    const put = this.doubted.find(
      ({ args, ended }) => args[0] === key && args[2] === version && ended!.n < operation.began.n,
    );
    if (put === undefined) return undefined;
    const state = version === 0 ? "missing" : `at version ${version}`;
    return {
      what: `${history.tell(put)} returned ErrMaybe, but the key was still ${state} afterward. So no server had rejected the put.`,
      servers: [put.client],
      expected: "more retries, until a server gives a result",
      ...history.evidence(history.linesOfCalls(put.calls), [history.lineOf(put), history.lineOf(operation)]),
    };
  }
}

/** Whether a clerk has ignored a prompt OK, although none of its messages was lost. */
function ignoresSuccess({ result }: Operation, attempts: readonly Call[]): boolean {
  const isPromptOk = (call: Call): boolean =>
    statusOf(call) === "OK" && (call.returnedUs ?? Infinity) - call.sent.atUs <= PROMPT_US;
  const isUnharmed = ({ answers, replyFate }: Call): boolean => answers.length > 0 && replyFate === undefined;
  return result === "ErrMaybe" && attempts.some(isPromptOk) && attempts.every(isUnharmed);
}

/** Whether a clerk claims success, although it has heard only rejections. It may have read the key. */
function hidesDoubt({ result, calls }: Operation, attempts: readonly Call[]): boolean {
  const returnedCalls = attempts.filter(({ isReturned }) => isReturned);
  const isKnown = (call: Call): boolean => attempts.includes(call) || call.method.endsWith(".get");
  const isRejected = returnedCalls.length > 0 && returnedCalls.every((call) => statusOf(call) === "ErrVersion");
  return result === "OK" && isRejected && calls.every(isKnown);
}

/** A replicated store with its own message formats may find out what became of a put, and return OK. */
export function maybeMeansRejectedRetry(server: string): ReturnType<typeof lawOnHistory> {
  return lawOnHistory(
    "A clerk follows the rules for ErrMaybe",
    (history) => {
      const doubts = new Doubts(history);
      let hasFaults = false;
      const noteFault = (): undefined => void (hasFaults = true);
      const contradictionTo = (put: Operation): LawFinding | undefined => {
        const attempts = put.calls.filter(({ method }) => method === `${server}.put`);
        const findingOf = (reason: string, expected: string): LawFinding => ({
          what: `${history.tell(put)} returned ${showResult(put.result)}, but ${reason}`,
          expected,
          ...history.evidence(history.linesOfCalls(attempts), [history.lineOf(put)]),
        });
        if (!hasFaults && ignoresSuccess(put, attempts))
          return findingOf(
            `one of its attempts received OK within ${PROMPT_US / 1_000} ms, and no message was lost.`,
            "OK",
          );
        if (server !== STORE.className || !hidesDoubt(put, attempts)) return undefined;
        return findingOf("the store's only reply was ErrVersion.", "ErrMaybe after a retry, and otherwise ErrVersion");
      };
      return {
        fault: noteFault,
        crash: noteFault,
        pause: noteFault,
        began: (operation) => doubts.begin(operation),
        ended(operation) {
          if (operation.op === "put") return contradictionTo(operation) ?? doubts.end(operation);
          return operation.op === "get" ? doubts.end(operation) : undefined;
        },
      };
    },
    { id: "err-maybe-means-a-rejected-retry", isSafety: false, kind: "wrong result" },
  );
}
