/**
 * The class report's list of warnings: laws that were broken without visible harm in extra runs, which add faults to a
 * test that passed.
 */
import { wordsOfLaw } from "../../../explain/law-words";
import { escape, isolate, table } from "../../../report/markup";
import { REPEATS_MIN } from "../../../run/outcome";
import type { Grade } from "../../result";
import { nameLink, section } from "../markup";
import { cell, headCells, scrollable, tableRow } from "./section";

const EXPLANATION = `<p>These extra runs broke a law or missed a time limit, but the tester saw no harm in them. The program may have a rare bug, or the law may be too strict for it. That costs no points, unless ${REPEATS_MIN} extra runs of one seed break the same law.</p>`;

function rowsOf({ submission, labs }: Grade): string[] {
  const warnings = labs.flatMap(({ tests }) => tests).flatMap((test) => test.warnings ?? []);
  return warnings.flatMap(({ law, token }) =>
    law === undefined
      ? []
      : tableRow(
          cell(nameLink(submission), "name"),
          cell(escape(wordsOfLaw(law).title)),
          cell(`<code>${isolate(token)}</code>`),
        ),
  );
}

export function warningsSection(grades: readonly Grade[]): string {
  const rows = grades.flatMap(rowsOf);
  if (rows.length === 0) return "";
  const list = table('class="lines"', headCells(["submission", "law", "token"]), rows);
  return section("warnings", "Warnings", EXPLANATION, scrollable("Warnings", list));
}
