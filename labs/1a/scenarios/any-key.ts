import { scenario } from "raftlab/kit";
import { ODD_TEXTS, readBack, writeOddTexts } from "../../shared/versioned/traffic";

/** One clerk writes unusual strings as keys and values, and a second clerk reads them back. */
export default scenario(
  "arbitrary keys and values",
  {
    plan: "write unusual strings as keys and values, and read them back with a second clerk.",
    points: 8,
    goals: ["service"],
    servers: 1,
  },
  async (context) => {
    const { clients } = context;
    const [writer, reader] = await clients.several(2);
    await writeOddTexts(context, writer);
    await readBack(context, reader, ODD_TEXTS);
  },
);
