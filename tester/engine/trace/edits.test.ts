import { parseEdits } from "./edit";
import { Edits } from "./edits";

describe("edits of a run", () => {
  test("an empty list of edits changes nothing", () => {
    const none = new Edits();
    expect(none.messageEdit(0, 1, 0)).toBeUndefined();
    expect([none.takeCrash(0, 1), none.isEarly(0, 1)]).toEqual([false, false]);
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
