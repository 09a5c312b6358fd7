/** The parts of a token, which identify one run of one scenario. */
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
