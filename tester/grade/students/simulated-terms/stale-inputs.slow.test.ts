/**
 * Students submit up to four times, and each command gets any of the downloads and any of the exports so far. Each
 * student of the class has a sequence of her own.
 */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { sampled } from "../../../dev/sample.fixture";
import { folderWith, put } from "../../folder/files.fixture";
import { grade, programEarning, TESTS } from "./commands.fixture";
import { draw } from "../../../dev/draw.fixture";

const COMMANDS = 10;
const STUDENTS = 40;
/** The day of each attempt in December. The deadline is on the 7th. */
const DAYS = ["04", "06", "08", "10"];

/** `files` and `time` are the attempts that the download and the export show. */
interface Inputs {
  files: number;
  time: number;
}

/** The student submits again once a command has had her newest attempt in both inputs. */
function inputsFrom(lags: readonly (readonly [number, number])[]): Inputs[] {
  let newest = 0;
  return lags.map((lag) => {
    const [files, time] = lag.map((each) => Math.max(0, newest - each));
    if (files === newest && time === newest) newest = Math.min(newest + 1, DAYS.length - 1);
    return { files, time };
  });
}

const anyLag = fc.constantFrom(0, 0, 0, 1, 1, 2);
const anyStudent = fc.record({
  shares: fc.shuffledSubarray([0.2, 0.4, 0.6, 0.8], { minLength: DAYS.length }),
  inputs: fc.array(fc.tuple(anyLag, anyLag), { minLength: COMMANDS, maxLength: COMMANDS }).map(inputsFrom),
});
const CLASS = draw(anyStudent, { numRuns: STUDENTS, seed: 112 }).map((each, i) => ({ ...each, id: 1_000 + i }));

const PLATFORMS = {
  Moodle: {
    header: "Identifier,Full name,Email address,Status,Grade,Last modified (submission)",
    row: (id: number, time: string) => `Participant ${id},Kim Lee,k${id},Submitted for grading,,${time}`,
    upload: (id: number) => `Kim Lee_${id}_assignsubmission_file/raft.ts`,
  },
  Canvas: {
    header: "ID,Student,SIS Login ID,Submitted,Lab 2A (41)",
    row: (id: number, time: string) => `${id},Kim Lee,k${id},${time},`,
    upload: (id: number, day: string) => `leekim${Number(day) > 7 ? "_LATE" : ""}_${id}_9${day}${id}_raft.ts`,
  },
  Blackboard: {
    header: "Username,Submitted,Lab 2A [Total Pts: 3 Score] |1",
    row: (id: number, time: string) => `k${id},${time},`,
    upload: (id: number, day: string) => `Raft_k${id}_attempt_2026-12-${day}-10-00-00_raft.ts`,
  },
};

function cellsIn(csv: string): Map<number, number> {
  const [header, ...rows] = parse(csv);
  const column = header.findIndex((name) => /^(Grade|Lab)/.test(name));
  return new Map(rows.map((row) => [Number(row[0].replace(/\D/g, "")), Number(row[column])]));
}

sampled(describe, 3).each(Object.entries(PLATFORMS))("on %s,", (_, { header, row, upload }) => {
  test.each([0, 10])("with a penalty of %i, the present inputs count, and all news is listed", async (latePenalty) => {
    const root = folderWith();
    const [folder, out, gradebook] = ["class", "out", "book.csv"].map((name) => join(root, name));
    const late = latePenalty > 0 && { due: "2026-12-07 23:59", timeZone: "UTC", latePenalty };
    const pointsOf = ({ shares }: (typeof CLASS)[number], { files, time }: Inputs): number =>
      Math.round(3 * shares[files] * (100 - latePenalty * Math.max(0, Number(DAYS[time]) - 7))) / 100;
    for (let step = 0; step < COMMANDS; step++) {
      rmSync(folder, { recursive: true, force: true });
      const rows = CLASS.map(({ id, inputs }) => row(id, `2026-12-${DAYS[inputs[step].time]} 10:00`));
      put(root, { "book.csv": [header, ...rows].join("\n") });
      for (const { id, inputs, shares } of CLASS) {
        const { files } = inputs[step];
        put(folder, { [upload(id, DAYS[files])]: programEarning(Math.round(300 * shares[files])) });
      }
      const { complaint, listed } = await grade(folder, { out, gradebook, labs: [TESTS[0]], ...late });
      expect(complaint).toBeUndefined();
      const cells = cellsIn(readFileSync(join(out, "gradebook.csv"), "utf8"));
      for (const student of CLASS) {
        const was = student.inputs[Math.max(0, step - 1)];
        const is = student.inputs[step];
        const line = listed.find((each) => each.includes(`k${student.id}`)) ?? "";
        expect(cells.get(student.id)).toBe(pointsOf(student, is));
        if (was.files !== is.files) expect(line).toContain("new files");
        if (pointsOf(student, was) !== pointsOf(student, is)) expect(line).toContain(`→ ${pointsOf(student, is)} `);
        if (late && was.files !== is.files && was.time === is.time) expect(line).toContain("the same time as before");
        if (late && was.files !== is.files && was.time > is.time) expect(line).toContain("an older attempt");
      }
    }
  });
});
