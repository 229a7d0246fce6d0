// Finds the product's error and finding codes, each with its messages.
import { parseSync } from 'oxc-parser';

const CODE = /^[A-Z][A-Z0-9]*(-[A-Z0-9]+)+$/;
/** Names of encodings and algorithms look like codes. */
const NOT_A_CODE = /^(UTF|SHA|ISO|AES|DES|X|RSA|EC|SSH2)-/;
const CODE_KEYS = new Set(['code', 'rule']);
/** Properties of a finding or an error that hold text other than its message. */
const ASIDES = new Set(['remedy', 'why', 'fields', 'title']);

const children = (node) =>
  Object.values(node)
    .flat()
    .filter((each) => each?.type);
const keyOf = (property) => property.key?.name ?? property.key?.value;
const property = (object, name) => object.properties?.find((each) => keyOf(each) === name)?.value;
const isCode = (node) =>
  typeof node?.value === 'string' && CODE.test(node.value) && !NOT_A_CODE.test(node.value);

function* walk(node, parents = []) {
  yield [node, parents];
  for (const child of children(node)) yield* walk(child, [node, ...parents]);
}

/** Returns what a name is bound to in the nearest scope that declares it. */
function declared(name, scopes) {
  for (const scope of scopes)
    for (const statement of Array.isArray(scope.body) ? scope.body : []) {
      const declaration = statement.declaration ?? statement;
      const found = [declaration, ...(declaration.declarations ?? [])].find((each) => each.id?.name === name);
      if (found) return found.init ?? found.body;
    }
  return undefined;
}

/** Returns a string expression as text, with an ellipsis for each part that is only known at run time. */
function textOf(node) {
  if (typeof node.value === 'string') return node.value;
  if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked).join('…');
  if (node.type === 'ConditionalExpression') return textOf(node.consequent);
  if (node.type === 'BinaryExpression') return textOf(node.left) + textOf(node.right);
  return '…';
}

const isReadable = (text) => /[\p{L}]{2}/u.test(text);

/** Returns the entry that `table.name` refers to, if the same file declares the table. */
function memberOf(node, scopes) {
  if (node.type !== 'MemberExpression' || node.computed || node.object.type !== 'Identifier')
    return undefined;
  const table = declared(node.object.name, scopes);
  const entry = table && property(table.expression ?? table, node.property.name);
  return entry?.type === 'ObjectExpression' ? entry : undefined;
}

/** Returns the first `{ en, zh }` in an expression, following names that the same file declares. */
function sentence(node, scopes, depth = 0) {
  if (!node || depth > 3 || (node.type === 'Property' && ASIDES.has(keyOf(node)))) return undefined;
  if (node.type === 'Identifier') return sentence(declared(node.name, scopes), scopes, depth + 1);
  const member = memberOf(node, scopes);
  if (member) return sentence(member, scopes, depth + 1);
  const [en, zh] = [property(node, 'en'), property(node, 'zh')];
  if (en && zh && isReadable(textOf(en))) return { en: textOf(en), zh: textOf(zh) };
  for (const child of node.type === 'Property' ? [node.value] : children(node)) {
    const found = sentence(child, scopes, depth);
    if (found) return found;
  }
  return undefined;
}

function remedyIn(nodes, scopes) {
  for (const [node] of nodes.flatMap((each) => [...walk(each)]))
    if (node.type === 'Property' && keyOf(node) === 'remedy') return sentence(node.value, scopes);
  // Some helpers take the message and the remedy as separate arguments.
  const [, ...others] = nodes.map((each) => sentence(each, scopes)).filter(Boolean);
  return others.at(-1);
}

/** Returns the expressions that hold the sentences of a code: the other arguments of its call, or its object. */
function around(node, [parent, ...above]) {
  if (parent.type === 'ConditionalExpression') return around(parent, above);
  if (parent.arguments?.includes(node)) return parent.arguments.filter((each) => each !== node);
  if (parent.type === 'Property' && parent.key === node) return [parent.value];
  return parent.type === 'Property' && CODE_KEYS.has(keyOf(parent)) ? [above[0]] : [];
}

/** Returns every code in a source file as `{ code, message, remedy }`. Where the file only mentions a code, it has no message. */
export function codesIn(file, source) {
  return [...walk(parseSync(file, source).program)]
    .filter(([node]) => isCode(node))
    .map(([node, parents]) => {
      const nodes = around(node, parents);
      const pair = nodes.filter((each) => /Literal$/.test(each.type)).map(textOf);
      const zh = pair.findIndex((text) => /\p{sc=Han}/u.test(text));
      const message =
        zh > 0
          ? { en: pair[zh - 1], zh: pair[zh] }
          : nodes.map((each) => sentence(each, parents)).find(Boolean);
      return { code: node.value, message, remedy: remedyIn(nodes, parents) };
    });
}
