import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { RunAnimation } from "../../report/cluster-view/run-animation";
import { computeMoment } from "../../report/cluster-view/moment";
import { SCENES, type DemoScene } from "./scene";

const text = readFileSync(join(kitRoot(), SCENES), "utf8");
const scenes = JSON.parse(text) as DemoScene[];

/**
 * Returns a line for each caption. `L2:12*` is a leader in term 2 with entries from terms 1 and 2; `*` marks the last
 * committed entry.
 */
function picturesOf(title: string): string[] {
  const { events, story } = scenes.find((scene) => scene.title === title)!;
  const animation = RunAnimation.of(events);
  return story.map((step) => {
    const place = animation.turnEnd(step.place);
    const servers = computeMoment(animation, { place, ms: animation.pace.ms[place] }).servers.map(
      ({ title: role, term, log }) => {
        const entryAt = (index: number): string => `${log.knownAt(index)!.term}${index === log.committed ? "*" : ""}`;
        return `${role[0].toUpperCase()}${term}:${Array.from({ length: log.last }, (_, i) => entryAt(i + 1)).join("")}`;
      },
    );
    return servers.join(" ");
  });
}

test("the election shows a candidate, a leader, its crash, and the next leader", () => {
  expect(picturesOf("Election")).toEqual([
    "F0: F0: C1: F0: F0:",
    "F1: F1: L1: F1: F1:",
    "F1: F1: D1: F1: F1:",
    "F2: F2: D1: F2: L2:",
  ]);
});

test("in the partition, only the majority commits, and the minority loses its entry", () => {
  expect(picturesOf("Partition").slice(2)).toEqual([
    "L1:1*1 F1:1*1 F1:1* F1:1* F1:1*",
    "L1:1*1 F1:1*1 F2:1* L2:1* F2:1*",
    "L1:1*1 F1:1*1 F2:12* L2:12* F2:12*",
    "F2:12* F2:12* F2:12* L2:12* F2:12*",
  ]);
});

test("Figure 8 overwrites an entry that a majority had, with the terms of the paper", () => {
  expect(picturesOf("Figure 8").map((line) => line.replaceAll("*", ""))).toEqual([
    "F1:1 L1:1 F1:1 F1:1 F1:1",
    "L2:12 F2:12 F2:1 F2:1 F2:1",
    "D2:12 F3:12 F3:1 F3:1 L3:13",
    "L4:12 F4:12 F4:12 F3:1 D3:13",
    "D4:12 F5:13 F5:13 F5:13 L5:13",
  ]);
  const { events } = scenes.find(({ title }) => title === "Figure 8")!;
  expect(events.filter((event) => event.kind === "apply" && event.index > 1)).toEqual([]);
});

describe("the scenes give away no code", () => {
  const events = scenes.flatMap((scene) => scene.events);

  test("they have no saved state, console output, stack trace or server's fields", () => {
    const kinds =
      "run boot crash fault step state start started apply arm disarm fire send deliver answer return lose noreply";
    expect(events.filter(({ kind }) => !kinds.split(" ").includes(kind))).toEqual([]);
    expect(new Set(scenes.flatMap(Object.keys))).toEqual(new Set(["title", "story", "events"]));
    expect(text).not.toMatch(/\.ts\b|=>|this\./);
  });

  test("their messages have only the RPCs and fields that the starter declares", () => {
    const starter = readFileSync(join(kitRoot(), "starter/raft.ts"), "utf8");
    const names = new Set<string>();
    for (const event of events) {
      if (event.kind === "send") names.add(event.method.replace("Raft.", ""));
      const json = event.kind === "send" ? event.args : event.kind === "answer" ? event.reply : "";
      for (const [, field] of json.matchAll(/"(\w+)":/g)) names.add(field);
    }
    expect(names).toContain("prevLogTerm");
    expect([...names].filter((name) => !new RegExp(`^  ${name}[:(]`, "m").test(starter))).toEqual([]);
  });
});
