import { strToU8, zipSync } from "fflate";
import { droppedOptions, isBundle } from "./earlier-bundle";

function zipFiles(files: Record<string, string>): Uint8Array {
  return zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])));
}

const SCRIPT = "serverFilesCourse/raftlab/prairielearn-run.sh";
const SALTED = { options: "--labs\n2a\n--salt-file\n-\n--seeds\n3\n", salt: "secret" };

test.each([
  [SALTED, SALTED, []],
  [SALTED, { options: "--seeds\n5\n--time-zone\nUTC\n--labs\n2a\n" }, ["--salt", "--seeds 3"]],
  [SALTED, { ...SALTED, salt: "another" }, ["--salt"]],
  [{ ...SALTED, "go/VERSION": "" }, SALTED, ["--go"]],
  [{ "autograder.py": 'options = ["--labs", "2a"]' }, { "autograder.py": 'options = ["--labs", "2b"]' }, ["--labs 2a"]],
  [{ [SCRIPT]: "options=('--labs' '2a' '--seeds' '3')" }, { [SCRIPT]: "options=('--labs' '2a')" }, ["--seeds 3"]],
])("replacing %j with %j drops %j", (earlier, bundle, dropped) =>
  expect(droppedOptions(zipFiles(earlier), zipFiles(bundle))).toEqual(dropped),
);

test("a class's zip isn't a bundle", () =>
  expect([SALTED, { "ada/raft.ts": "" }].map((files) => isBundle(zipFiles(files)))).toEqual([true, false]));

test("a file that isn't a zip has no options", () =>
  expect(droppedOptions(strToU8("x"), zipFiles(SALTED))).toEqual([]));
