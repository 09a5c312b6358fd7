/**
 * Decides which files of a submission to test for the given lab parts, and which consensus protocol they implement. A
 * handout can have one starter folder per protocol (Raft, Paxos, VR). A lab part that tests a replica names its
 * protocol. A service, such as the key-value store, runs on whichever replica its own files import. Every command and
 * every grader uses this module.
 *
 * A setting or a flag for a service's protocol would have to agree with the handout, and a mismatch would give a
 * correct store 0 points. A replay token still names any protocol other than the course's, as in `px:3a/basic/1`, so it
 * means the same in every handout.
 *
 * Reconsider this if two protocols come to share their handlers' names. The starter would then have to declare its
 * protocol.
 */
import { basename } from "node:path";
import { getOrInsert } from "../../base/get-or-insert";
import { filesOf } from "../../engine/runtime/entries";
import {
  defaultProtocol,
  labNames,
  labPart,
  partsBelow,
  protocolImplementedIn,
  protocolOfLab,
  runsOnAnyReplica,
} from "../../course/registry";
import { protocolOf, protocols } from "../../protocols/protocols";
import { blankComments } from "../../submission/blank";
import { foldName } from "../../submission/file-name";
import { findGaps } from "../../submission/gaps";
import { resolveRelativePath, findRelativeSpecifiers } from "../../submission/imports";
import { languageOfFiles } from "../../submission/languages";
import { isUnchangedStarter } from "./rivals";
import { collectSubmission, type Submission, type SubmittedFile, type UploadPath } from "./submission";

export interface SubmissionForLabs extends Submission {
  /** The protocol of the replica that the submission's services run on, unless that is Raft. */
  protocol?: string | undefined;
  /** Set with `fault` if no one folder has the code of all these lab parts. */
  isSplit?: true;
}

/** Returns the files that the submission has for a protocol. */
type Collect = (protocol: string) => Submission;

const SPLIT_MESSAGE = "The code for these lab parts is in different folders, so test and grade them separately.";

/** The protocol of a replica that has the handlers of no known one. */
const UNKNOWN_PROTOCOL = "plain";

/**
 * The protocols whose starters are in subfolders of starter/. VR comes first, because a VR replica's code also contains
 * the names of Paxos's handlers.
 */
const OTHER_PROTOCOLS = protocols.filter(({ replica }) => replica.file !== "raft.ts" && replica.handlers.length > 0);

function isImported(fileName: string, files: readonly SubmittedFile[]): boolean {
  const isThatFile = (path = ""): boolean => `${foldName(path).replace(/\.[jt]s$/, "")}.ts` === fileName;
  return files.some(({ name, text }) =>
    findRelativeSpecifiers(blankComments(text)).some((each) => isThatFile(resolveRelativePath(name, each))),
  );
}

/** Whether the services among these files are built on the replica of another protocol than Raft. */
export function isOnOtherReplica(files: readonly SubmittedFile[]): boolean {
  const hasRaft = files.some(({ name }) => foldName(name) === "raft.ts") && isImported("raft.ts", files);
  return !hasRaft && isImported(protocolOf(UNKNOWN_PROTOCOL).replica.file, files);
}

/** Recognizes a replica by the names of its handlers, which the starter declares. */
function detectProtocol(files: readonly SubmittedFile[]): string {
  const code = files.map(({ text }) => blankComments(text).toLowerCase()).join("\n");
  const isNamed = (handler: string): boolean => code.includes(handler.toLowerCase());
  return OTHER_PROTOCOLS.find(({ replica }) => replica.handlers.every(isNamed))?.name ?? UNKNOWN_PROTOCOL;
}

/** Returns the file in which students write this lab part: the replica's file, or the service's first file. */
function fileOf(lab: string): string {
  const { service } = labPart(lab);
  return service === undefined ? protocolOf(protocolOfLab(lab)).replica.file : filesOf(service.interface)[0];
}

function hasFileOf({ files }: Submission, lab: string): boolean {
  return files.some(({ name }) => foldName(name) === fileOf(lab));
}

/**
 * Whether a submission in any language has a file of its own for this lab part. A copy of the handout has every
 * service's starter, so that doesn't count.
 */
