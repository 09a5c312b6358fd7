/**
 * Random programs that nest every way to run code later, and an interpreter that runs them in a realm or in Node
 * itself.
 */
import * as fc from "fast-check";

export interface ProgramStep {
  verb: string;
  /** In ms, as text, because JSON lacks NaN and Infinity. */
  delay: string;
  /** Which timer to clear, counted back from the latest. */
  back: number;
  body: ProgramStep[];
}

const VERBS = "timeout timeout interval immediate immediate then await microtask call clear reset".split(" ");
const DELAYS = "0 0 1 1 1.1 1.9 2 2 2.5 3 5 20 -1 0.5 NaN Infinity 2147483648".split(" ");

function steps(depth: number, minLength = 0): fc.Arbitrary<ProgramStep[]> {
  if (depth === 0) return fc.constant([]);
  const verb = fc.constantFrom(...VERBS);
  const delay = fc.constantFrom(...DELAYS);
  return fc.array(fc.record({ verb, delay, back: fc.nat(3), body: steps(depth - 1) }), { minLength, maxLength: 3 });
}

export const anyProgram = steps(4, 2);

/** `note` gets each entry of the history. `call(handler)` runs the handler as an input, and settles as another. */
export const INTERPRETER = `function interpret(program, note, call) {
  let count = 0;
  const clearers = [];
  const set = (...what) => (note(["set", count, ...what]), count++);
  const perform = (steps) => steps.forEach((step) => verbs[step.verb](step));
  const callback = (id, body) => () => { note(["run", id]); perform(body); };
  const verbs = {
    timeout({ delay, body }) {
      const id = set("timer", delay), handle = setTimeout(callback(id, body), Number(delay));
      clearers.push(() => { note(["clear", id]); clearTimeout(handle); });
    },
    interval({ delay, body }) {
      let id = set("timer", delay), left = 2;
      const clear = () => { left = 0; note(["clear", id]); clearInterval(handle); };
      const handle = setInterval(() => {
        callback(id, body)();
        if (--left > 0) id = set("timer", delay); else clear();
      }, Number(delay));
      clearers.push(clear);
    },
    immediate({ body }) {
      const id = set("immediate"), handle = setImmediate(callback(id, body));
      clearers.push(() => { note(["clear", id]); clearImmediate(handle); });
    },
    then({ body }) { Promise.resolve().then(callback(set("microtask"), body)); },
    async await({ body }) { (await callback(set("microtask"), body))(); },
    microtask({ body }) { queueMicrotask(callback(set("microtask"), body)); },
    call({ body }) {
      const handle = callback(set("input"), body);
      let replied;
      call(() => { handle(); replied = callback(set("input"), body); }).then(() => replied());
    },
    clear({ back }) { clearers.at(-1 - back)?.(); },
    reset(step) { verbs.clear(step); verbs.timeout(step); },
  };
  perform(program);
}`;
