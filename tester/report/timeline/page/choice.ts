/** The selection in the timeline: an event's index, and optionally one of its messages. */
export interface Choice {
  place: number;
  call?: { call: number; part: "request" | "reply"; sent: number };
}

export function isSameMessage(a: NonNullable<Choice["call"]>, b: Choice["call"]): boolean {
  return a.sent === b?.sent && a.part === b.part && a.call === b.call;
}
