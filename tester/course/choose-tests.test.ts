import { amongReleased } from "./choose-tests";
import { currentCourse, useCourse } from "./course";
import { defaultLabs } from "./registry";

const whole = currentCourse();

test.each([
  [
    ["2a", "2b"],
    ["2a", "2b", "2c"],
    ["2a", "2b"],
  ],
  [["2a", "2b"], ["3a"], ["2b"]],
  [["vr-1"], ["3a"], ["vr-1"]],
])("in a handout of %j, the default labs %j resolve to %j", (released, defaults, taken) => {
  useCourse(() => ({ ...whole, parts: Object.fromEntries(released.map((lab) => [lab, whole.parts[lab]])) }));
  expect(amongReleased(defaults)).toEqual(taken);
  expect(defaultLabs()).toEqual(released);
});
