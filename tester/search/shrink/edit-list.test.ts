import fc from "fast-check";
import { parseEdits, printEdits } from "../../engine/trace/edit";
import { Edits } from "../../engine/trace/edits";
import { editsWith, shortText } from "./edit-list";

const editText = (edits: readonly string[]): string => shortText(parseEdits(edits.join(",")));
const textWith = (edits: string, more: string): string => printEdits(editsWith(parseEdits(edits), parseEdits(more)));

test("consecutive numbers are merged into a range, regardless of input order", () => {
  expect(editText(["f3", "s3", "c1", "f1", "f2", "m0-1.4", "m0-1.5", "m1-0.5", "w7", "m", "x0.12"])).toBe(
    "s3,m,x0.12,f1-3,c1,m0-1.4-5,m1-0.5,w7",
  );
  expect(editText([])).toBe("");
});

test("the formatted edit list skips exactly what the original edits skip", () => {
  const edit = fc.tuple(fc.constantFrom("f", "c", "w"), fc.integer({ min: 1, max: 15 }));
  fc.assert(
    fc.property(fc.array(edit), (edits) => {
      const read = new Edits(parseEdits(editText(edits.map(([letter, number]) => `${letter}${number}`))));
      for (const [letter, part] of [["f", "fault"] as const, ["c", "command"] as const, ["w", "wait"] as const]) {
        for (let number = 1; number <= 16; number++) {
          const isLeftOut = edits.some(([l, n]) => l === letter && n === number);
          expect(read.next(part) === undefined).toBe(isLeftOut);
        }
      }
    }),
  );
});

test("shortening a wait again replaces its edit and keeps the others", () => {
  expect(textWith("w3.120,w30.9,m0-1.3,f1", "w3.60")).toBe("w30.9,m0-1.3,f1,w3.60");
  expect(textWith("w3.120,m0-1.3", "w3,c1")).toBe("m0-1.3,w3,c1");
  expect(editText(["k3", "k4", "w3.60", "w4"])).toBe("w3.60,k3-4,w4");
});
