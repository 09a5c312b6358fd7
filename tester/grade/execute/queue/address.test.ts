import { parseQueueAddress, withoutPassword } from "./redis";

test.each([
  ["redis://host:6379", "redis://host:6379", undefined],
  ["redis://:sesame@host:6379/2", "redis://host:6379", "sesame"],
  ["rediss://ada:sesame@host", "rediss://host", "sesame"],
  ["REDIS://:ses@me@host", "redis://host", "ses@me"],
  ["redis://:ses%2Fame@[::1]:7000", "redis://[::1]:7000", "ses/ame"],
  ["redis://sesame@host", "redis://host", undefined],
  ["redis://host?password=ses@me", "redis://host", "ses@me"],
  [":sesame@host:6379", "redis://host:6379", "sesame"],
  ["//:sesame@host", "redis://host", "sesame"],
  ["/run/redis.sock?password=sesame", "/run/redis.sock", "sesame"],
  ["6379", "6379", undefined],
])("%s is shown as %s", (url, shown, password) => expect(parseQueueAddress(url)).toEqual({ url, shown, password }));

test.each([
  "redis://:ses/ame@host",
  "redis://ada:123#sesame@host",
  "redis://ada:123?sesame@host",
  "redis://:a@ses?x=ame@host",
  "redis://:ses%ame@host",
  "redis://:sesame",
  "redis:/:sesame@host",
  "http://:sesame@host",
  "",
])("%j is rejected without being echoed", (url) => {
  expect(() => parseQueueAddress(url)).toThrow(/^--queue takes an address such as/);
  expect(() => parseQueueAddress(url)).not.toThrow(/ses.?ame/);
});

test("a password in the address overrides one given separately", () => {
  expect(parseQueueAddress("redis://host", "beside").password).toBe("beside");
  expect(parseQueueAddress("redis://:own@host", "beside").password).toBe("own");
});

test("the password is redacted from a reply that echoes it", () => {
  const answer = "ERR unknown command 'HELLO', with args beginning with: 'AUTH' 'sesame'";
  expect(withoutPassword(answer, parseQueueAddress("redis://:sesame@host"))).toBe(answer.replace("sesame", "…"));
});
