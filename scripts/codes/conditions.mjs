// Decides which branch of a condition a reading takes.
import { fork } from './branches.mjs';
import { declarationOf, isWrapper, parentOf, sourceOf } from './syntax.mjs';

/** Follows constants and known arguments, so that two names for one value share their facts. */
function origin({ node, args }, facts) {
  if (isWrapper(node)) return origin({ node: node.expression, args }, facts);
  if (node.type !== 'Identifier') return { node, args };
  const { keys, value, owner, index, fallback } = declarationOf(node);
  if (keys?.length !== 0) return { node, args };
  if (value) return origin({ node: value, args }, facts);
  if (!args.has(owner)) {
    const passed = facts.get(owner)?.arguments[index];
    return { node: passed?.type === 'Literal' ? passed : node, args };
  }
  const given = args.get(owner)[index] ?? (fallback && { node: fallback, args });
  return given ? origin(given, facts) : { node, args };
}

/** Returns the key of the fact that holds the value of an expression. */
export const valueKey = (ref, facts) => `value of ${sourceOf(origin(ref, facts).node)}`;

const FLIPPED = { '!==': '===', '<=': '>', '>=': '<' };

/** Returns a test as `{ known, usual, facts(outcome) }`. The usual outcome of a count is the plural. */
function testOf(ref, facts) {
  const { node, args } = origin(ref, facts);
  const not = (test) => ({
    known: test.known === undefined ? undefined : !test.known,
    usual: test.usual === undefined ? undefined : !test.usual,
    facts: (outcome) => test.facts(!outcome),
  });
  if (node.operator === '!') return not(testOf({ node: node.argument, args }, facts));
  if (node.type === 'Literal') return { known: Boolean(node.value), facts: () => [] };
  if (node.type === 'ObjectExpression') return { known: true, facts: () => [] };
  if (node.type !== 'BinaryExpression') {
    const key = sourceOf(node);
    return { known: facts.get(key), facts: (outcome) => [[key, outcome]] };
  }
  const operator = FLIPPED[node.operator] ?? node.operator;
  const left = { node: node.left, args };
  const { value } = node.right;
  const key = `${valueKey(left, facts)} ${operator} ${sourceOf(node.right)}`;
  const equals = operator === '===' && value !== undefined;
  const actual = equals ? (origin(left, facts).node.value ?? facts.get(valueKey(left, facts))) : undefined;
  const test = {
    known: actual === undefined ? facts.get(key) : String(actual) === String(value),
    usual: value === 1 ? operator === '>' : undefined,
    facts: (outcome) => [[key, outcome], ...(equals && outcome ? [[valueKey(left, facts), value]] : [])],
  };
  return FLIPPED[node.operator] ? not(test) : test;
}

/** Returns the outcome of a test. If it is not known, both outcomes are read. */
export function decide(ref, facts) {
  const test = testOf(ref, facts);
  return test.known ?? fork([test.facts(true), test.facts(false)]);
}

/** Like `decide`, but reads only the outcome that `prefer(usual)` returns, if any. Both languages get the same one. */
export function choose(ref, facts, prefer) {
  const test = testOf(ref, facts);
  if (test.known !== undefined) return test.known;
  const keyFor = (outcome) => `chosen ${test.facts(outcome)[0]}`;
  const outcome = [true, false].find((each) => facts.has(keyFor(each))) ?? prefer(test.usual);
  if (outcome === undefined) return decide(ref, facts);
  facts.set(keyFor(outcome), true);
  return outcome;
}

/** Records the conditions under which a node runs. Returns false if they cannot hold. */
export function assumeReached({ node, args }, facts) {
  for (let child = node, parent = parentOf(node); parent; child = parent, parent = parentOf(parent)) {
    const outcome = child === parent.consequent;
    if (!outcome && child !== parent.alternate) continue;
    const test = testOf({ node: parent.test, args }, facts);
    if (test.known === !outcome) return false;
    for (const [key, value] of test.facts(outcome)) facts.set(key, value);
  }
  return true;
}
