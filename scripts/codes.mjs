// Finds the product's error and finding codes, each with its messages.
import { everyBranch } from './codes/branches.mjs';
import { assumeReached } from './codes/conditions.mjs';
import { pairOf, sentenceOf } from './codes/sentences.mjs';
import { isFunction, isWrapper, keyOf, parentOf, projectOf, usesOf } from './codes/syntax.mjs';
import { argsFor, follow, member } from './codes/values.mjs';

const CODE = /^[A-Z][A-Z0-9]*(-[A-Z0-9]+)+$/;
/** Names of encodings and algorithms, and the ids of assumptions, look like codes. */
const NOT_A_CODE = /^(UTF|SHA|ISO|AES|DES|X|RSA|EC|SSH2|UNSIGNED)-|^(START|WORK|SINGLE|FN|BAK|RES)-\d\d$/;
const CODE_KEYS = new Set(['code', 'rule']);
const MESSAGE_KEYS = ['message', 'text', 'cause'];
const MAX_HELPERS = 4;

const isCode = (node) =>
  typeof node.value === 'string' && CODE.test(node.value) && !NOT_A_CODE.test(node.value);

function messageOf(ref, reading) {
  let found = sentenceOf(ref, reading);
  for (const key of MESSAGE_KEYS)
    found ??= sentenceOf(member(ref, key, { ...reading, isText: true }), reading);
  return found;
}

/** Returns the message and the remedy in the expressions next to a code. */
function variantIn(refs, reading) {
  const isChinese = ({ node }) =>
    /\p{sc=Han}/u.test(node.quasis?.map(({ value }) => value.raw) ?? node.value);
  const zh = refs.findIndex(isChinese);
  const pair = zh > 0 ? pairOf(refs[zh - 1], refs[zh], reading) : undefined;
  const [message, ...others] = [pair, ...refs.map((each) => messageOf(each, reading))].filter(Boolean);
  if (!message) return [];
  const named = refs.map((each) => sentenceOf(member(each, 'remedy', { ...reading, isText: true }), reading));
  // Some helpers take the message and the remedy as separate arguments.
  const isQuestion = refs.some((each) => member(each, 'accept', reading));
  return [{ message, remedy: named.find(Boolean) ?? others.at(-1), ...(isQuestion && { isQuestion }) }];
}

/** Returns the expressions that hold the sentences of a code: the other arguments of its call, or its object. */
function around(node, parent) {
  if (parent.arguments?.includes(node)) return parent.arguments.filter((each) => each !== node);
  if (parent.type === 'Property' && parent.key === node) return [parent.value];
  return parent.type === 'Property' && CODE_KEYS.has(keyOf(parent)) ? [parentOf(parent)] : [];
}

/** Returns where a code goes next: the uses of the constant or of the helper's parameter that receives it. */
function onward({ node, args }, parent) {
  if (parent.init === node && parent.id?.name) return usesOf(parent.id).map((use) => ({ node: use, args }));
  if (parent.callee?.type !== 'Identifier') return [];
  const fn = follow({ node: parent.callee, args }, { facts: new Map(), depth: 0, guess: true });
  const param = isFunction(fn?.node) && fn.node.params[parent.arguments.indexOf(node)];
  return param?.name ? usesOf(param).map((use) => ({ node: use, args: argsFor(fn, parent, args) })) : [];
}

/** Returns every message and remedy that a code can have. `trail` holds the places that it has passed through. */
function variantsAt(ref, code, trail = []) {
  const { node, args } = ref;
  const parent = parentOf(node);
  const passed = [...trail, ref];
  if (isWrapper(parent) || (parent.type === 'ConditionalExpression' && parent.test !== node))
    return variantsAt({ node: parent, args }, code, passed);
  const next = new Set(passed.map((each) => each.args)).size > MAX_HELPERS ? [] : onward(ref, parent);
  const further = next.flatMap((each) => variantsAt(each, code, passed));
  const refs = around(node, parent).map((each) => ({ node: each, args }));
  const read = (facts) =>
    passed.every((each) => assumeReached(each, facts)) ? variantIn(refs, { facts, depth: 0 }) : [];
  const here = everyBranch(read, code).flat();
  if (further.length === 0) return here;
  // A helper may add the remedy that it was given after it has built the finding.
  const adviceFor = ({ en }) => here.find(({ message }) => message.en === en)?.remedy;
  return further.map((each) => ({ ...each, remedy: each.remedy ?? adviceFor(each.message) }));
}

/** In a message, "… …" reads as one value. A remedy keeps both, as they may be arguments of a command. */
function readable({ en, zh }, file) {
  // In a log signature, $1 stands for text from the log.
  const filled = (text) => (file.startsWith('lib/core/diagnosis/') ? text.replaceAll('$1', '…') : text);
  const [english, chinese] = [en, zh].map((text) => filled(text).replace(/…( …)+/g, '…'));
  return { en: english, zh: chinese };
}

/**
 * Returns `{ code, message, remedy }` for each variant of each code in `sources`, a map from path to text.
 * Where a file only mentions a code, the entry has no message.
 */
export function codesIn(sources) {
  const project = projectOf(sources);
  return [...sources.keys()].flatMap((file) =>
    project
      .open(file)
      .nodes.filter(isCode)
      .flatMap((node) => {
        const code = node.value;
        const variants = variantsAt({ node, args: new Map() }, code).map(({ message, ...rest }) => ({
          code,
          message: readable(message, file),
          ...rest,
        }));
        const distinct = new Map(variants.map((each) => [JSON.stringify(each), each]));
        return distinct.size > 0 ? [...distinct.values()] : [{ code }];
      }),
  );
}
