import { findScenario } from "../../tester/course/registry";
import { runOnce } from "../../tester/run/run-once";
import { STORIES } from "../../tester/extra-runs/audits/stories/library";
import { loaded } from "./built.fixture";
import { changedReference, HAS_GO } from "./forms.fixture";
import { SERVICE_STALL_PROOFS, STALL_PROOFS } from "./stall-proofs";
import { outcomeOf } from "./versioned/runs.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");

const WITH_STALLS = STORIES.filter(({ stalls }) => stalls !== undefined);

/** Schedules depend on Go's version, so the test searches instead of naming tokens. */
const DRAWS = 10;

afterEach(() => jest.restoreAllMocks());

test("each story with stalls has a wrong program", () => {
  expect(WITH_STALLS.filter(({ name }) => !(name in STALL_PROOFS))).toEqual([]);
});

withGo.each(Object.entries(STALL_PROOFS))("%s alone fails its program, and only with stalls", async (key, proof) => {
  for (const story of WITH_STALLS) if (story.name !== key.split(" ")[0]) jest.replaceProperty(story, "stalls", {});
  const [lab, name] = proof.test.split("/");
  const program = await loaded(changedReference(proof.changes), lab);
  let ending: string | undefined;
  for (let draw = 1; draw <= DRAWS && ending === undefined; draw++) {
    const { outcome } = await runOnce(program, findScenario(lab, name)!, 1, `q20.${draw}.stall-sweep.silence`);
    ending = outcome.stalls?.at(-1);
  }
  expect(ending).toMatch(/the run passes\.$/);
});

withGo.each(Object.entries(SERVICE_STALL_PROOFS))("%s fails its program, and only with stalls", async (key, proof) => {
  const { stalls } = await outcomeOf(2025, `${proof.test}/1+q200.1.${key.split(" ")[0]}.silence`, proof.changes);
  expect(stalls?.at(-1)).toMatch(/the run passes\.$/);
});
