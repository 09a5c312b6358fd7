import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { confirm } from "../confirm";
import { bundle } from "./bundle";

jest.mock("../confirm");

beforeAll(() => jest.spyOn(process.stdout, "write").mockReturnValue(true));
afterAll(() => jest.restoreAllMocks());

function graderOptions(platform: string, asked: { sandbox: string; memory?: string }): Promise<string> {
  return inScratchFolder(async (folder) => {
    const zip = join(folder, "grader.zip");
    await bundle(platform, zip, { labs: "2a", timeout: "540", ...asked });
    const { options } = unzipSync(readFileSync(zip), { filter: ({ name }) => name === "options" });
    return strFromU8(options).replaceAll("\n", " ");
  });
}

test("the grader in a bundle uses the chosen sandbox and memory limit", async () => {
  const options = await graderOptions("gradescope", { sandbox: "strict", memory: "2048" });
  expect(options.match(/--(sandbox|memory) \S+/g)).toEqual(["--sandbox strict", "--memory 2048"]);
});

test("a bundle with other options is replaced only with consent, and only its owner can read it", () =>
  inScratchFolder(async (folder) => {
    const zip = join(folder, "grader.zip");
    const write = (more: object) => bundle("gradescope", zip, { labs: "2a", timeout: "540", sandbox: "auto", ...more });
    await write({ memory: "600" });
    const first = readFileSync(zip);
    jest.mocked(confirm).mockResolvedValue(false);
    await expect(write({})).rejects.toThrow("stays as it was");
    expect(readFileSync(zip).equals(first)).toBe(true);
    await write({ yes: true });
    expect([readFileSync(zip).equals(first), statSync(zip).mode & 0o077]).toEqual([false, 0]);
  }));

test.each(["gradescope", "classroom50", "prairielearn"])(
  "invalid limits are rejected before they reach %s",
  async (platform) => {
    await expect(graderOptions(platform, { sandbox: "tight" })).rejects.toThrow("--sandbox takes strict");
    await expect(graderOptions(platform, { sandbox: "auto", memory: "2G" })).rejects.toThrow("--memory takes a number");
  },
);

test.each([
  ["gradescope", 2400],
  ["classroom50", 900],
  ["prairielearn", 600],
])("%s would kill a grader that takes %d s", async (platform, seconds) => {
  const asked = { sandbox: "auto", timeout: String(seconds) };
  await expect(graderOptions(platform, asked)).rejects.toThrow(`at most ${seconds} s`);
});
