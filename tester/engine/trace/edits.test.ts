import { parseEdits, type ScenarioPart } from "./edit";
import { Edits } from "./edits";

describe("edits of a run", () => {
  test("an empty list of edits changes nothing", () => {
    const none = new Edits();
    expect([none.next("fault"), none.next("command"), none.next("wait"), none.next("fault")]).toEqual([1, 1, 1, 2]);
    expect([none.last("size")?.servers, none.changesScenario, none.hasOmitted("fault", "command", "wait")]).toEqual([
      undefined,
      false,
      false,
    ]);
    expect(none.messageEdit(0, 1, 0)).toBeUndefined();
    expect([none.takeCrash(0, 1), none.isEarly(0, 1)]).toEqual([false, false]);
  });

  test("faults, commands and waits are numbered separately and can be skipped singly or in ranges", () => {
    const edits = new Edits(parseEdits("f2,c1-2,c4,w3"));
    const first = (part: ScenarioPart): (number | undefined)[] => [1, 2, 3, 4].map(() => edits.next(part));
    expect(edits.hasOmitted("fault", "command", "wait")).toBe(false);
    expect(first("fault")).toEqual([1, undefined, 3, 4]);
    expect([edits.hasOmitted("fault"), edits.hasOmitted("command", "wait")]).toEqual([true, false]);
    expect(first("command")).toEqual([undefined, undefined, 3, undefined]);
    expect(first("wait")).toEqual([1, 2, undefined, 4]);
    expect(edits.changesScenario).toBe(true);
  });

  test("waits can be capped, and the remaining time can be halved", () => {
    const edits = new Edits(parseEdits("w1.30,w2.900,w3"));
    expect([edits.nextWaitMs(100), edits.hasOmitted("wait")]).toEqual([30, true]);
    expect([100, 100, 19].map((ms) => edits.nextWaitMs(ms))).toEqual([100, 0, 19]);
    expect(edits.changesScenario).toBe(true);
    const unmoved = new Edits(parseEdits("w1.900"));
    expect([unmoved.nextWaitMs(100), unmoved.hasOmitted("wait")]).toEqual([100, false]);
  });

  test("nodes can be removed, and a removed clerk's commands are skipped", () => {
    const edits = new Edits(parseEdits("k0,k5-6"));
    expect([0, 1, 4, 5, 6, 7].filter((node) => edits.isAbsent(node))).toEqual([0, 5, 6]);
    expect([edits.next("command", 5), edits.next("command", 7)]).toEqual([undefined, 2]);
    expect([edits.changesScenario, edits.hasOmitted("command")]).toEqual([true, true]);
  });

  test("changing the cluster size counts as changing the scenario", () => {
    expect([new Edits(parseEdits("s3")).last("size")?.servers, new Edits(parseEdits("s3")).changesScenario]).toEqual([
      3,
      true,
    ]);
  });

  test("messages can be exempted from faults by number, by range or all at once", () => {
    const edits = new Edits(parseEdits("m0-1.17,m0-1.20-29,m2-0.0-1"));
    const seen = [edits.messageEdit(0, 1, 17), edits.messageEdit(1, 0, 17), edits.messageEdit(0, 1, 18)];
    expect(seen).toEqual(["exempt", undefined, undefined]);
    expect([19, 20, 29, 30].map((number) => edits.messageEdit(0, 1, number) === "exempt")).toEqual([
      false,
      true,
      true,
      false,
    ]);
    const all = new Edits(parseEdits("m,l0-1.3"));
    expect([all.messageEdit(3, 4, 999), all.messageEdit(0, 1, 3)]).toEqual(["exempt", "lose"]);
    const fateOf = (text: string) => new Edits(parseEdits(text)).messageEdit(0, 1, 3);
    expect(["l0-1.3,m0-1.2-4", "l0-1.3,m0-1.3", "m0-1.3,l0-1.3"].map(fateOf)).toEqual(["lose", "exempt", "lose"]);
    expect(all.changesScenario).toBe(false);
  });

  test("edits can drop, delay or duplicate a given message, crash a server or expire a timer", () => {
    const edits = new Edits(parseEdits("l0-1.0,h1-0.3,d2-1.4,x0.12,e2.5"));
    const messages = [edits.messageEdit(0, 1, 0), edits.messageEdit(1, 0, 3), edits.messageEdit(2, 1, 4)];
    expect(messages).toEqual(["lose", "delay", "double"]);
    expect([edits.takeCrash(1, 12), edits.takeCrash(0, 12), edits.takeCrash(0, 12)]).toEqual([false, true, false]);
    const twice = new Edits(parseEdits("x0.12,x0.12"));
    expect([1, 2, 3].map(() => twice.takeCrash(0, 12))).toEqual([true, true, false]);
    expect([edits.isEarly(2, 5), edits.isEarly(2, 6)]).toEqual([true, false]);
  });
});
