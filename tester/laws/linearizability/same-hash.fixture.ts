/** Makes all hashes collide. A test must import this first, so that the search loads the mocked hash. */
jest.mock("./hash", () => ({ imul: () => 0, scramble: () => 0 }));
