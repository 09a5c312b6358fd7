/** Returns a text that changes whenever a source of the checkout in `kit` is added, removed or written. */
export function sourceState(kit: string): string;

/** Records that the checkout was built from sources in this state. */
export function markBuilt(kit: string, state: string): void;

export function isStale(kit: string): boolean;
