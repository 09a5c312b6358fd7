import { exportRun, type ExportOptions } from "./export";

const TOKEN = "2a/initial-election/1";

/** Invalid arguments, each with the error that is reported before anything runs. */
const BAD: [token: string, options: Omit<ExportOptions, "impl">, sentence: RegExp][] = [
  [TOKEN, {}, /^Name a format: --to perfetto, --to jsonl, --to log, --to svg or --to test\.$/],
  [TOKEN, { to: "pdf" }, /^"pdf" is not a format: --to perfetto, --to jsonl, --to log, --to svg or --to test\.$/],
  [TOKEN, { to: "log", topics: "vote,tmer" }, /^There is no topic "tmer"\. Did you mean timer\?/],
  [TOKEN, { to: "jsonl", topics: "vote" }, /^--topics and --ignore work only with --to log\.$/],
  [
    TOKEN,
    { to: "log", topics: "vote", ignore: "vote" },
    /^These options exclude every topic\. Leave at least one to show\.$/,
  ],
  [TOKEN, { to: "log", from: "1" }, /^--from and --until work only with --to svg\.$/],
  [TOKEN, { to: "svg", from: "1,5" }, /^"1,5" is not a time for --from\./],
  [TOKEN, { to: "svg", from: "2", until: "1" }, /^--until must be later than the start of the animation\.$/],
  ["2a/no-such-test/1", { to: "log" }, /no-such-test/],
  ["nonsense", { to: "log" }, /nonsense/],
];

test.each(BAD)("%s with %j is rejected with a one-line error", async (token, options, sentence) => {
  await expect(exportRun(token, { ...options, impl: "starter" })).rejects.toThrow(
    expect.objectContaining({ name: "UsageError", message: expect.stringMatching(sentence) as string }) as Error,
  );
});
