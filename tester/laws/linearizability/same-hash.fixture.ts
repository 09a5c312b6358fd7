/** Gives every pair the same hash. A test imports this before anything else: then the search is loaded without its own hash. */
jest.mock("./hash", () => ({ imul: () => 0, scramble: () => 0 }));
