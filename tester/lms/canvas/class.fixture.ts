/** Classes for the stand-in of Canvas. */
import type { CanvasStandIn, Student } from "./stand-in.fixture";

export const ON_TIME = "2026-12-07T20:00:00Z";
/** An hour after the assignment's deadline. */
export const LATE = "2026-12-08T06:00:00Z";

/**
 * Enrolls `count` students, named s1, s2 and so on. The first three of every ten are a group. In every ten, the fourth
 * is late, the fifth too but with an override, the sixth too but in a section with one, and the last submits nothing.
 */
export function enrollClass(
  canvas: CanvasStandIn,
  count: number,
  filesOf: (student: Student) => Record<string, string>,
): void {
  const extended: number[] = [];
  canvas.assignment.group_category_id = 3;
  canvas.percentADay = 25;
  canvas.overrides.push(
    { students: extended, dueAt: "2026-12-10T04:59:59Z" },
    { section: 2, dueAt: "2026-12-09T04:59:59Z" },
  );
  for (let i = 0; i < count; i++) {
    const place = i % 10;
    const group = place < 3 ? 1 + Math.floor(i / 10) : undefined;
    const student = canvas.enroll(`Student ${i + 1}`, `s${i + 1}`, { group, section: place === 5 ? 2 : 1 });
    if (place === 4) extended.push(student.id);
    if (place >= 2 && place < 9) canvas.submit(student, filesOf(student), place >= 3 && place <= 5 ? LATE : ON_TIME);
  }
}

/** Returns the attached pages' contents, oldest first. */
export function pagesOf({ comments }: Student): string[] {
  return comments.flatMap(({ files }) => files.map(({ bytes }) => bytes.toString()));
}

/** Returns the requests that could change something. */
export function writesTo({ site, store }: CanvasStandIn): string[] {
  return [...site.log, ...store.log].filter(({ method }) => method !== "GET").map(({ url }) => url.pathname);
}

export function clearLogs({ site, store }: CanvasStandIn): void {
  site.log.length = 0;
  store.log.length = 0;
}
