import { library } from "./library";

test("gradeClass reports a bad time zone under the option's own name", async () => {
  await expect(library.gradeClass("class", { out: "grades", timeZone: "Mars" })).rejects.toThrow(
    'In gradeClass, timeZone takes a name such as Europe/Berlin or UTC, not "Mars".',
  );
});
