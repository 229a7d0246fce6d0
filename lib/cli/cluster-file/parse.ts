import {
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  type Scalar,
  visit,
  type YAMLMap,
} from 'yaml';
import { hasUndecodable, lookalikeIn } from '@/lib/core/config/characters';
import type { Text } from '@/lib/core/text';
import { parseJson } from '../parse-json';
import type { Source } from './source';

const LIMITS = { characters: 2 ** 20, values: 200_000, depth: 20 };

const INDENTATION: Text = {
  en: 'not valid YAML. Check the indentation, and write each entry as “key: value”, with a space after the colon',
  zh: 'YAML 格式有误。请检查缩进，并按“键: 值”书写，冒号后须有空格',
};
const PLAIN: Text = { en: 'use plain quotes, brackets and spaces', zh: '请使用半角引号、括号和空格' };
/** A line's indentation, its key, and the colon and spaces after that. */
const STRUCTURE = /^[\s\p{Cf}-]*[\w.%?$]*[:：\s\p{Cf}]*/u;
const QUOTES: Text = {
  en: 'a value that starts with * ! % @ or ` needs quotes, and an anchor must be defined before it is used',
  zh: '以 * ! % @ 或 ` 开头的值须加引号；锚点须先定义后使用',
};
const TOO_MUCH: Text = {
  en: 'too many values or levels. Check for anchors that repeat or contain each other',
  zh: '值或嵌套层级过多。请检查是否有锚点反复或相互引用',
};
/** The parser's own messages can quote the text, which may hold a password. */
const CAUSES: Record<string, Text> = {
  TAB_AS_INDENT: { en: 'indent with spaces, not tabs', zh: '请用空格缩进，不要用制表符' },
  MULTIPLE_DOCS: {
    en: 'a second document starts here; a file describes one cluster',
    zh: '此处开始了第二个文档；一个文件只能描述一个集群',
  },
  MISSING_CHAR: {
    en: 'a colon, a space after it, a comma, a dash or a closing quote is missing',
    zh: '缺少冒号、冒号后的空格、逗号、短横线或结束引号',
  },
  BAD_INDENT: { en: 'the indentation is wrong, or a bracket is not closed', zh: '缩进有误，或括号未闭合' },
  BAD_DQ_ESCAPE: { en: 'a backslash in double quotes must be doubled', zh: '双引号中的反斜杠须写两次' },
  BAD_SCALAR_START: QUOTES,
  BAD_ALIAS: QUOTES,
  TAG_RESOLVE_FAILED: QUOTES,
  RESOURCE_EXHAUSTION: TOO_MUCH,
};

