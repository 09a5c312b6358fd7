import { reliable, scenario } from "raftlab/kit";
import { anotherGoesOn } from "../../shared/change-of-leader";

/**
 * Commands are applied by everybody, in the order in which they were given, at indices 1, 2, 3 (Raft §5.3); and the next leader has them.
 */
export default scenario(
  "basic agreement",
  {
    points: 2,
    shows: ["succession"],
    servers: 3,
    network: reliable,
    classic: true,
    promises: ["disconnect"],
  },
  async (stage) => {
    const { demands } = stage;
    for (let index = 1; index <= 3; index++) {
      await demands.notCommitted(index, 0);
      demands.at(index, await demands.agree("basic"));
    }
    await anotherGoesOn(stage);
  },
);
