import { scenario } from "raftlab/kit";
import { clerksWait } from "../../shared/goals/versioned-puts";
import { beginPut, put, read, readBack } from "../../shared/versioned/traffic";

/** A get and a put can't reach the server for 30 seconds. A clerk must never give up. */
export default scenario(
  "the server is unreachable",
  {
    plan: "keep a get and a put from reaching the server for 30 s, and then heal the network.",
    points: 8,
    goals: ["service", clerksWait(29_000)],
    servers: 1,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [reader, writer] = await clients.several(2);
    await put(context, writer, "k", 0);
    await read(context, reader, "k");
    cluster.disconnect(reader.id, writer.id);
    void reader.ask("get", "k");
    void beginPut(context, writer, "k", 1);
    await cluster.sleep(30_000);
    cluster.heal();
    await clients.answered();
    await readBack(context, reader, ["k"]);
  },
);
