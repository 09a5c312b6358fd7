import { fingerprintOf, isSalt, deriveSaltKey, newSalt, weaknessOf } from "./salt";

test("each new salt is valid and differs from the last", () => {
  const salt = newSalt();
  expect(isSalt(salt)).toBe(true);
  expect(newSalt()).not.toBe(salt);
});

test.each([
  "",
  "spring",
  "a secret",
  "correct horse battery staple of 2026",
  "0".repeat(40),
  "DistributedSystems-Fall-2026",
  "a1".repeat(20),
])("%j is guessable and is not a valid salt", (text) =>
  expect([isSalt(text), weaknessOf(text)]).toEqual([false, "guessable"]),
);

test.each(["9c4e07b1d85a3f62e0b7c94d1a6f3825", "q3Zr8VnK1xTb6LmW0yHc5JdP+9s=", "3f2b8c1e-7d4a-4e95-b06c-a1d9e5c27f48"])(
  "%j from another random generator is strong enough",
  (text) => expect(weaknessOf(text)).toBeUndefined(),
);

test("a typo in a salt is detected", () => {
  const salt = newSalt();
  const typo = `${salt[0] === "0" ? "1" : "0"}${salt.slice(1)}`;
  expect(isSalt(typo)).toBe(false);
  expect(weaknessOf("9c4e07b1d85a3f62e0b7c94d1a6f3825O1b2c3d")).toBe("mistyped");
});

test("deriving a key from a salt is slow, and the fingerprint is not part of the key", () => {
  const beganAtMs = performance.now();
  const key = deriveSaltKey("a");
  expect(performance.now() - beganAtMs).toBeGreaterThan(50);
  expect(fingerprintOf(key)).toMatch(/^[0-9a-f]{16}$/);
  expect(key.toString("hex")).not.toContain(fingerprintOf(key));
});
