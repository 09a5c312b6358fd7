import { fingerprintOfSalt, isSalt, deriveSaltKey, newSalt } from "./salt";
import { SALT } from "./salt.fixture";

test("each new salt is valid and differs from the last", () => {
  const salt = newSalt();
  expect(isSalt(salt)).toBe(true);
  expect(newSalt()).not.toBe(salt);
});

test.each(["", "spring", "0".repeat(40), SALT.slice(0, 32), `0${SALT.slice(1)}`])("%j is not a salt", (text) =>
  expect(isSalt(text)).toBe(false),
);

test("a salt outlasts a change of case and a newline, and its fingerprint is not part of the key", () => {
  const mailed = `${SALT.toUpperCase()}\r\n`;
  expect([isSalt(mailed), fingerprintOfSalt(mailed)]).toEqual([true, "305d49aaf0067c54"]);
  expect(deriveSaltKey(SALT).toString("hex")).not.toContain(fingerprintOfSalt(SALT));
});
