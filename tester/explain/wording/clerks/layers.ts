/** Says whether the replicas or the service on top of them are at fault. */
import type { Layer } from "../../service/layers";
import { type Wording, word } from "../wording";

/** Each takes the protocol's name, such as `Raft`. */
const LAYERS: Wording<Layer, string> = {
  "replica-law": (_, replica) => `Layer: this law is about ${replica}.`,
  "replica-error": (_, replica) => `Layer: the error is in ${replica}. Also check what the service passes to it.`,
  "service-law": () => "Layer: this law is about the service.",
  "replica-mistake-first": (_, replica) => `Layer: this law is about the service, but ${replica} made a mistake first.`,
  "no-leader": (_, replica) => `Layer: this law is about the service, but ${replica} has no leader at the end.`,
  either: (_, replica) => `Layer: the cause may be in the service or in ${replica}.`,
  unknown: () => "",
};

export function describeLayer(layer: Layer, replica = "the replica"): string {
  const text = word(LAYERS, layer, replica);
  if (!layer.hasOtherMistake) return text;
  return `${text} The tester also saw a mistake in ${replica}, which may be unrelated: run the tests for ${replica}.`;
}