/** Whether a file is meant as JSON, whose stricter errors then apply. */
export const isJson = (file: string, text: string): boolean =>
  /\.json$/i.test(file) || (!/\.ya?ml$/i.test(file) && /^\s*[{[]/.test(text));

function checkText(source: Source): void {
  const { file, text } = source;
  if (text.length > LIMITS.characters)
    throw source.errorOn(1, { en: 'a cluster file can have at most 1 MB', zh: '集群文件不能超过 1 MB' });
  if (isJson(file, text)) parseJson(file, text);
  const damaged = text.split('\n').findIndex((line) => hasUndecodable(line) && !/^\s*#/.test(line));
  if (damaged >= 0)
    throw source.errorOn(damaged + 1, {
      en: 'this line has unreadable characters. Save the file as UTF-8',
      zh: '此行含有无法识别的字符。请将文件保存为 UTF-8',
    });
}

/** Parses YAML or JSON, and records each value's line in `source`. YAML's numbers stay as typed, so that 3.00 and 0600 survive. */
export function parseSource(source: Source): unknown {
  checkText(source);
  const json = isJson(source.file, source.text);
  const lineCounter = new LineCounter();
  // A `---` at the very end starts no second document.
  const text = json ? source.text.replaceAll('\t', ' ') : source.text.trimEnd().replace(/\n---$/, '');
  const document = parseDocument(text, {
    lineCounter,
    uniqueKeys: false,
    prettyErrors: false,
    merge: false,
    resolveKnownTags: false,
    schema: 'core',
  });
  const lineOf = (node: unknown): number => lineCounter.linePos((isNode(node) && node.range?.[0]) || 0).line;
  const [fault] = [...document.errors, ...document.warnings];
  if (fault?.code === 'RESOURCE_EXHAUSTION')
    throw source.errorOn(lineCounter.linePos(fault.pos[0]).line, TOO_MUCH);

  const anchors = new Map<string, Node>();
  const targets = new Map<Node, Node | undefined>();
  let faultAt = fault?.pos[0] ?? Infinity;
  visit(document, {
    Node(_, node, parents) {
      const [start = 0, end = 0] = node.range ?? [];
      if (parents.length > 2 * LIMITS.depth) throw source.errorOn(lineOf(node), TOO_MUCH);
      if (node.anchor) anchors.set(node.anchor, node);
      if (isAlias(node)) targets.set(node, anchors.get(node.source));
      if (isAlias(node) && !targets.get(node) && start <= faultAt) throw source.errorOn(lineOf(node), QUOTES);
      // An open quote is reported where its text ends.
      if (isScalar(node) && node.type?.startsWith('QUOTE') && end === faultAt) faultAt = start;
    },
  });
  if (fault) {
    const { line } = lineCounter.linePos(faultAt);
    // The parser notices such a character only on a later line.
    const odd = text.split('\n', line).findIndex((each) => lookalikeIn(STRUCTURE.exec(each)?.[0] ?? ''));
    throw odd < 0 ? source.errorOn(line, CAUSES[fault.code] ?? INDENTATION) : source.errorOn(odd + 1, PLAIN);
  }

  function scalar(node: Scalar): unknown {
    const { value, type } = node;
    if (typeof value === 'number' && !json) return node.source;
    if (type === 'PLAIN' && /^[“”‘’＂＇｛［\s\p{Cf}]|[\s\p{Cf}]$|\s[#＃]/u.test(String(value)))
      throw source.errorOn(lineOf(node), PLAIN);
    return type?.startsWith('BLOCK') ? String(value).trimEnd() : value;
  }

  function mapping({ items }: YAMLMap, path: string[], depth: number): object {
    const keyOf = (key: unknown): string => String(isScalar(key) ? scalar(key) : '?');
    const merged = items
      .filter(({ key }) => keyOf(key) === '<<')
      .flatMap(({ value }) => (isSeq(value) ? value.items : [value]))
      .reverse();
    const entries = merged.flatMap((each) => {
      if (isMap(isAlias(each) ? targets.get(each) : each))
        return Object.entries(convert(each, path, depth + 1) ?? {});
      throw source.errorOn(lineOf(each), {
        en: '<< needs an anchor of “key: value” entries, such as *login',
        zh: '<< 之后须为“键: 值”条目的锚点，例如 *login',
      });
    });
    const seen = new Map<string, number>();
    for (const { key, value } of items) {
      const name = keyOf(key);
      if (name === '<<' || (path.length === 0 && name.startsWith('x-'))) continue;
      const inner = [...path, name];
      const first = seen.get(name);
      source.lines.set(inner.join('.'), lineOf(key));
      if (first)
        throw source.error(inner.join('.'), {
          en: `this key is already on line ${first}`,
          zh: `此键已在第 ${first} 行出现`,
        });
      seen.set(name, lineOf(key));
      entries.push([name, convert(value, inner, depth + 1)]);
    }
    return Object.fromEntries(entries);
  }

  let count = 0;
  function convert(node: unknown, path: string[], depth: number): unknown {
    if (++count > LIMITS.values || depth > LIMITS.depth) throw source.errorOn(lineOf(node), TOO_MUCH);
    if (isAlias(node)) return convert(targets.get(node), path, depth);
    if (isMap(node)) return mapping(node, path, depth);
    if (!isSeq(node)) return isScalar(node) ? scalar(node) : null;
    return node.items.map((item, index) => {
      source.lines.set([...path, index].join('.'), lineOf(item));
      return convert(item, [...path, String(index)], depth + 1);
    });
  }
  source.lines.set('', lineOf(document.contents) || 1);
  return convert(document.contents, [], 0);
}
