/** Like Node's `renameSync`. On Windows, it waits for up to `patienceMs` while another program uses a file. */
export function rename(from: string, to: string, options?: { patienceMs?: number }): void;
