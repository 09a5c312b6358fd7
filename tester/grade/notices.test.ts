import { noListener, noteSummary, warning, type Listener } from "./listener";
import { NoticeLog, collectNotices, type Subject } from "./notices";

function command(subject: Subject, stage: (listener: Listener) => void, last?: NoticeLog): [string[], NoticeLog] {
  const lines: string[] = [];
  const log = new NoticeLog({ ...noListener, note: (line) => lines.push(line) }, [...(last?.remarks ?? [])]);
  log.accept(collectNotices(subject, stage));
  return [lines, log];
}

test.each<[Subject, number, "lasting" | "passing"]>([
  ["grading", 1, "lasting"],
  ["class", 0, "lasting"],
  ["tables", 0, "passing"],
  ["outcome", 1, "passing"],
])("a repeated warning about the %s is printed %i times, and is %s", (subject, count, list) => {
  const stage = (listener: Listener): void => warning(listener).note(" Look at a/b.");
  const [lines, log] = command(subject, stage, command(subject, stage)[1]);
  expect([lines.length, log[list]]).toEqual([count, [[" Look at a/b."]]]);
});

test("only a new detail is printed again, under its heading", () => {
  const summary = (text: string, details: string[]) => (listener: Listener) =>
    noteSummary({ text, key: "roster", details }, listener);
  const [, first] = command("class", summary("Roster a.csv:", ["one"]));
  expect(command("class", summary("Roster ../a.csv:", ["one"]), first)[0]).toEqual([]);
  expect(command("class", summary("Roster a.csv:", ["one", "two"]), first)[0]).toEqual(["Roster a.csv:", "  two"]);
});
