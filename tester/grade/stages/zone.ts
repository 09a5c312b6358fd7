/**
 * If nobody has stated the course's time zone, the machine's stands in for it. An offset in the inputs may show that
 * the course is elsewhere. This finds the submissions whose penalty would then differ.
 */
import { FixedOffsetZone, type Zone } from "luxon";
import { unique } from "../../base/lists";
import type { ResolvedOptions } from "../class/resolve-options";
import type { Download } from "../intake/download";
import { lateRuleFrom, notBeforeAssignment } from "../rules";
import { attributeGrades } from "../students/attribution";
import type { LateRule } from "../time/deadline";
import { parseZoned } from "../time/parse-date";
import type { Ledger } from "./ledger";

/** @param readClass reads the tables and the download again, under other options */
export function findZoneDependent(
  ledger: Ledger,
  { manifest }: Download,
  resolved: ResolvedOptions,
  readClass: (resolved: ResolvedOptions) => Ledger,
): Set<string> {
  const { late, memory, options, reading } = resolved;
  if (memory.sources.timeZone !== "machine" || late.percentADay === 0) return new Set();
  const written = [
    options.due,
    ...[...manifest.submissions.values()].map(({ writtenTime }) => writtenTime),
    ...(ledger.table?.students ?? []).flatMap(({ writtenTime, extension }) => [writtenTime, extension]),
  ];
  const own = penaltiesIn(ledger, late);
  const names = otherZonesIn(written, late).flatMap((zone) => {
    const stated = lateRuleFrom(options, zone);
    const rule = notBeforeAssignment(stated, memory.assignment);
    const typedDueMs = resolved.typedDueMs && stated.dueMs;
    const other = penaltiesIn(
      readClass({ ...resolved, late: rule, typedDueMs, reading: { ...reading, ...rule } }),
      rule,
    );
    return [...own].filter(([name, percent]) => other.get(name) !== percent).map(([name]) => name);
  });
  return new Set(names);
}

/** Programs write UTC wherever they run, so it says nothing about the course. */
function otherZonesIn(texts: readonly (string | undefined)[], late: LateRule): Zone[] {
  const offsets = texts
    .flatMap((text) => (text && parseZoned(text, late)) || [])
    .filter((time) => time.offset !== 0 && time.offset !== late.zone!.offset(time.toMillis()))
    .map(({ offset }) => offset);
  return unique(offsets).map((offset) => FixedOffsetZone.instance(offset));
}

function penaltiesIn({ submissions, table }: Ledger, late: LateRule): Map<string, number> {
  return attributeGrades([], submissions, { late, roster: table }).penalties;
}
