/**
 * Students submit up to four times, and each command gets any of the downloads and any of the exports so far. Each
 * student of the class has a sequence of her own.
 */
import { rmSync } from "node:fs";
import { parse } from "csv-parse/sync";
import fc from "fast-check";
import { shareOf } from "../../dev/sample.fixture";
import { courseWith, LATE, RAFT, WORKSHEET } from "./course.fixture";

const COMMANDS = 10;
const STUDENTS = shareOf(1_000, 10);
/** The day of each attempt in December. The deadline is on the 7th. */
const DAYS = ["04", "06", "08", "10"];

/** `files` and `time` are the attempts that the download and the export show. */
interface Inputs {
  files: number;
  time: number;
}

/** She submits again once a command has had her newest attempt in both inputs. */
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
const CLASS = fc.sample(anyStudent, { numRuns: STUDENTS, seed: 112 }).map((each, i) => ({ ...each, id: 1_000 + i }));

const PLATFORMS = {
  Moodle: {
    header: WORKSHEET,
    row: (id: number, time: string) => `Participant ${id},Kim Lee,Submitted for grading,,,${time}`,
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

describe.each(Object.entries(PLATFORMS))("on %s,", (platform, { header, row, upload }) => {
  test.each([0, 10])("with a penalty of %i, a cell is the newest known attempt's, or left out", async (latePenalty) => {
    const { at, write, grade, imported } = courseWith({});
    const known = CLASS.map(() => 0);
    const wrong: string[] = [];
    for (let step = 0; step < COMMANDS; step++) {
      rmSync(at("class"), { recursive: true, force: true });
      const rows = CLASS.map(({ id, inputs }) => row(id, `2026-12-${DAYS[inputs[step].time]} 10:00`));
      write({ "book.csv": [header, ...rows].join("\n") });
      for (const { id, inputs, shares } of CLASS) {
        const { files } = inputs[step];
        write({ [`class/${upload(id, DAYS[files])}`]: `${RAFT} // earns ${shares[files]}` });
      }
      await grade({ seeds: 5, ...(latePenalty > 0 && { ...LATE, latePenalty }) });
      const cells = cellsIn(imported());
      for (const [i, { id, inputs, shares }] of CLASS.entries()) {
        const { files, time } = inputs[step];
        // Moodle's download doesn't say whether files that never counted were newer or older.
        known[i] = Math.max(known[i], time, platform === "Moodle" && !cells.has(id) ? 0 : files);
        const percent = 100 - latePenalty * Math.max(0, Number(DAYS[known[i]]) - 7);
        const points = Math.round(3 * shares[known[i]] * percent) / 100;
        const isRight = cells.has(id) ? cells.get(id) === points : files !== known[i] || time !== known[i];
        const story = inputs.slice(0, step + 1).map((each) => `${"ABCD"[each.files]}${DAYS[each.time]}`);
        if (!isRight) wrong.push(`${story.join(" ")} gives ${cells.get(id)}, not ${points}`);
      }
    }
    expect({ count: wrong.length, first: wrong.slice(0, 3) }).toEqual({ count: 0, first: [] });
  });
});
