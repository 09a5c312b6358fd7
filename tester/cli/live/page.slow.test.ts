/** Tests a live cluster's page in a real browser. */
import { graveFaults } from "../../report/accessibility.fixture";
import { hasChromium, launchChromium } from "../../report/chromium";
import { live, StartedCluster } from "./live.fixture";
import { describeIf } from "../../dev/skip.fixture";

describeIf(hasChromium, "no Chromium")("in Chromium", () => {
  live("the page puts and gets, draws the logs, and shows a leader that is cut off", async () => {
    const cluster = new StartedCluster("page");
    const browser = await launchChromium();
    try {
      const [address] = await cluster.until(/http:\S+secret=\w+/);
      const page = await browser.newPage({ viewport: { width: 1_440, height: 780 }, reducedMotion: "reduce" });
      page.setDefaultTimeout(0);
      const errors: string[] = [];
      page.on("pageerror", (error) => errors.push(error.message));
      // The form gives up on a slow request, so wait until the service is ready.
      await cluster.retry("/kv/x");
      await page.goto(address);
      await page.getByLabel("Value").fill("<b>ü/?");
      await page.getByRole("button", { name: "Put" }).click();
      await page.getByText('put("x", "<b>ü/?"): ok').waitFor();
      await page.getByRole("button", { name: "Get", exact: true }).click();
      await page.getByText('get("x"): "<b>ü/?"').waitFor();
      await page.locator(".entries rect.committed").first().waitFor();
      await page.locator(".server.leader").first().click();
      await page.getByRole("menuitem", { name: "Cut off" }).click();
      await page.locator(".server.apart").waitFor();
      await page.locator(".link.cut").nth(1).waitFor({ state: "attached" });
      expect(await page.locator(".link.cut").count()).toBe(2);
      await page.getByRole("button", { name: "Larger" }).click();
      await page.getByRole("button", { name: "Smaller" }).waitFor();
      await page.evaluate("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
      const logs = (await page.locator(".entries").last().boundingBox())!;
      expect(logs.y + logs.height).toBeLessThan(780);
      expect(await page.evaluate("document.documentElement.scrollHeight")).toBe(780);
      // The cut-off leader's followers hold an election, and the list must name each role as the picture does.
      const texts = (selector: string) =>
        `[...document.querySelectorAll("${selector}")].map((each) => each.textContent)`;
      await page.locator(".server.leader:not(.apart)").waitFor();
      const [listed, drawn] = await page.evaluate<string[][]>(`[${texts(".role")}, ${texts(".server > title")}]`);
      expect(listed.filter((words, id) => !drawn[id].startsWith(`S${id}, ${words}`))).toEqual([]);
      expect(await graveFaults(page)).toEqual([]);
      expect(errors).toEqual([]);
    } finally {
      await browser.close();
      cluster.signal("SIGINT");
      await cluster.ended;
    }
  });
});
