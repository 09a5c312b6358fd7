/** Plays one story alone on a program, in this process. */
import { cpuMs } from "../../../../tester/base/platform/cpu-clock";
import { scenariosOf } from "../../../../tester/course/registry";
import { formatToken } from "../../../../tester/course/scenario";
import { traitsOf } from "../../../../tester/course/test-traits";
import type { Bootable } from "../../../../tester/engine/runtime/mailbox";
import { Randomness } from "../../../../tester/engine/sim/random";
import { printEdits } from "../../../../tester/engine/trace/edit";
import { chooseContinuationAudit } from "../../../../tester/extra-runs/audits/place";
import { bestHost, planStoryAudits, type PlannedAudit } from "../../../../tester/extra-runs/audits/chains";
import { simulate } from "../../../../tester/extra-runs/kinds";
import type { Story } from "../../../../tester/extra-runs/audits/stories/story";

export interface StoryTrial {
  /** The first audit that failed, and the law that it broke. */
  failure?: { token: string; law: string };
  /** The CPU time of each audit that passed. */
  timesMs: number[];
}

/** Returns the audits of a story in a lab part. A story that only follows others gets the two usual endings. */
function auditsOf(story: Story, lab: string): PlannedAudit[] {
  const { subject } = traitsOf(scenariosOf(lab)[0]);
  return planStoryAudits(
    { ...story, audits: { ...(story.keepsFaults && { [subject]: [["loss"], ["silence"]] }), ...story.audits } },
    subject,
  );
}

/** Plays each audit of the story up to `draws` times. It plays none after a test whose own run fails. */
export async function tryStory(program: Bootable, lab: string, story: Story, draws: number): Promise<StoryTrial> {
  const rng = new Randomness(1).stream("sequels");
  const timesMs: number[] = [];
  for (const audit of auditsOf(story, lab)) {
    const test = bestHost(scenariosOf(lab), audit);
    const plain = test && (await simulate(program, test, 1, "", {}));
    for (let draw = 0; test && plain && !plain.violation && draw < draws; draw++) {
      const edits = printEdits([chooseContinuationAudit(plain.trace.events, test, rng, audit.chain)!]);
      const before = cpuMs();
      const played = await simulate(program, test, 1, edits, {});
      const law = played.violation?.law;
      if (law !== undefined) return { failure: { token: formatToken(test, { seed: 1, edits }), law }, timesMs };
      timesMs.push(cpuMs() - before);
    }
  }
  return { timesMs };
}
