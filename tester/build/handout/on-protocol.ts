/** Adapts the pages that are written for Raft to a handout whose students build another protocol. */
import { labPart, labsAbout } from "../../course/registry";
import { RAFT_NUMBERS, useProtocolWords } from "../../engine/trace/numbers";
import { protocolOf } from "../../protocols/protocols";

/** Matches what isn't prose: code, and the target of a link. */
const NOT_PROSE = /(```[^]*?```|`[^`]*`|\]\([^)]*\))/;

/** Matches a link to a part of Lab 2, with its anchor. */
const RAFT_PART = /Lab 2[A-D]\]\(\.\.\/2[a-d]\/README\.md/g;

/** Puts the protocol's folder, file, class and field in place of Raft's. */
export function adaptCodeToProtocol(protocol: string, code: string): string {
  const { file, className, field } = protocolOf(protocol).replica;
  return code
    .replace(/\bstarter\/(?=\w+\.ts|`)/g, `starter/${protocol}/`)
    .replace(/\braft\.ts\b/g, file)
    .replace(/\bRaft(?=[.`])/g, className)
    .replace(/\braft(?=[.`])/g, field);
}

/** Puts the protocol's name in place of Raft's, except in the titles of the Raft paper and of the manual's page. */
function adaptProseToProtocol(protocol: string, prose: string): string {
  const { title = protocol, numbers } = protocolOf(protocol);
  return useProtocolWords(prose, numbers ?? RAFT_NUMBERS)
    .replace(/\bRaft\b(?!\s+(paper|in TypeScript))/g, title)
    .replace(/\bLab 2\b/g, `Lab ${protocol.toUpperCase()}`);
}

/**
 * Adapts a service lab's page to this protocol. Each link to a part of Lab 2 then leads to the protocol's last lab
 * part.
 */
export function adaptServicePage(protocol: string, page: string): string {
  const last = labsAbout(protocol).findLast((lab) => labPart(lab).role === "raft")!;
  return page
    .replace(RAFT_PART, `Lab ${last.toUpperCase()}](../${last}/README.md`)
    .split(NOT_PROSE)
    .map((piece, i) => (i % 2 === 1 ? adaptCodeToProtocol(protocol, piece) : adaptProseToProtocol(protocol, piece)))
    .join("");
}
