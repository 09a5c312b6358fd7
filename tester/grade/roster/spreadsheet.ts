/**
 * Opens the file of a table: CSV in any encoding, or an Excel workbook.
 *
 * Supporting more legacy encodings would need an option, because the bytes don't identify them. Supporting `.xls` and
 * `.ods` would need a size limit.
 */
import { readFileUpTo, decodeTextFile } from "../../base/platform/text-file";
import { TableError } from "./table/sheet";
import type { TableSource } from "./table/table";
import { readWorkbookSheets } from "./table/workbook";

const FILE_BYTES_MAX = 16 * 2 ** 20;

/** File signatures, in hex. */
const ZIP = /^504b0[35]0[46]/;
const OLD_OFFICE = /^d0cf11e0/;
const BYTE_ORDER_MARK = /^(efbbbf|fffe|feff)/;

interface Spreadsheet {
  /** CSV text keeps its byte order mark, so that a gradebook can be written back unchanged. */
  source: TableSource;
  /** The file isn't in Unicode, so its names may be misread. */
  isLegacy: boolean;
}

/** @throws FileError, TableError */
export function readSpreadsheet(file: string): Spreadsheet {
  const bytes = readFileUpTo(file, FILE_BYTES_MAX);
  const start = bytes.toString("hex", 0, 4);
  if (ZIP.test(start)) return { source: readWorkbookSheets(bytes), isLegacy: false };
  if (OLD_OFFICE.test(start))
    throw new TableError("it is an old .xls workbook or is password-protected: save it as .xlsx or as “CSV UTF-8”");
  const { text, encoding } = decodeTextFile(bytes, file);
  return {
    source: BYTE_ORDER_MARK.test(start) ? `\uFEFF${text}` : text,
    isLegacy: encoding === "windows-1252",
  };
}
