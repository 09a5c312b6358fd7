/** Reads only the names from a folder's grades.json. It avoids loading the schemas, so that a replay starts quickly. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parsedJson } from "../../base/text/json";
import type { KnownStudent } from "../roster/match/directory";
import { ClassList } from "./class-list";

function listIn(value: unknown, field: string): Record<string, unknown>[] {
  const list = (value as Record<string, unknown> | null | undefined)?.[field];
  return Array.isArray(list) ? list.map((each) => ({ ...(each as object) })) : [];
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function studentsIn(value: unknown, field: string): KnownStudent[] {
  return listIn(value, field).map(({ name, id, login }) => ({
    name: textOf(name),
    id: textOf(id),
    login: textOf(login),
  }));
}

/** Returns an empty list if the folder has no grades yet, or if grades.json is damaged. */
export function classListIn(folder: string): ClassList {
  const file = join(folder, "grades.json");
  const stored = existsSync(file) ? parsedJson(readFileSync(file, "utf8")) : undefined;
  const entries = listIn(stored, "grades").map((grade) => ({
    submission: textOf(grade.submission),
    students: studentsIn(grade, "students"),
  }));
  return new ClassList(entries, studentsIn(stored, "absent"));
}
