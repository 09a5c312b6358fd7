/**
 * Generates a test for the student's my-tests/ folder from the moves of a hand-driven run in the playground. The test
 * makes the same calls as course/by-hand.ts.
 *
 * A test that held only the run's token (the text that replays it) would be shorter, but nobody could read or change
 * it. A trace's first event names its test, so the token's run and the test's run have different hashes. The page shows
 * both.
 */
import { COMMAND_LABEL } from "../../course/by-hand";
import { OWN_FOLDER, OWN_PREFIX } from "../../course/own-scenario";
import type { ClusterSetting } from "../../engine/cluster/cluster";
import type { Move } from "../../engine/trace/moves";
import type { NodeId } from "../../engine/trace/event";

export interface SavedTest {
  lab: string;
  /** The file name without its extension: `figure-8`. */
  name: string;
  title: string;
  seed: number;
  setting: ClusterSetting;
  /** The moves to replay. The caller must pass only moves that the lab part allows. */
  moves: readonly Move[];
  /**
   * True if a restarted server recovers from its peers. The test then calls `boot`, since `restart` would wait for
   * recovery.
   */
  forgets: boolean;
}

export function generateTestFile(test: SavedTest): string {
  const { lab, name, title, seed, setting, moves } = test;
  const writer = new Writer(test);
  // A blank line follows each wait, so that moves made at the same time form a paragraph.
  const lines = moves.flatMap((move, i) => [...writer.linesOf(move), ...(endsParagraph(moves, i) ? [""] : [])]);
  const settings = Object.entries({ ...setting, seeds: [seed] })
    .filter(([, value]) => value !== undefined)
    .map(([field, value]) => `${field}: ${field === "network" ? setting.network.name : formatLiteral(value)}`);
  const imported = [...writer.imports, "myScenario", setting.network.name].sort();
  return [
    `// Put this file in ${OWN_FOLDER}/${lab}/, and run \`make test-mine\`. Its token is ${lab}/${OWN_PREFIX}${name}/${seed}.`,
    `import { ${imported.join(", ")} } from "raftlab/kit";`,
    "",
    "/** This test fails only if a law is broken. A step that no longer applies does nothing. */",
    "export default myScenario(",
    `  ${JSON.stringify(title)},`,
    `  { ${settings.join(", ")} },`,
    `  async ({ ${[...writer.uses].sort().join(", ")} }) => {`,
    ...lines.map((line) => line && `    ${line}`),
    "  },",
    ");",
    "",
  ].join("\n");
}

function endsParagraph(moves: readonly Move[], i: number): boolean {
  return moves[i].kind === "wait" && i > 0 && i < moves.length - 1;
}

function formatLiteral(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatLiteral).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).filter(([, each]) => each !== undefined);
  // Write unusual keys in brackets, because a plain `__proto__` key would set the object's prototype.
  const keyOf = (key: string): string => (/^[a-z]\w*$/i.test(key) ? key : `[${JSON.stringify(key)}]`);
  return fields.length === 0
    ? "{}"
    : `{ ${fields.map(([key, each]) => `${keyOf(key)}: ${formatLiteral(each)}`).join(", ")} }`;
}

class Writer {
  /**
   * The names that the generated code imports from `raftlab/kit`. `uses` lists those it takes from the scenario's
   * context.
   */
  readonly imports = new Set<string>();
  readonly uses = new Set(["cluster"]);
  private clerkCount = 0;
  private holdCount = 0;

  constructor(private readonly test: SavedTest) {}

  linesOf(move: Move): string[] {
    switch (move.kind) {
      case "wait":
        return [`await cluster.sleep(${move.us / 1_000});`];
      case "heal":
        return ["cluster.heal();"];
      case "clerk":
        this.uses.add("clients");
        return [
          `const c${this.clerkCount++} = await clients.${move.client === "" ? "clerk()" : `other(${formatLiteral(move.client)})`};`,
        ];
      case "ask": {
        const clerk = `c${move.node - this.test.setting.servers}`;
        return [`if (!${clerk}.open) void ${clerk}.ask(${[move.op, ...move.args].map(formatLiteral).join(", ")});`];
      }
      case "release":
        return [`cluster.release(held${move.hold + 1});`];
      case "discard":
        return [`held${move.hold + 1}.drop();`];
      default:
        return "node" in move ? [this.atNode(move.kind, this.id(move.node))] : this.atLink(move);
    }
  }

  private atNode(kind: Move["kind"], id: string): string {
    if (kind === "restart") return `await cluster.${this.test.forgets ? "boot" : "restart"}(${id});`;
    if (kind === "timeOut") return `await ${this.addImport("timeOut")}(cluster, ${id});`;
    if (kind === "snapshot") return `await cluster.snapshot(${id});`;
    if (kind !== "command") return `cluster.${kind}(${id});`;
    this.uses.add("demands");
    return `await demands.tryAt(${id}, cluster.command("${COMMAND_LABEL}"));`;
  }

  private atLink(move: Extract<Move, { from: NodeId }>): string[] {
    const from = this.id(move.from);
    const to = this.id(move.to);
    if (move.kind === "cutOneWay") return [`cluster.cut(${from}, ${to});`];
    // `cut` and `mend` apply to both directions. The other moves hold or drop one message, and `newer` counts the later
    // messages on its link.
    if (!("newer" in move)) return [`cluster.${move.kind}(${from}, ${to});`, `cluster.${move.kind}(${to}, ${from});`];
    const message = `{ from: ${from}, to: ${to}${move.newer === 0 ? "" : `, newer: ${move.newer}`} }`;
    if (move.kind === "drop") return [`${this.addImport("dropMessage")}(cluster, ${message});`];
    const hold = this.holdCount++;
    const isUsed = this.test.moves.some((other) => "hold" in other && other.hold === hold);
    return [`${isUsed ? `const held${hold + 1} = ` : ""}${this.addImport("holdMessage")}(cluster, ${message});`];
  }

  private id(node: NodeId): string {
    const { servers } = this.test.setting;
    return node < servers ? String(node) : `c${node - servers}.id`;
  }

  private addImport(name: string): string {
    this.imports.add(name);
    return name;
  }
}
