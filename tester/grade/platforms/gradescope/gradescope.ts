/**
 * The adapter for Gradescope's exports of submissions and grades. `formats/gradescope.ts` writes the results of its
 * autograder.
 */
import type { Column } from "../../roster/table/columns";
import type { Platform, PlatformTable } from "../platform";
import { readMetadata } from "./metadata";

const METADATA_FILE = "submission_metadata.yml";

function latenessColumns({ columns }: PlatformTable): Column[] {
  return columns.filter(({ name }) => /^lateness \(h:m:s\)$/i.test(name));
}

/** Reads Gradescope's lateness, such as `26:10:05`. */
function parseLateDays(text: string): number | undefined {
  const [, hours, minutes, seconds] = (/^(\d+):(\d\d):(\d\d)$/.exec(text) ?? []).map(Number);
  return hours === undefined ? undefined : Math.ceil((hours + minutes / 60 + seconds / 3_600) / 24);
}

export const GRADESCOPE: Platform = {
  name: "Gradescope",
  manifest: {
    // Another export's may have a name such as `submission_metadata (1).yml`.
    isFile: (name) => /^submission_metadata.*\.yml$/s.test(name),
    // The file has the results of every attempt of every student.
    bytesMax: 256 * 2 ** 20,
    read: readMetadata,
    numbered: { folder: /^submission_\d+$/, listedIn: METADATA_FILE },
    howToCombine: `rename its ${METADATA_FILE} to submission_metadata-2.yml`,
  },
  table: {
    fits: (table) => latenessColumns(table).length > 0,
    flagColumns: latenessColumns,
    statusIn(table, row) {
      const days = parseLateDays(table.peek(row, latenessColumns(table)[0]));
      return days === undefined ? undefined : { hasSubmitted: true, isLate: days > 0, days };
    },
  },
};
