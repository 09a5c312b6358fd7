/** The kit's own lint rules, as a plugin for oxlint. `.oxlintrc.json` says which files each rule applies to. */

/** Returns a rule that reports every node that matches one of the selectors. */
function forbid(message, selectors) {
  return {
    createOnce: (context) =>
      Object.fromEntries(selectors.map((selector) => [selector, (node) => context.report({ node, message })])),
  };
}

const WAIT = "AwaitExpression > CallExpression[callee.property.name=/^until(Over)?$/]";

export default {
  meta: { name: "raftlab" },
  rules: {
    // Spreading a literal into another literal only keeps the formatter from breaking a line.
    "no-literal-spread": forbid("Inline these members, and let the formatter break the line.", [
      "SpreadElement > ObjectExpression",
      "SpreadElement > ArrayExpression",
      "SpreadElement > TSAsExpression[typeAnnotation.typeName.name='const']",
    ]),
    deterministic: forbid("Use sim/random and virtual time, or performance.now() for time that reaches no trace.", [
      "MemberExpression[object.name='Math'][property.name='random']",
      "MemberExpression[object.name='Date'][property.name='now']",
    ]),
    // A wait that can time out must not do so silently.
    "no-dropped-wait": forbid(
      "Check the result of this wait. Otherwise use reach, which records a mark, or waitUpTo.",
      [`ExpressionStatement > ${WAIT}`, `ExpressionStatement > UnaryExpression > ${WAIT}`],
    ),
    "no-raw-output": forbid("Sanitize output with shown(), shownLine() or line``, and print it with cli/say.ts.", [
      "CallExpression[callee.object.object.name='process'][callee.property.name='write']",
      "CallExpression[callee.object.name='console']",
      "TSAsExpression > TSTypeReference[typeName.name='Shown']",
    ]),
  },
};
