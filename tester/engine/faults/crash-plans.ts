/**
 * Plans for crashing a server in the middle of an event. A plan gets the effects (saves, sends, replies and so on) of
 * each event, and returns how many of them happen before the crash, or undefined to wait for a later event.
 *
 * A crash must be able to fall between a save and a send. So the host performs the first few effects of the event, and
 * drops the rest. Throwing an exception from `save` wouldn't work: a student's `try` would catch it, and the handler
 * would still reply.
 */
import type { CrashPlan, Effect } from "../cluster/process";
import type { ScenarioRng } from "../cluster/verbs";
import { isVisibleEffect } from "../runtime/mailbox";

/** Crashes in the next event that saves, just before the save. */
export const beforeSave: CrashPlan = (effects) => {
  const save = effects.findIndex(isSave);
  return save < 0 ? undefined : save;
};

/** Crashes between a save and a later request or reply, in the next event that has both. */
export const betweenSaveAndSend: CrashPlan = (effects) => {
  const save = effects.findIndex((effect, i) => isSave(effect) && effects.slice(i + 1).some(isMessage));
  return save < 0 ? undefined : save + 1;
};

/** Crashes between a request or reply and a later save, in the next event that has both. */
export const betweenSendAndSave: CrashPlan = (effects) => {
  const message = effects.findIndex((effect, i) => isMessage(effect) && effects.slice(i + 1).some(isSave));
  return message < 0 ? undefined : message + 1;
};

/** Crashes in the next event that saves more than once, after the first save. */
export const betweenSaves: CrashPlan = (effects) => {
  const saves = effects.flatMap((effect, i) => (isSave(effect) ? [i] : []));
  return saves.length < 2 ? undefined : saves[0] + 1;
};

/** Crashes at the end of the next event that saves. */
export const afterSave: CrashPlan = (effects) => (effects.some(isSave) ? effects.length : undefined);

/** Crashes at the end of the next event that sends a reply. Anything that the server would have saved later is lost. */
export const afterAnswer: CrashPlan = (effects) => (effects.some(isAnswer) ? effects.length : undefined);

/** Crashes at the end of the next event that sends a reply without saving first. */
export const answeredUnsaved: CrashPlan = (effects) => {
  const answer = effects.findIndex(isAnswer);
  return answer < 0 || effects.slice(0, answer).some(isSave) ? undefined : effects.length;
};

/** Combines plans. In each event, the first plan that returns a crash point wins. */
export function firstOf(...plans: readonly CrashPlan[]): CrashPlan {
  return (effects) => {
    for (const plan of plans) {
      const after = plan(effects);
      if (after !== undefined) return after;
    }
    return undefined;
  };
}

/** Crashes in the next event that sends several messages, after the first one. */
export const betweenSends: CrashPlan = (effects) => {
  const sends = effects.flatMap((effect, i) => (isSend(effect) ? [i] : []));
  return sends.length < 2 ? undefined : sends[0] + 1;
};

/** Crashes right after the server saves a snapshot that differs from `before`. */
export function afterSnapshot(before: string | undefined): CrashPlan {
  return (effects) => {
    const save = effects.findIndex((effect) => effect[0] === "save" && (effect[2] ?? before) !== before);
    return save < 0 ? undefined : save + 1;
  };
}

/**
 * Crashes between a commit and its reply: just before the first reply that the server sends after applying something.
 * That reply may be in a later event.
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

/** Crashes after `count` more effects, counted across events. */
export function afterEffects(count: number): CrashPlan {
  let left = count;
  return (effects) => {
    if (left <= effects.length) return left;
    left -= effects.length;
    return undefined;
  };
}

/**
 * Crashes in the next event that has visible effects (sends, saves, replies or applies), after at most `count` of them.
 */
export function afterVisibleEffects(count: number): CrashPlan {
  return (effects) => {
    const visible = effects.flatMap((effect, i) => (isVisibleEffect(effect) ? [i] : []));
    return visible.length === 0 ? undefined : (visible[count] ?? effects.length);
  };
}

/**
 * Returns a random plan. Most plans crash near a save, when a server may have told peers something that isn't on disk
 * yet.
 */
export function drawCrash(rng: ScenarioRng): CrashPlan {
  const plans = [
    beforeSave,
    betweenSaveAndSend,
    betweenSendAndSave,
    betweenSaves,
    afterSave,
    afterAnswer,
    betweenSends,
    afterEffects(rng.int(0, 40)),
  ];
  return rng.pick(plans);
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

function isMessage(effect: Effect): boolean {
  return isSend(effect) || isAnswer(effect);
}
