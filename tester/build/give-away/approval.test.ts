import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { checkIsApproved } from "./approval";
import { findOurVersion } from "./our-starter";

let mockApproved: string[] = [];
jest.mock("../../grade/settings", () => ({ courseSettings: () => ({ approvedFiles: mockApproved }) }));

const PATH = "starter/raft.ts";
const HINTED = `// Our own hint.\n${readText(kitRoot(), PATH)}`;

/** Returns the lines of the refusal, or none. */
function release(text: string): string[] {
  try {
    checkIsApproved("", new Map([[PATH, Buffer.from(text)]]), findOurVersion);
    return [];
  } catch (error) {
    return (error as Error).message.split("\n");
  }
}

test("the printed line approves the lines above it, in any editor's form, and no later edit", () => {
  const refusal = release(HINTED);
  expect(refusal.filter((row) => /^ +\d+ \| /.test(row))).toEqual(["    1 | // Our own hint."]);
  mockApproved = JSON.parse(/^export const approvedFiles = (.*);$/.exec(refusal.at(-1)!)![1]) as string[];
  expect([HINTED, `\uFEFF${HINTED.replaceAll("\n", "\r\n")}`].flatMap(release)).toEqual([]);
  expect(release(`${HINTED}// The answer.\n`).at(-1)).toContain(`["${mockApproved[0]}", "${PATH} `);
});
