/** The sharded store of Labs 5A to 5C, and its laws. */
import { service, type LabDefinition } from "raftlab/kit";
import { SHARDED_STORE_IN_GO } from "../go/sharded";
import { fieldsOf } from "../versioned/history";
import {
  clerksReportTheReply,
  formsOf,
  isCount,
  isText,
  messagesKeepTheirForm,
  versionsAreLinearizable,
  type Form,
} from "../versioned/laws";
import { oneOkPerVersion } from "../versioned/one-ok";
import { leadersDontRefuse } from "../versioned/refusals";
import { OPERATIONS, STORE } from "../versioned/store";
import { SHARDS } from "./config";
import { mayGiveUp } from "./giving-up";
import { changesAreFinished, numbersCountUp, oneConfigPerNumber, stepsComeInOrder } from "./laws-of-controllers";
import {
  changesGoThroughTheLog,
  freezesReturnEverything,
  oldNumbersAreStale,
  onlyOwnersAnswer,
} from "./laws-of-groups";
import { locateKey, METHODS } from "./moves";
import { operationsEnd } from "./progress";

const CONFIG = "{ num: number; shards: string[]; groups: Record<string, string[]> }";

const sharded = service({
  name: "sharded",
  server: { file: "versioned/shard-server.ts", className: "ShardServer" },
  clerk: { file: "versioned/shard-clerk.ts", className: "ShardClerk" },
  operations: OPERATIONS,
  hasGroups: true,
  otherServers: { store: STORE },
  otherClients: {
    controller: {
      file: "versioned/controller.ts",
      className: "Controller",
      operations: {
        initConfig: { takes: { config: CONFIG } },
        query: { returns: CONFIG },
        changeConfigTo: { takes: { config: CONFIG } },
        initController: {},
      },
    },
  },
  neverTwice: ["Store.put", "ShardServer.put"],
  tellsLayers: true,
  outlastsFaults: true,
  mayGiveUp,
  model: versionsAreLinearizable(locateKey),
  languages: { go: SHARDED_STORE_IN_GO },
});

const MOVE = { shard: (shard: unknown) => isCount(shard) && (shard as number) < SHARDS, num: isCount };
const REFUSALS = { ErrStale: {}, ErrWrongLeader: {} };

function isData(data: unknown): boolean {
  return (
    Array.isArray(data) &&
    data.map(fieldsOf).every(({ key, value, version }) => isText(key) && isText(value) && isCount(version))
  );
}

const FORMS: Record<string, Form> = {
  ...formsOf("Store"),
  ...formsOf("ShardServer", "ErrWrongLeader", "ErrWrongGroup"),
  [METHODS.freeze]: { args: MOVE, replies: { OK: { data: isData }, ...REFUSALS } },
  [METHODS.install]: { args: { ...MOVE, data: isData }, replies: { OK: {}, ...REFUSALS } },
  [METHODS.delete]: { args: MOVE, replies: { OK: {}, ...REFUSALS } },
};

/**
 * The settings that Labs 5A to 5C share. The order of the laws matters, because each relies on the checks before it.
 */
export const SHARDED = {
  service: sharded,
  isElective: true,
  isAudited: true,
  laws: [
    messagesKeepTheirForm(FORMS),
    clerksReportTheReply("ShardServer", locateKey),
    changesGoThroughTheLog,
    oldNumbersAreStale,
    onlyOwnersAnswer,
    freezesReturnEverything,
    numbersCountUp,
    oneConfigPerNumber,
    stepsComeInOrder,
    changesAreFinished,
    operationsEnd,
    oneOkPerVersion("ShardServer"),
    leadersDontRefuse("ShardServer.put", { needsFormats: true }),
  ],
} satisfies Partial<LabDefinition>;
