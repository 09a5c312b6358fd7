/** For tests: a salt that `raftlab salt` printed. It is fixed, so the hidden seeds are the same in every run. */
export const SALT = "d9847a84236632fd4009feea77a7c10ab940f21e";
