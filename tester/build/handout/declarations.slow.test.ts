import { kitRoot } from "../../base/kit-root";
import { generateDeclarations } from "./declarations";

test("an export keeps its type in the declarations, so that a course's mistakes with it are found", () => {
  const untyped = [...generateDeclarations(kitRoot()).values()].flatMap(
    (text) => text.match(/(?<=^export declare \w+ )\w+(?=.*: any(\[\])?;$)/gm) ?? [],
  );
  // Its type comes from zod, whose declarations a handout doesn't need. A course's laws return a type of their own.
  expect(untyped).toEqual(["violationSchema"]);
});
