import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { EventOf } from "../engine/trace/event";
import { TraceBuilder } from "./raft/trace-builder.fixture";
import { adviceFor, readAgainFor } from "./read-again";
import { RULES } from "./raft/rule";
import { RULES as RULES_OF_VR } from "./vr/rule";

const names = Object.keys(RULES);

/** Whether the README has the section, and the hint with that number. */
function stands(passage: string): boolean {
  const [, file, section, hint] = /^(labs\/[\w-]+\/README\.md), "(.+)"(?:, (\d+))?$/.exec(passage) ?? [];
  const text = readFileSync(join(__dirname, "..", "..", file), "utf8");
  const [, body] = text.split(`\n## ${section}\n`);
  return body !== undefined && (hint === undefined || body.split("\n## ")[0].includes(`\n${hint}. `));
}

test("every Raft and service rule refers to a passage that exists in the README", () => {
  const without = names.filter((name) => readAgainFor(name) === "");
  expect(without).toEqual(["no-error"]);
  const lost = names.filter((name) => readAgainFor(name) !== "" && !stands(readAgainFor(name)));
  expect(lost).toEqual([]);
});

test("every Viewstamped Replication rule refers to a passage that exists in the README", () => {
  const passages = Object.keys(RULES_OF_VR).map((name) => [name, readAgainFor(name, "vr")]);
  expect(passages.filter(([, passage]) => passage === "")).toEqual([["no-error", ""]]);
  expect(passages.filter(([name, passage]) => name !== "no-error" && !stands(passage))).toEqual([]);
});

test("a passage missing from the README is detected", () => {
  expect(stands('labs/2a/README.md, "Hints", 3')).toBe(true);
  expect(stands('labs/2a/README.md, "Hints", 33')).toBe(false);
  expect(stands('labs/2a/README.md, "Advice"')).toBe(false);
});

test("no reading is suggested without a rule", () => {
  expect(readAgainFor(undefined)).toBe("");
});

test("an election rule refers the student to lab 2A", () => {
  expect(readAgainFor("terms-only-grow")).toBe('labs/2a/README.md, "What to build"');
});

function adviceAfter(lab: string, prepare: (trace: TraceBuilder) => void) {
  const trace = new TraceBuilder(3, lab);
  (trace.events[0] as EventOf<"run">).facts = { changesVoters: lab === "6a" || undefined };
  prepare(trace);
  const { n } = trace.violation("agreement");
  const broken = [{ ...RULES["majority-commits"], rule: "majority-commits", servers: [0], n, atUs: 0, what: "" }];
  return adviceFor({ broken, waiting: [], hidden: [] }, trace.events);
}

test("an earlier lab is named only if its tests have all that the run had used", () => {
  expect(adviceAfter("6a", () => {}).earlierLab).toBe("2b");
  expect(adviceAfter("3a", (trace) => trace.restart(0)).earlierLab).toBe("2c");
  expect(adviceAfter("3b", (trace) => trace.saveText(0, "{}", "snapshot")).earlierLab).toBe("2d");
  expect(adviceAfter("2c", (trace) => trace.restart(0)).earlierLab).toBeUndefined();
  const command = '{"voters":[0,1],"id":"change 1"}';
  expect(adviceAfter("6a", (trace) => trace.record({ kind: "start", server: 0, command }))).toEqual({ readAgain: "" });
});
