/** How long a story waits for the usual actions of a protocol. A program that takes longer doesn't fail. */

export const ELECTION_MS = 1_200;

/** The wait for a heartbeat or a commit. */
export const HEARTBEAT_MS = 150;

/** The longest round trip on a healthy link. */
export const ROUND_TRIP_MS = 4;

/** The wait for a client's operation that isn't required to finish. */
export const OPERATION_MS = 1_500;
