/** For tests: writes the pages of a class into a folder. */
import { join } from "node:path";
import type { Grade } from "../result";
import { writeWholeFile } from "../../base/whole-file";
import { renderReportFiles, type ReportOptions } from "./reports";

export function writeReports(grades: readonly Grade[], folder: string, options: ReportOptions): void {
  for (const [path, page] of renderReportFiles(grades, folder, options)) writeWholeFile(join(folder, path), page);
}
