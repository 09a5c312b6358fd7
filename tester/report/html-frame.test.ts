import type { Site } from "../explain/locate/site";
import { renderFrame, buildFrame, renderSourceItems } from "./html-frame";

const source = ["class Raft {", ...Array.from({ length: 40 }, (_, i) => `    this.step(${i + 2});`), "}"];
const site: Site = {
  file: "raft.ts",
  source,
  within: { name: "start", first: 2, last: 41 },
  line: 20,
  n: 7,
  when: "on S0 at 1.320 s",
  values: [{ text: "term", value: "4" }] as never,
};

test("a frame marks one line of a long function, with its values", () => {
  const { place, when, lines } = buildFrame(site);
  expect([place, when]).toEqual(["raft.ts:20", "in start, on S0 at 1.320 s"]);
  expect([lines[0].label, lines.at(-1)!.label]).toEqual(["12", "24"]);
  expect(lines.filter(({ look }) => look === "marked")).toMatchObject([{ label: "20", values: "term = 4" }]);
});

test("a line without evidence against it is pointed out, but not blamed", () => {
  expect(renderFrame(buildFrame({ ...site, isUnmarked: true })).match(/[▲▸] \d+/g)).toEqual(["▸ 20"]);
});

test("a rule separates lines that aren't neighbors", () => {
  const lines = ["7", "8", "20"].map((label) => ({ label, text: "" }));
  expect(renderSourceItems(lines).match(/data-apart><span>\d+/g)).toEqual(["data-apart><span>20"]);
});

test("a long line is kept whole", () => {
  const text = `send(${"argument, ".repeat(30)}last); * 🎉`;
  expect(renderSourceItems([{ label: "1", text }]).replace(/<[^>]+>/g, "")).toBe(`1${text}`);
});

test("the student's text stays text", () => {
  const text = `"<img>" /* <img> */ <img> // <img>`;
  const lines = [{ label: text, text, values: text, note: text }];
  expect(renderFrame({ place: text, when: text, lines })).not.toContain("<img");
});
