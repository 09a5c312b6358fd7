/** The files that accompany a student's buggy program: the instructions and the answer form. */
import { FIX_LINES_MAX, HUNT_POINTS } from "../../../tester/grade/hunt/hunt-grade";
import { ALL_RULES } from "../../programs/unwitnessed-rules";
import { labName } from "../../../tester/report/terminal/test-lines";

/** The text of hunt.ts. While this file is next to the program, the tester doesn't diagnose the program's failures. */
export const ANSWER = `/**
 * Your answer: the name of the rule that this program breaks, such as "applied-once-in-order". README.md lists them all.
 * Don't move this file. It also tells raftlab not to give the answer away.
 */
export const rule = "";
`;

/** Returns the text of README.md, which guides the student from the failing run to the answer. */
export function taskPage(lab: string, token: string, rules: ReadonlySet<string>): string {
  const names = (Object.keys(ALL_RULES) as (keyof typeof ALL_RULES)[]).filter((name) => rules.has(name)).sort();
  const list = names.map((name) => {
    const { words, source } = ALL_RULES[name];
    return `- \`${name}\`: ${words}${source === "" ? "" : ` (${source})`}`;
  });
  return `# A bug hunt

The Raft in \`raft.ts\` was correct until somebody changed one thing in it. Now it breaks one rule of Raft. Find out which
rule it is, and fix the program.

1. Put this folder into your copy of the labs, next to \`starter/\`, and call it \`hunt\`.
2. Watch the program fail. The run is the same every time:

   \`\`\`sh
   npx --no-install raftlab replay ${token} --impl hunt --log
   \`\`\`

   With \`--html run.html\` instead of \`--log\`, you get a page that shows the run. You may add \`console.log\` to the program.

3. Write the name of the broken rule into \`hunt.ts\`.
4. Fix the program. Change as little as you can: at most ${FIX_LINES_MAX} lines may differ from the original. Then run all tests of
   Lab ${labName(lab)}:

   \`\`\`sh
   npx --no-install raftlab test ${lab} --impl hunt --seeds grade
   \`\`\`

5. Submit \`raft.ts\` and \`hunt.ts\`.

You get ${HUNT_POINTS.fix} points if every test of Lab ${labName(lab)} passes. Grading uses other seeds too, so hiding the failure won't help.
You get ${HUNT_POINTS.rule} points for naming the rule. Every student gets a different program.

## The rules

${list.join("\n")}
`;
}
