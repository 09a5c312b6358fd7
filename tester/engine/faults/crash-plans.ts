import type { CrashPlan, Effect } from "../cluster/process";
import type { ScenarioDice } from "../cluster/verbs";

/**
 * Where in an event a crash falls: its effects are ordered, and a crash keeps a prefix of them
 * (docs/internals/determinism.md#crashes).
 */

/** In the next event that saves, before it has: nothing of the event was ever on the disk. */
export const beforeSave: CrashPlan = (effects) => {
  const save = effects.findIndex(isSave);
  return save < 0 ? undefined : save;
};

/** In the next event that saves and then speaks: what was to be said is saved, and nobody hears it. */
export const betweenSaveAndWord: CrashPlan = (effects) => {
  const save = effects.findIndex((effect, i) => isSave(effect) && effects.slice(i + 1).some(isWord));
  return save < 0 ? undefined : save + 1;
};

/** In the next event that speaks and then saves: what was said isn't kept. */
export const betweenWordAndSave: CrashPlan = (effects) => {
  const word = effects.findIndex((effect, i) => isWord(effect) && effects.slice(i + 1).some(isSave));
  return word < 0 ? undefined : word + 1;
};

/** In the next event that saves more than once, after the first time: half of it is on the disk. */
export const betweenSaves: CrashPlan = (effects) => {
  const saves = effects.flatMap((effect, i) => (isSave(effect) ? [i] : []));
  return saves.length < 2 ? undefined : saves[0] + 1;
};

/** In the next event that saves, right after everything that it did. */
export const afterSave: CrashPlan = (effects) => (effects.some(isSave) ? effects.length : undefined);

/** In the next event that answers, right after everything that it did: all that isn't saved by then is lost. */
export const afterAnswer: CrashPlan = (effects) => (effects.some(isAnswer) ? effects.length : undefined);

/** In the next event that answers before it has saved anything, right after everything that it did. */
export const answeredUnsaved: CrashPlan = (effects) => {
  const answer = effects.findIndex(isAnswer);
  return answer < 0 || effects.slice(0, answer).some(isSave) ? undefined : effects.length;
};

/** As the first of these plans says that has something to say of an event. */
export function firstOf(...plans: readonly CrashPlan[]): CrashPlan {
  return (effects) => {
    for (const plan of plans) {
      const after = plan(effects);
      if (after !== undefined) return after;
    }
    return undefined;
  };
}

/** In the next event that sends to several servers: some get the message, the others don't. */
export const betweenSends: CrashPlan = (effects) => {
  const sends = effects.flatMap((effect, i) => (isSend(effect) ? [i] : []));
  return sends.length < 2 ? undefined : sends[0] + 1;
};

/** Right after the first save of another snapshot than `before`. */
export function afterSnapshot(before: string | undefined): CrashPlan {
  return (effects) => {
    const save = effects.findIndex((effect) => effect[0] === "save" && (effect[2] ?? before) !== before);
    return save < 0 ? undefined : save + 1;
  };
}

/**
 * A crash between an entry's commit and the answer to who asked for it: in the event in which the server next answers
 * anybody, once it has applied something. A service that answers in an event of its own is caught there too.
 */
export function beforeAnswer(): CrashPlan {
  let hasApplied = false;
  return (effects) => {
    for (const [i, [kind]] of effects.entries()) {
      if (kind === "apply" || kind === "applySnapshot") hasApplied = true;
      if (hasApplied && kind === "answer") return i;
    }
    return undefined;
  };
}

/** After so many more effects, wherever that falls. */
export function afterEffects(count: number): CrashPlan {
  let left = count;
  return (effects) => {
    if (left <= effects.length) return left;
    left -= effects.length;
    return undefined;
  };
}

/** One of these at random: mostly around a save, where what is promised and what is kept may part. */
export function drawCrash(dice: ScenarioDice): CrashPlan {
  const plans = [
    beforeSave,
    betweenSaveAndWord,
    betweenWordAndSave,
    betweenSaves,
    afterSave,
    afterAnswer,
    betweenSends,
    afterEffects(dice.int(0, 40)),
  ];
  return dice.pick(plans);
}

function isSave([kind]: Effect): boolean {
  return kind === "save";
}

function isSend([kind]: Effect): boolean {
  return kind === "send";
}

function isAnswer([kind]: Effect): boolean {
  return kind === "answer";
}

/** What another server hears. */
function isWord(effect: Effect): boolean {
  return isSend(effect) || isAnswer(effect);
}
