// Parses source files and finds where a name is declared and used.
import path from 'node:path';
import { parseSync } from 'oxc-parser';

const parents = new WeakMap();
const modules = new WeakMap();

export const parentOf = (node) => parents.get(node);
export const keyOf = (property) =>
  property.computed ? undefined : (property.key?.name ?? property.key?.value);
export const isFunction = (node) =>
  /^(ArrowFunctionExpression|Function(Declaration|Expression))$/.test(node?.type);
export const isWrapper = (node) =>
  /^(Parenthesized|Chain|TS(As|Satisfies|NonNull))Expression$/.test(node.type);
export const sourceOf = (node) => modules.get(node).source.slice(node.start, node.end);

/** Returns a node and everything inside it, in source order. */
export function descendants(node, all = []) {
  all.push(node);
  for (const child of Object.values(node).flat())
    if (child?.type) {
      parents.set(child, node);
      descendants(child, all);
    }
  return all;
}

/** Returns a set of source files, given as a map from path to text. Each file is parsed on first use. */
export function projectOf(sources) {
  const parsed = new Map();
  const open = (file) => {
    if (!parsed.has(file)) {
      const source = sources.get(file);
      const module = { file, source, project, nodes: descendants(parseSync(file, source).program) };
      for (const node of module.nodes) modules.set(node, module);
      parsed.set(file, module);
    }
    return parsed.get(file);
  };
  const project = { sources, open };
  return project;
}

/** Returns the names that a pattern binds, each with the keys that lead to its value. */
function namesIn(pattern, keys = []) {
  if (pattern?.type === 'Identifier') return [{ id: pattern, keys }];
  if (pattern?.type === 'AssignmentPattern')
    return namesIn(pattern.left, keys).map((each) =>
      each.id === pattern.left ? { ...each, fallback: pattern.right } : each,
    );
  if (pattern?.type === 'RestElement') return namesIn(pattern.argument, [...keys, undefined]);
  if (pattern?.type === 'ArrayPattern')
    return pattern.elements.flatMap((each, at) => namesIn(each, [...keys, at]));
  return (pattern?.properties ?? []).flatMap((each) =>
    each.argument ? namesIn(each.argument, keys) : namesIn(each.value, [...keys, keyOf(each)]),
  );
}

function imported(name, statement) {
  const { file, project } = modules.get(statement);
  const from = statement.source.value;
  const base = from.startsWith('@/') ? from.slice(2) : path.posix.join(path.posix.dirname(file), from);
  const found = ['.ts', '.tsx', '/index.ts']
    .map((end) => base + end)
    .find((each) => project.sources.has(each));
  return found && declaredIn(project.open(found).nodes[0], name);
}

function declaredBy(statement, name) {
  const node = statement?.declaration ?? statement;
  if (node?.type === 'FunctionDeclaration' && node.id?.name === name)
    return { id: node.id, keys: [], value: node };
  for (const { id, init } of node?.declarations ?? []) {
    const found = namesIn(id).find((each) => each.id.name === name);
    if (found) return { ...found, value: node.kind === 'const' ? init : undefined };
  }
  const specifier = node?.specifiers?.find((each) => (each.exported ?? each.local).name === name);
  if (specifier && node.source) return imported((specifier.imported ?? specifier.local).name, node) ?? {};
  return undefined;
}

function declaredIn(scope, name) {
  for (const [index, param] of (isFunction(scope) ? scope.params : []).entries()) {
    const found = namesIn(param).find((each) => each.id.name === name);
    if (found) return { ...found, owner: scope, index };
  }
  const loop = scope.type.startsWith('For') ? [scope.left ?? scope.init] : [];
  for (const statement of [scope.body, scope.consequent].find(Array.isArray) ?? loop) {
    const found = declaredBy(statement, name);
    if (found) return found;
  }
  return undefined;
}

/** Returns a name's declaration: `{ id, keys, value }` for a constant, `{ id, keys, owner, index }` for a parameter. */
export function declarationOf(identifier) {
  for (let scope = parentOf(identifier); scope; scope = parentOf(scope)) {
    const found = declaredIn(scope, identifier.name);
    if (found) return found;
  }
  return {};
}

const uses = new WeakMap();

/** Returns the places that use a declared name, in all files if it is exported. */
export function usesOf(id) {
  if (uses.has(id)) return uses.get(id);
  const { file, project } = modules.get(id);
  const above = parentOf(parentOf(id));
  const exported = [above, parentOf(above)].some((each) => each?.type === 'ExportNamedDeclaration');
  const files = exported ? [...project.sources].filter(([, text]) => text.includes(id.name)) : [[file]];
  const isLabel = (node, parent) => !parent.computed && (parent.key === node || parent.property === node);
  const found = files
    .flatMap(([each]) => project.open(each).nodes)
    .filter((node) => node.type === 'Identifier' && node.name === id.name && node !== id)
    .filter((node) => !isLabel(node, parentOf(node)) && declarationOf(node).id === id);
  uses.set(id, found);
  return found;
}

/** Returns the calls of a named function. */
export function callsOf(fn) {
  const id = fn.id ?? parentOf(fn).id;
  if (id?.type !== 'Identifier') return [];
  return usesOf(id).flatMap((use) => (parentOf(use).callee === use ? [parentOf(use)] : []));
}
