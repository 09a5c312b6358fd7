/** The kit's own lint rules, as a plugin for oxlint. `.oxlintrc.json` says which files each rule applies to. */

/** Returns a rule that reports every node that matches one of the selectors. */
function forbid(message, selectors) {
  return {
    createOnce: (context) =>
      Object.fromEntries(selectors.map((selector) => [selector, (node) => context.report({ node, message })])),
  };
}

const WAIT = "AwaitExpression > CallExpression[callee.property.name=/^until(Over)?$/]";

const ARRAY_DECLARATION = "VariableDeclarator[id.type='ArrayPattern']";
const FIXED_ARRAY = "ArrayExpression:not(:has(> SpreadElement))";

/** The `printWidth` of `.oxfmtrc.json`. */
const WIDTH = 120;
/** Matches a line that can't be wrapped, because it has a directive or a URL. */
const UNBREAKABLE = /oxlint-disable|@ts-expect-error|https?:\/\//;

/** Reports each line of a comment that is too wide. The formatter wraps only some of them. */
function checkCommentWidth(context) {
  const { sourceCode } = context;
  for (const { loc } of sourceCode.getAllComments()) {
    for (let line = loc.start.line; line <= loc.end.line; line++) {
      const text = sourceCode.lines[line - 1];
      if (text.length <= WIDTH || UNBREAKABLE.test(text)) continue;
      const excess = { start: { line, column: WIDTH }, end: { line, column: text.length } };
      context.report({ loc: excess, message: `Wrap this comment at ${WIDTH} columns.` });
    }
  }
}

export default {
  meta: { name: "raftlab" },
  rules: {
    "comment-width": { createOnce: (context) => ({ Program: () => checkCommentWidth(context) }) },
    // Spreading a literal into another literal only keeps the formatter from breaking a line.
    "no-literal-spread": forbid("Inline these members, and let the formatter break the line.", [
      "SpreadElement > ObjectExpression",
      "SpreadElement > ArrayExpression",
      "SpreadElement > TSAsExpression[typeAnnotation.typeName.name='const']",
    ]),
    "no-paired-declarations": forbid("Declare each name on its own line, next to its value.", [
      `${ARRAY_DECLARATION} > ${FIXED_ARRAY}`,
      `${ARRAY_DECLARATION} > TSAsExpression > ${FIXED_ARRAY}`,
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
    "no-sentences": forbid("Return a typed finding, and word it in explain/wording/.", [
      "Literal[value=/[A-Za-z] [A-Za-z]/]",
      "TemplateElement[value.raw=/[A-Za-z] | [A-Za-z]/]",
    ]),
    "no-wording": forbid("A finder returns data. Leave the wording to its caller.", [
      "ImportDeclaration[source.value=/[.].wording.|base.text.(counted|shown)/]",
    ]),
    "no-empty-match": forbid("Every value matches {} here. Compare this field with toEqual.", [
      "CallExpression[callee.property.name='toMatchObject'] > ObjectExpression[properties.length=0]",
      "CallExpression[callee.property.name='toMatchObject'] Property > ObjectExpression[properties.length=0]",
    ]),
    "no-raw-output": forbid("Sanitize output with shown(), shownLine() or line``, and print it with cli/say.ts.", [
      "CallExpression[callee.object.object.name='process'][callee.property.name='write']",
      "CallExpression[callee.object.name='console']",
      "TSAsExpression > TSTypeReference[typeName.name='Shown']",
    ]),
  },
};
