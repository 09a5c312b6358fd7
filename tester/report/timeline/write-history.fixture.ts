/** Checks a page's lists of writes against the values that it shows beside them. */
import { splitIntoSpans } from "../../engine/trace/turns";
import { asDuration } from "../../explain/replay/probed";
import { AllFields } from "./all-fields";
import type { TimelineData } from "./timeline-data";
import { WriteHistory } from "./write-history";

/** A long run is checked at this many of each field's changes, spread evenly. */
const CHANGES_MAX = 25;

/** Returns the faults, and for each change that was checked, its field and whether its list has a line for it. */
export function checkLists(data: TimelineData) {
  const fields = new AllFields(data.events, data.states);
  const history = new WriteHistory(data, fields);
  const ends = splitIntoSpans(data.events).map(({ last }) => last);
  const faults: string[] = [];
  const changes: { field: string; hasLine: boolean }[] = [];
  for (let server = 0; server < data.servers; server++)
    for (const name of fields.at(server, data.events.length - 1).keys()) {
      const field = fields.fieldNamed(server, name)!;
      const texts = fields.textsOf(server, field)!;
      const steps = ends.flatMap((to, i) => {
        const from = ends[i - 1] ?? 0;
        return texts.at(to) === "" || texts.at(to) === texts.at(from) ? [] : { from, to };
      });
      const stride = Math.ceil(steps.length / CHANGES_MAX);
      for (const { from, to } of steps.filter((_, i) => i % stride === 0)) {
        const [newest] = history.list(server, field, to);
        const where = `${field} on S${server} at ${to}`;
        if (newest === undefined || history.handledAt(newest.ns.at(-1)!) <= from) faults.push(`no row: ${where}`);
        changes.push({ field, hasLine: newest?.kind === "write" });
      }
      for (const place of [...steps.slice(-CHANGES_MAX).flatMap(({ from, to }) => [from, to]), ends.at(-1)!]) {
        const newest = history.list(server, field, place).find(({ kind }) => kind === "write" || kind === "change");
        const shown = texts.at(place);
        if (!newest?.isWhole || !newest.value || /[[{(…]/.test(newest.value) || shown === "") continue;
        const { atUs } = data.events[history.handledAt(newest.ns.at(-1)!)];
        if (newest.value !== asDuration(shown, atUs))
          faults.push(`${newest.value} beside ${shown}: ${field} on S${server} at ${place}`);
      }
    }
  return { faults, changes };
}
