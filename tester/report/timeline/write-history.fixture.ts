/** Checks a page's lists of writes against the values that it shows beside them. */
import { splitIntoSpans } from "../../engine/trace/turns";
import { asDuration } from "../../explain/replay/probed";
import { AllFields } from "./all-fields";
import type { TimelineData } from "./timeline-data";
import { WriteHistory } from "./write-history";

/** A long run is checked at this many of each field's changes, spread evenly. */
const CHANGES_MAX = 25;

/** A probe in Go names a constant, where the field shows its number. An object's text is shorter than the field's. */
const COMPARABLE = /^(-?\d|in \d|"[^…]*"$|(now|true|false|null|undefined)$)/;

/** Returns the faults, and for each change that was checked, its field and whether its list has a line for it. */
export function checkLists(data: TimelineData) {
  const fields = new AllFields(data.events, data.states);
  const history = new WriteHistory(data, fields);
  const ends = splitIntoSpans(data.events).map(({ last }) => last);
  const faults: string[] = [];
  const changes: { field: string; hasLine: boolean }[] = [];
  const checkValue = (server: number, field: string, place: number): void => {
    const newest = history.list(server, field, place).find(({ kind }) => kind === "write" || kind === "change");
    const shown = fields.textsOf(server, field)!.at(place);
    if (!newest?.isWhole || !COMPARABLE.test(newest.value!) || shown === "") return;
    const { atUs } = data.events[history.handledAt(newest.ns.at(-1)!)];
    if (newest.value !== asDuration(shown, atUs))
      faults.push(`${newest.value} beside ${shown}: ${field} on S${server} at ${place}`);
  };
  const checkField = (server: number, field: string): void => {
    const texts = fields.textsOf(server, field)!;
    const steps = ends.flatMap((to, i) => {
      const from = ends[i - 1] ?? 0;
      return texts.at(to) === "" || texts.at(to) === texts.at(from) ? [] : { from, to };
    });
    const stride = Math.ceil(steps.length / CHANGES_MAX);
    for (const { from, to } of steps.filter((_, i) => i % stride === 0)) {
      const newest = history.list(server, field, to).at(0);
      if (newest === undefined || history.handledAt(newest.ns.at(-1)!) <= from)
        faults.push(`no row: ${field} on S${server} at ${to}`);
      changes.push({ field, hasLine: newest?.kind === "write" });
      for (const place of [from, to]) checkValue(server, field, place);
    }
    checkValue(server, field, ends.at(-1)!);
  };
  for (let server = 0; server < data.servers; server++)
    for (const name of fields.at(server, data.events.length - 1).keys())
      checkField(server, fields.fieldNamed(server, name)!);
  return { faults, changes };
}
