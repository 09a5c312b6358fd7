export const board: Record<string, unknown> = {};