export function hasCodeFor({ files }: Submission, lab: string): boolean {
  const language = languageOfFiles(files);
  const needed = fileOf(lab);
  if (language !== undefined)
    return files.some(({ name }) => basename(name, language.ending) === basename(needed, ".ts"));
  const file = files.find(({ name }) => foldName(name) === needed);
  return file !== undefined && (labPart(lab).service === undefined || !isUnchangedStarter(file.text));
}

/** Counts the `todo` calls that remain for these services and those below them. A missing file makes it infinite. */
function countTodos(submission: Submission, services: readonly string[]): number {
  if (!services.every((lab) => hasFileOf(submission, lab))) return Infinity;
  const counted = new Set(services);
  for (const lab of counted) for (const below of partsBelow(lab).filter(runsOnAnyReplica)) counted.add(below);
  return findGaps(submission.files).filter(({ lab }) => counted.has(lab)).length;
}

/**
 * A copy of a handout has a starter for each protocol. Returns the one whose services have the fewest `todo` calls
 * left.
 */
function collectMostComplete(services: readonly string[], collect: Collect): Submission {
  let best = collect(defaultProtocol());
  for (const { name } of OTHER_PROTOCOLS) {
    if (countTodos(best, services) === 0) break;
    const other = collect(name);
    if (countTodos(other, services) < countTodos(best, services)) best = other;
  }
  return best;
}

function chooseStarter(labs: readonly string[], collect: Collect): Submission {
  const runsOnAnyProtocol = labs.length > 0 && labs.every(runsOnAnyReplica);
  return runsOnAnyProtocol
    ? collectMostComplete(labs, collect)
    : collect(protocolImplementedIn(labs) ?? defaultProtocol());
}

/**
 * Whether some lab part's code is in another folder than the chosen one. If any of the parts tests a protocol's
 * replica, that protocol decides the folder for the services too.
 */
function isSplit(labs: readonly string[], chosen: Submission, collect: Collect): boolean {
  const runsOnAnyProtocol = labs.every(runsOnAnyReplica);
  return labs.some((lab) => {
    // Every starter folder has the services' files, so a service is "in another folder" if it has fewer `todo` calls
    // there.
    if (runsOnAnyProtocol) return countTodos(collectMostComplete([lab], collect), [lab]) < countTodos(chosen, [lab]);
    return !hasFileOf(chosen, lab) && hasFileOf(collect(protocolOfLab(lab)), lab);
  });
}

/** Picks the starter folder that holds the code of these lab parts, and detects the protocol of its replica. */
export function chooseForLabs(labs: readonly string[], collectUncached: Collect): SubmissionForLabs {
  const collected = new Map<string, Submission>();
  const collect: Collect = (protocol) => getOrInsert(collected, protocol, () => collectUncached(protocol));
  const submission = chooseStarter(labs, collect);
  if (isSplit(labs, submission, collect))
    return { files: [], ignored: [], notes: [], problem: SPLIT_MESSAGE, fault: SPLIT_MESSAGE, isSplit: true };
  const testedProtocol = protocolImplementedIn(labs);
  // A protocol is recorded only if a service is being graded, and it runs on a replica other than Raft.
  if (!labs.some(runsOnAnyReplica) || testedProtocol === defaultProtocol() || !isOnOtherReplica(submission.files))
    return submission;
  return { ...submission, protocol: testedProtocol ?? detectProtocol(submission.files) };
}

/** Collects an upload as the grader does for these lab parts. */
export function collectForLabs(path: UploadPath, labs: readonly string[] = []): SubmissionForLabs {
  return chooseForLabs(labs, (protocol) => collectSubmission(path, protocol, { looksForRivals: true }));
}

/**
 * Returns the submission's own protocol if this lab part runs on any replica, or undefined if the part's protocol
 * applies.
 */
export function protocolOverrideFor(
  lab: string,
  { protocol }: Pick<SubmissionForLabs, "protocol">,
): string | undefined {
  return runsOnAnyReplica(lab) ? protocol : undefined;
}

/** Returns why a service on this protocol gets no grade. A correct replica may fail the tests of another protocol. */
export function whyProtocolIsUngradable(protocol: string | undefined): string | undefined {
  if (protocol !== UNKNOWN_PROTOCOL || labNames().some((lab) => labPart(lab).protocol === protocol)) return undefined;
  return "The grader can't tell which protocol replica.ts implements. Keep the names of the starter's RPC handlers.";
}
