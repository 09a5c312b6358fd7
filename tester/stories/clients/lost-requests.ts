/**
 * Loses the first message of each kind between each client and each server. Afterward, every server has been sent a
 * request.
 */
import type { Message } from "../../engine/net/message";
import { losesBothWays } from "../pairs/goals";
import { whileLosing } from "../pairs/lost-and-repeated";
import type { Story } from "../story";

export const lostRequests: Story = {
  name: "lost-requests",
  summary: "lost one message of each kind between clients and servers",
  family: "lost messages",
  goals: [losesBothWays("a client's request is lost, and so is a reply")],
  audits: {
    service: [
      ["caught-up", "old-requests", "silence"],
      ["reboot", "old-requests", "silence"],
    ],
    groups: [["silence"]],
  },
  prefers: "compacts",
  walks: { service: 1 },
  async play(stage) {
    const { cluster, dice, servers, workload } = stage;
    const isOfClient = ({ from, to }: Message): boolean => Math.max(from, to) >= cluster.size;
    await whileLosing(stage, isOfClient, async () => {
      await stage.untilIdle();
      for (const id of dice.shuffle(servers)) {
        await workload.offer(id, 1);
        await stage.untilIdle();
      }
    });
    await workload.readAt?.(await stage.leaderOf());
    await stage.untilIdle();
  },
};
