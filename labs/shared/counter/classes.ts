/** The given counter, which tests a state machine layer without any of the student's services. */
export const COUNTER = {
  server: { file: "versioned/counter.ts", className: "CounterServer" },
  clerk: { file: "versioned/counter.ts", className: "CounterClerk" },
  operations: {
    increment: { takes: { label: "string" }, returns: "number", isWrite: true },
    submitAt: { takes: { server: "number", ids: "string[]" } },
    awaitCount: { takes: { server: "number", count: "number" } },
    look: {},
  },
};

/** The counter's operations in audits and walks. */
export const COUNTER_WALK = { read: ["look"], write: (unique: string) => ["increment", unique] as const } as const;
