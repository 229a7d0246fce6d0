// Follows an expression to the literal, object or function behind it.
// A reference is `{ node, args }`, where `args` maps each function being read to its arguments.
// A reading is `{ facts, depth, phrase, guess }`. `phrase` is set inside a placeholder, and `guess` forbids forks.
// `isText` says that the value holds both languages, and `exact` that a conditional value counts as unknown.
import { fork } from './branches.mjs';
import { choose, decide, valueKey } from './conditions.mjs';
import { callsOf, declarationOf, descendants, isFunction, isWrapper, keyOf } from './syntax.mjs';

const DEEPEST = 40;
/** Text that passes through more callers is part of some large object, and only known at run time. */
const MAX_CALLERS = 4;
const NO_ARGS = new Map();
/** The entry of `args` that lists the functions being read, to stop at recursion. */
const STACK = Symbol('stack');

/** Returns the `args` inside a function for one call of it. */
export const argsFor = (fn, call, args) =>
  new Map(fn.args).set(STACK, [...(args.get(STACK) ?? []), fn.node]).set(
    fn.node,
    call.arguments.map((node) => ({ node, args })),
  );

/** Returns an argument. Where the call is unknown, a parameter that holds text is read from every caller. */
function argument({ owner, index, fallback, id }, args, reading) {
  if (args.has(owner)) return args.get(owner)[index] ?? (fallback && { node: fallback, args });
  if (!reading.facts.has(owner)) {
    const holdsText = reading.isText || /^(en|zh)$/.test(id.name);
    if (reading.guess || !holdsText || callsOf(owner).length === 0) return undefined;
    if ([...reading.facts.keys()].filter(isFunction).length >= MAX_CALLERS) return undefined;
    fork(callsOf(owner).map((call) => [[owner, call]]));
  }
  if (!reading.isText && !/^(en|zh)$/.test(id.name)) return undefined;
  const node = reading.facts.get(owner).arguments[index] ?? fallback;
  return node && { node, args: NO_ARGS };
}

function named({ node, args }, reading) {
  const found = declarationOf(node);
  if (!found.id) return undefined;
  const inner = { ...reading, isText: reading.isText || /^(en|zh)$/.test(found.keys.at(-1)) };
  const whole = found.owner ? argument(found, args, inner) : found.value && { node: found.value, args };
  return found.keys.reduce((ref, key) => member(ref, key, inner), whole);
}

function branch({ node, args }, reading) {
  const [yes, no] = [node.consequent, node.alternate].map((each) => ({ node: each, args }));
  const test = { node: node.test, args };
  if (!reading.guess && !reading.phrase) return decide(test, reading.facts) ? yes : no;
  const prefer = (usual) => (reading.guess ? (usual ?? true) : reading.phrase.pick(yes, no, usual));
  return choose(test, reading.facts, prefer) ? yes : no;
}

function logical({ node, args }, reading) {
  const [left, right] = [node.left, node.right].map((each) => ({ node: each, args }));
  if (node.operator === '&&') return reading.guess || decide(left, reading.facts) ? right : undefined;
  // In a placeholder, a fallback such as "unknown" is the rare case.
  return follow(left, reading) ?? (reading.phrase ? undefined : right);
}

/** Returns the entry of a table. If the key is unknown, every entry is read. */
function entry({ node, args }, reading) {
  const key = { node: node.property, args };
  const table = follow({ node: node.object, args }, reading);
  const known =
    follow(key, { ...reading, isText: false, guess: true, exact: true })?.node.value ??
    reading.facts.get(valueKey(key, reading.facts));
  if (known !== undefined) return member(table, known, reading);
  const names = (table?.node.properties ?? []).map(keyOf).filter((name) => name !== undefined);
  if (names.length === 0 || reading.guess) return undefined;
  if (reading.phrase && !names.some((name) => reading.phrase.isLong(member(table, name, reading))))
    return undefined;
  return fork(names.map((name) => [[valueKey(key, reading.facts), name]]));
}

const returns = (node) => descendants(node).some(({ type }) => type === 'ReturnStatement');

/** Returns the return statement that a list of statements reaches. */
function reached(statements, args, reading) {
  for (const node of statements.filter(
    (each) => each && !each.declarations && !isFunction(each) && returns(each),
  )) {
    if (node.type === 'ReturnStatement') return node;
    // A helper with several returns formats a value, unless it returns text in both languages.
    if (reading.guess || (reading.phrase && !reading.isText)) return {};
    let inner = [node.block ?? node.body].flat();
    if (node.type === 'IfStatement')
      inner = [decide({ node: node.test, args }, reading.facts) ? node.consequent : node.alternate];
    if (node.type === 'SwitchStatement') {
      const key = valueKey({ node: node.discriminant, args }, reading.facts);
      if (!reading.facts.has(key)) fork(node.cases.map(({ test }) => [[key, test?.value ?? null]]));
      const at = node.cases.findIndex(({ test }) => !test || test.value === reading.facts.get(key));
      inner = at < 0 ? [] : node.cases.slice(at).flatMap(({ consequent }) => consequent);
    }
    const found = reached(inner, args, reading);
    if (found) return found;
  }
  return undefined;
}

function result({ node, args }, reading) {
  const fn = follow({ node: node.callee, args }, { ...reading, isText: false });
  if (!isFunction(fn?.node) || node.arguments.some(({ type }) => type === 'SpreadElement')) return undefined;
  if (args.get(STACK)?.includes(fn.node)) return undefined;
  const inner = argsFor(fn, node, args);
  const { body } = fn.node;
  const value = body.type === 'BlockStatement' ? reached(body.body, inner, reading)?.argument : body;
  return value && { node: value, args: inner };
}

const STEPS = {
  Identifier: named,
  ConditionalExpression: (ref, reading) => (reading.exact ? undefined : branch(ref, reading)),
  LogicalExpression: (ref, reading) => (reading.exact ? undefined : logical(ref, reading)),
  CallExpression: result,
  AwaitExpression: ({ node, args }) => ({ node: node.argument, args }),
  MemberExpression: (ref, reading) => {
    const { object, property, computed } = ref.node;
    if (computed) return entry(ref, reading);
    const isText = reading.isText || /^(en|zh)$/.test(property.name);
    return member({ node: object, args: ref.args }, property.name, { ...reading, isText });
  },
};

/** Returns the reference that an expression leads to, or undefined if that is only known at run time. */
export function follow(ref, reading) {
  if (!ref || reading.depth > DEEPEST) return undefined;
  if (isWrapper(ref.node)) return follow({ ...ref, node: ref.node.expression }, reading);
  const step = STEPS[ref.node.type];
  const deeper = { ...reading, depth: reading.depth + 1 };
  return step ? follow(step(ref, deeper), deeper) : ref;
}

/** Returns a property of an object or an element of an array, without following it. */
export function member(ref, key, reading) {
  const { node, args } = (key !== undefined && follow(ref, reading)) || {};
  if (node?.elements) return node.elements[key]?.type ? { node: node.elements[key], args } : undefined;
  const properties = node?.properties ?? [];
  const own = properties.findLast((each) => !each.argument && String(keyOf(each)) === String(key));
  if (own) return { node: own.value, args };
  for (const { argument: spread } of properties.toReversed()) {
    const found = spread && member({ node: spread, args }, key, { ...reading, depth: reading.depth + 1 });
    if (found) return found;
  }
  return undefined;
}
