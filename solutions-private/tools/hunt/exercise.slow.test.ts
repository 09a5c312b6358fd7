import { HUNT_FILE } from "../../../tester/run/gate/compile";
import { allMutants } from "../../programs/bank";
import { contentsOf, exerciseFor } from "./exercise";

const KEY = Buffer.from("a key");
const mutant = allMutants.find(({ name }) => name === "two-votes-a-term")!;
const student = (login: string) => ({ login, name: "", id: "", section: "" });

test("a student's folder has the program, the task and the form, and nothing about the bug or anybody else", async () => {
  const bug = { mutant, token: "2a/duelling-candidates/1" };
  const exercises = await Promise.all(["ada", "grace"].map((login) => exerciseFor(student(login), bug, KEY)));
  const contents = contentsOf({ format: "raftlab/hunt/1", lab: "2a", salt: "", exercises });
  const own = [...contents].filter(([path]) => path.startsWith("students/ada/"));
  expect(own.map(([path]) => path.split("/")[2]).sort()).toEqual(["README.md", HUNT_FILE, "raft.ts"]);
  for (const secret of [mutant.name, mutant.sin, "grace", "solutions-private", "mutant"]) {
    expect(own.filter(([, bytes]) => bytes.includes(secret)).map(([path]) => path)).toEqual([]);
  }
  expect(contents.get("students/ada/README.md")!.toString()).toContain("replay 2a/duelling-candidates/1 --impl hunt");
});

test("a program that doesn't fail in its run is never handed out", async () => {
  const bug = { mutant, token: "2a/lone-server/1" };
  await expect(exerciseFor(student("ada"), bug, KEY)).rejects.toThrow(
    "two-votes-a-term, written for ada, doesn't fail in 2a/lone-server/1",
  );
});
