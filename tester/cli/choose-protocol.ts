/** Chooses the consensus protocol (Raft, one of its dialects, or another) under which a command tests a submission. */
import { existsSync, realpathSync } from "node:fs";
import { unique } from "../base/lists";
import { UsageError } from "../base/usage-error";
import { defaultProtocol, protocolOfLab, runsOnAnyReplica } from "../course/registry";
import { chooseForLabs } from "../grade/candidate/for-labs";
import { collectSubmission, type Submission } from "../grade/candidate/submission";
import { chooseProtocol } from "./choose";
import { starterFor } from "./submission";

interface ProtocolOptions {
  impl: string;
  protocol?: string | undefined;
}

function collectForProtocol(impl: string, protocol: string): Submission {
  const folder = starterFor(impl, protocol);
  return collectSubmission(existsSync(folder) ? realpathSync(folder) : folder, protocol);
}

/**
 * Returns the protocol that was asked for, or else the one that these lab parts name. If they all test services, the
 * submission decides.
 *
 * @throws UsageError
 */
export function resolveProtocol(labs: readonly string[], { impl, protocol }: ProtocolOptions): string {
  // A lab part that tests a service, such as key/value, can run on any protocol's replica, so it names no protocol.
  const protocolsOfLabs = unique(labs.filter((lab) => !runsOnAnyReplica(lab)).map(protocolOfLab));
  if (protocol === undefined && protocolsOfLabs.length > 1)
    throw new UsageError(
      `These lab parts use different protocols: ${protocolsOfLabs.join(", ")}. Run one protocol at a time.`,
    );
  if (protocol !== undefined || !labs.some(runsOnAnyReplica))
    return chooseProtocol(protocol) ?? protocolsOfLabs.at(0) ?? defaultProtocol();
  const submission = chooseForLabs(labs, (each) => collectForProtocol(impl, each));
  // The code for these lab parts is spread over several folders. `fault` is the message that says so.
  if (submission.isSplit) throw new UsageError(submission.fault!);
  return protocolsOfLabs.at(0) ?? submission.protocol ?? defaultProtocol();
}
