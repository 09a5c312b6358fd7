/**
 * The parts of a token, the text that replays one run of one scenario, such as `2a/initial-election/7`.
 *
 * A run that shrinking or searching has found must replay like any other, so its token carries its edits. For example,
 * `l0-1.17` loses message 17 from S0 to S1. No character in an edit is special to a shell, even on Windows. The edits
 * are kept as text, because the token, the JSON and the trace must repeat what was typed.
 */
export interface RunName {
  /** The protocol that the submission implements. The default is the lab part's protocol. */
  protocol?: string;
  lab: string;
  /** The scenario's file name, without extension. */
  scenario: string;
  seed: number;
  /** The changes to the schedule, such as those of a shrunk run, or `""`. */
  edits: string;
}
