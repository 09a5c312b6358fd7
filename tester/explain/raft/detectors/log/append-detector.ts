/** The base class of the detectors that compare AppendEntries with the follower's log. */
import type { EventOf } from "../../../../engine/trace/event";
import type { AppendRequest } from "../../message";
import type { RuleName } from "../../rule";
import type { SeenCall } from "../../seen";
import { Detector } from "../detector";

export interface AnsweredAppend {
  call: SeenCall;
  request: AppendRequest;
  answer: EventOf<"answer">;
}

export abstract class AppendDetector extends Detector {
  /** Reports a rule that the follower broke. `did` is the finding's sentence without its subject. */
  protected blame(rule: RuleName, { call, request, answer }: AnsweredAppend, did: string, index: number): void {
    const what = `${this.name(answer.server)} ${did}`;
    this.report(rule, answer, [answer.server, call.send.server], what, { term: request.term, index });
  }
}
