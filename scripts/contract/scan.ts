import { parseAst } from 'vitest/node';

/** A syntax node; only the fields that the scan reads are named. */
interface Node {
  type: string;
  start: number;
  end: number;
  // biome-ignore lint/suspicious/noExplicitAny: the shape depends on `type`
  [field: string]: any;
}

/** A call of a server function. `name` is absent when it is computed, `counts` when its arguments are. */
export interface Call {
  name?: string | undefined;
  counts?: number[] | undefined;
}

/** The DolphinDB functions and columns that one source file uses. */
export interface Usage {
  /** `session.call(…)` and `sharedCall(…)`. */
  calls: Call[];
  scriptCalls: Call[];
  /** Result columns that scripts name or that code reads from rows. */
  columns: string[];
}

const KEYWORDS = new Set(
  'select exec top from where and or not in like group order by as desc asc limit if else for def return true false NULL VALUE _'.split(
    ' ',
  ),
);
const QUERY = /\b(select|exec) [^.]*\bfrom\b|^\s*from \w+\(|^\s*where /;
const PROSE_KEYS = ['en', 'zh', 'seen'];

function walk(node: Node, visit: (node: Node) => boolean | undefined): void {
  if (visit(node) === false) return;
  for (const child of Object.values(node).flat()) if (child?.type) walk(child, visit);
}

/** Returns the text of a string or template, with `_` for each interpolation. */
function textOf(node: Node): string | undefined {
  if (node.type === 'TemplateLiteral') return node.quasis.map((part: Node) => part.value.cooked).join('_');
  return node.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined;
}

function countsOf(node: Node | undefined, constants: Map<string, Node>): number[] | undefined {
  if (!node) return [0];
  if (node.type === 'Identifier') {
    const value = constants.get(node.name);
    return value && countsOf(value, constants);
  }
  if (node.type === 'ConditionalExpression') {
    const a = countsOf(node.consequent, constants);
    const b = countsOf(node.alternate, constants);
    return a && b && [...a, ...b];
  }
  const plain =
    node.type === 'ArrayExpression' && node.elements.every((each: Node) => each.type !== 'SpreadElement');
  return plain ? [node.elements.length] : undefined;
}

/** Returns how many arguments follow the `(` at `open`; undefined when the fragment ends first. */
function argumentCount(script: string, open: number): number | undefined {
  let depth = 0;
  let commas = 0;
  for (let at = open; at < script.length; at++) {
    const char = script.charAt(at);
    if ('([{'.includes(char)) depth++;
    else if (char === ',' && depth === 1) commas++;
    else if (')]}'.includes(char) && --depth === 0) return script.slice(open + 1, at).trim() ? commas + 1 : 0;
  }
  return undefined;
}

const withoutStrings = (script: string): string => script.replace(/"[^"\n]*"|'[^'\n]*'/g, '_');

function callsIn(script: string): Call[] {
  return [...script.matchAll(/(\.?)\b([A-Za-z]\w*!?)\(/g)]
    .filter(([, , name = '']) => !KEYWORDS.has(name))
    .map(({ 0: whole, 1: dot, 2: name, index }) => {
      const count = argumentCount(script, index + whole.length - 1);
      // In `x.f(y)`, x is the first argument.
      return { name, counts: count === undefined ? undefined : [count + (dot ? 1 : 0)] };
    });
}

const namesIn = (script: string, pattern: RegExp): string[] =>
  [...script.matchAll(pattern)].map(([, name = '']) => name);

/** Returns the fields that code reads from the rows of `records(…)`. */
function rowFields(program: Node, source: string, constants: Map<string, Node>): string[] {
  const fields: string[] = [];
  const isRows = (node: Node | undefined, depth = 0): boolean => {
    if (node?.type === 'Identifier') return depth < 3 && isRows(constants.get(node.name), depth + 1);
    if (node?.type !== 'CallExpression') return false;
    return (
      node.callee.name === 'records' ||
      (node.callee.property?.name === 'filter' && isRows(node.callee.object))
    );
  };
  const read = (row: Node | undefined, scope: Node): void => {
    if (row?.type === 'ObjectPattern')
      fields.push(...row.properties.flatMap((each: Node) => each.key?.name ?? []));
    if (row?.type !== 'Identifier') return;
    walk(scope, (node) => {
      if (node.type === 'MemberExpression' && !node.computed && node.object.name === row.name)
        fields.push(node.property.name);
      return true;
    });
  };
  const typedRow = /^: (Row|Record<string, Cell>)$/;
  const declaresRow = /^type Row = NodeWork/m.test(source);
  walk(program, (node) => {
    const [callback] = node.arguments ?? [];
    if (callback?.params && node.callee.object && isRows(node.callee.object))
      read(callback.params[0], callback);
    const declared = Array.isArray(node.body)
      ? node.body.flatMap((each: Node) => each.declarations ?? [])
      : [];
    for (const { id, init } of declared)
      if (id.type === 'ArrayPattern' && isRows(init)) read(id.elements[0], node);
    for (const parameter of Array.isArray(node.params) ? node.params : []) {
      const type = source.slice(parameter.typeAnnotation?.start ?? 0, parameter.typeAnnotation?.end ?? 0);
      if (typedRow.test(type) || (declaresRow && parameter.name === 'row')) read(parameter, node);
    }
    return true;
  });
  return fields;
}

/** Finds the server functions and result columns that a TypeScript file uses. */
export function scan(source: string): Usage {
  const program = parseAst(source, { lang: 'ts' }) as unknown as Node;
  const constants = new Map<string, Node>();
  const sites: Node[][] = [];
  const literals: string[] = [];
  walk(program, (node) => {
    if (node.type === 'VariableDeclarator' && node.init) constants.set(node.id.name, node.init);
    if (node.type === 'CallExpression') {
      const [first] = node.arguments;
      const named = first && !/^(ThisExpression|ArrowFunctionExpression)$/.test(first.type);
      if (node.callee.property?.name === 'call' && named) sites.push(node.arguments);
      if (node.callee.name === 'sharedCall') sites.push(node.arguments.slice(1));
    }
    // Previews, log lines and messages quote calls without making them.
    const prose =
      node.type === 'TaggedTemplateExpression' ||
      /Error$|^calledOn$/.test(node.callee?.name ?? '') ||
      (/Property$/.test(node.type) && [...PROSE_KEYS, 'describe'].includes(node.key?.name));
    const text = textOf(node);
    if (text !== undefined && !text.startsWith('#')) literals.push(withoutStrings(text));
    return !prose;
  });
  const runsScripts = /\bDdbSession\b|\bsession\.run(Raw)?\(/.test(source);
  const scripts = literals.filter(
    (text) => runsScripts || (QUERY.test(text) && /\bfrom (get|load)\w+\(/.test(text)),
  );
  const all = scripts.join('\n');
  const own = new Set([...namesIn(all, /\bas (\w+)/g), ...namesIn(all, /\b(\w+) ?=(?!=)/g)]);
  const queried = scripts
    .filter((text) => QUERY.test(text))
    .flatMap((text) => namesIn(text, /\b([A-Za-z]\w*)\b(?!!?\()/g));
  const read =
    runsScripts || /@\/lib\/protocols\/dolphindb\/(values|work)'/.test(source)
      ? rowFields(program, source, constants)
      : [];
  return {
    calls: sites.map(([name, args]) => ({
      name: name?.type === 'Literal' ? textOf(name) : undefined,
      counts: countsOf(args, constants),
    })),
    scriptCalls: scripts.flatMap(callsIn),
    columns: [...new Set([...queried, ...read])].filter((name) => !KEYWORDS.has(name) && !own.has(name)),
  };
}
