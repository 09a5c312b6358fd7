/**
 * Part of the class report's script: links to the submissions' pages, and the buttons that expand a shortened list of
 * names.
 */
import { element } from "../../../report/element";
import type { ClassData, SubmissionData } from "../class-data";

/** Makes each "and 12 more" button expand to the full list of submissions. */
export function enableMoreButtons(data: ClassData): void {
  for (const button of document.querySelectorAll<HTMLButtonElement>("button.more")) {
    button.addEventListener("click", () => {
      const { cause, test } = button.dataset;
      const hasThisFailure = ({ failures }: SubmissionData) =>
        failures.some(
          ([number, causeIndex]) =>
            causeIndex === Number(cause) && (test === undefined || test === testNameAt(data, number)),
        );
      const place = button.parentElement!;
      place.replaceChildren(
        ...data.submissions
          .filter(hasThisFailure)
          .flatMap((each) => [linkTo(each), ", "])
          .slice(0, -1),
      );
      place.querySelectorAll("a")[0].focus();
    });
  }
}

function testNameAt({ tests }: ClassData, number: number): string {
  return `${tests[number].lab}/${tests[number].scenario}`;
}

export function linkTo({ name, page }: SubmissionData): HTMLElement {
  return Object.assign(element("a", "", element("bdi", "", name)), { href: page });
}
