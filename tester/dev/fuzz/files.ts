/** Fuzzes the untrusted JSON and CSV that commands read from files and child processes. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { sha256 } from "../../base/platform/sha256";
import { readExpected } from "../../cli/student/failure/expect";
import { formatContextFromPlan, FORMAT_NAMES } from "../../grade/formats/formats";
import { fillGradebook } from "../../grade/formats/gradebook.fixture";
import { readTable } from "../../grade/roster/roster-options";
import { readGradesFile } from "../../grade/folder/grades-file";
import { mergeFolders } from "../../grade/commands/merge-folders";
import { say } from "../../cli/say";
import { FULL_GRADE, MIXED_GRADE, provenanceWith, UNJUDGED_GRADE } from "../../grade/grade.fixture";
import { shown } from "../../base/text/shown";
import { writeWholeFile } from "../../base/whole-file";
import { buildResults } from "../../report/results";
import { FAILED, FAILED_RESULT, suiteWith } from "../../run/result.fixture";
import { InvalidMessage, parsePositionReport } from "../../run/child/validate-messages";
import type { Boundary } from "./boundary";
import { anyEdits, mangle, type TextEdit } from "./mangle";
import { genuineMessageOf, read } from "./play";
import { noListener } from "../../grade/listener";
import { withRunReports } from "../../explain/explain";
import { formatClassFiles } from "../../grade/formats/class-files";

const GRADES = [FULL_GRADE, MIXED_GRADE, UNJUDGED_GRADE];
const PROVENANCE = provenanceWith(GRADES.map(({ submission }) => submission));
const RESULTS = buildResults(withRunReports(suiteWith([FAILED_RESULT])), {
  kit: { version: "0", hash: "k", nodeMajor: 20 },
  verdict: "fail",
  exitCode: 1,
  seeds: { choice: "quick", base: 1 },
});
const CANVAS = `Student,ID,SIS Login ID,Section,Raft (17)
    Points Possible,,,,100
Ada,1,ada,A,
"Hopper, Grace",2,grace,A,7
`;
const RUN = { lab: "2a", scenario: "lone-server", seed: 1, edits: "" };

/** Each reader, with a valid input for the fuzzer to edit. */
const READERS = {
  grades: {
    text: () => JSON.stringify({ format: "raftlab/grades/1", provenance: PROVENANCE, grades: GRADES }, null, 2),
    read(text: string, folder: string): void {
      const before = join(folder, "before");
      const out = join(folder, "out");
      mkdirSync(before);
      writeFileSync(join(before, "grades.json"), text);
      mergeFolders([before], { out }, noListener);
      const context = formatContextFromPlan({ labs: [], runsAll: false }, { hiddenTests: "visible" }, {});
      for (const format of FORMAT_NAMES)
        for (const { name, text } of formatClassFiles(format, readGradesFile(out).grades, context))
          writeWholeFile(join(out, format, name), text);
    },
  },
  canvas: {
    text: () => CANVAS,
    read(text: string, folder: string): void {
      writeFileSync(join(folder, "book.csv"), text);
      const { csv, notes } = readTable(join(folder, "book.csv"), "gradebook", (source) =>
        fillGradebook(source, GRADES),
      ).table;
      writeFileSync(join(folder, "gradebook.csv"), csv);
      for (const note of notes) say(shown(note));
    },
  },
  results: {
    text: () => JSON.stringify(RESULTS, null, 2),
    read(text: string, folder: string): void {
      writeFileSync(join(folder, "results.json"), text);
      say(shown(JSON.stringify(readExpected([join(folder, "results.json")], FAILED.token))));
    },
  },
  message: { text: () => genuineMessageOf(RUN), read: readMessage },
  trace: {
    text: async () => JSON.parse(await genuineMessageOf(RUN)).reply.trace as string,
    /** Reads an edited trace. Recomputes the trace's hash to match, as a malicious child process would. */
    async read(trace: string, folder: string): Promise<void> {
      const { reply, ...rest } = JSON.parse(await genuineMessageOf(RUN));
      const outcome = { ...reply.outcome, traceHash: sha256([trace]) };
      readMessage(JSON.stringify({ ...rest, reply: { ...reply, outcome, trace } }), folder);
    },
  },
  sighting: {
    text: () => JSON.stringify({ server: 1, atUs: 1_000, frames: ["raft.ts:1:1"], goesOn: true }),
    read: (text: string): void => say(shown(JSON.stringify(parsePositionReport(text) ?? "nonsense"))),
  },
};

/** Reads a message as the pool does: an invalid message counts as the child process's failure. */
function readMessage(text: string, folder: string): void {
  try {
    read(text, RUN, folder);
  } catch (error) {
    if (!(error instanceof InvalidMessage)) throw error;
    say(shown(error.message));
  }
}

interface FileCase {
  what: keyof typeof READERS;
  edits: TextEdit[];
}

export const files: Boundary<FileCase> = {
  name: "files",
  weight: 11,
  cases: fc.record({
    what: fc.constantFrom("grades", "canvas", "results", "message", "trace", "sighting"),
    edits: anyEdits,
  }),
  async judge({ what, edits }, folder) {
    const { text, read } = READERS[what];
    await read(mangle(await text(), edits), folder);
  },
};
