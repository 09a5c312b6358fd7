import { answeredByTheService } from "./answered-by-the-service";
import { appliedInOrder } from "./applied-in-order";
import { budgets } from "./budgets";
import { committedByAMajority } from "./committed-by-a-majority";
import { demands } from "./demands";
import { killedIsSilent } from "./killed-is-silent";
import { endlessEvent } from "./endless-event";
import type { Law } from "./law";
import { oneLeaderATerm } from "./one-leader-a-term";
import { onlyStartedCommands } from "./only-started-commands";
import { sameCommandSameIndex } from "./same-command-same-index";
import { showsItsPoint } from "./shows-its-point";
import { snapshotsCoverWhatWasApplied } from "./snapshots-cover-what-was-applied";
import { startKeepsItsPromise } from "./start-keeps-its-promise";
import { submissionErrors } from "./submission-errors";
import { termsNeverGoBack } from "./terms-never-go-back";

/** The laws that apply to every protocol, in the order in which they check an event. */
export const laws: readonly Law[] = [
  endlessEvent,
  submissionErrors,
  budgets,
  oneLeaderATerm,
  termsNeverGoBack,
  startKeepsItsPromise,
  onlyStartedCommands,
  appliedInOrder,
  snapshotsCoverWhatWasApplied,
  sameCommandSameIndex,
  committedByAMajority,
  killedIsSilent,
  answeredByTheService,
  demands,
  showsItsPoint,
];

/** The laws that apply to any server or clerk, even one without a replica. */
export const LAWS_OF_ANY_CODE: readonly Law[] = [endlessEvent, submissionErrors, budgets, killedIsSilent, demands];

/**
 * Combines the general laws with those of a protocol and a lab. The protocol's laws come after `oneLeaderATerm`. If one
 * has the name of a general law, it is a stricter version and replaces that law. The lab's laws come before the
 * demands, because a violated law is more informative than the unmet demand that it causes.
 */
export function combineLaws(protocolLaws: readonly Law[], labLaws: readonly Law[] = []): readonly Law[] {
  const names = new Set(protocolLaws.map(({ name }) => name));
  const general = laws.filter(({ name }) => !names.has(name));
  const place = general.indexOf(oneLeaderATerm) + 1;
  const last = general.indexOf(demands);
  return [
    ...general.slice(0, place),
    ...protocolLaws,
    ...general.slice(place, last),
    ...labLaws,
    ...general.slice(last),
  ];
}
