import path from 'node:path';
import { closest, distance } from 'fastest-levenshtein';
import type { z } from 'zod';
import { coerce, type TypeSchema } from '@/lib/core/config/coerce';
import { closestForm, textOf } from '@/lib/core/input/problems';
import type { Locale, Text } from '@/lib/core/text';
import { ClusterFile, clusterFileSchema } from '@/lib/operations/deploy/file/schema';
import { readDecoded } from '../read-files';
import { parseSource } from './parse';
import { type FileProblem, Source } from './source';

export interface ReadFile {
  file: ClusterFile;
  source: Source;
  /** Relative paths start here. */
  directory: string;
}

type Issue = z.core.$ZodIssue;

export const NEEDS_REFERENCE: Text = {
  en: 'a secret cannot be written in the file. Use {env: VARIABLE} or {file: PATH}',
  zh: '文件中不能直接写入机密。请使用 {env: 变量名} 或 {file: 路径}',
};
const ENTRIES: Text = { en: 'expected “key: value” entries', zh: '应为“键: 值”形式的条目' };
/** The usual examples for these types are in JSON. */
const IN_YAML: Record<string, Text> = {
  string: { en: 'expected a single value', zh: '应为单个值' },
  array: { en: 'expected a list, with “- ” before each item', zh: '应为列表，每项以“- ”开头' },
  object: ENTRIES,
  record: ENTRIES,
};

const schema = clusterFileSchema() as TypeSchema;
const shapesOf = (each: TypeSchema): TypeSchema[] => each.anyOf?.flatMap(shapesOf) ?? [each];

function keysAt(parent: TypeSchema, [key, ...rest]: string[]): string[] {
  return shapesOf(parent).flatMap(({ properties = {}, items, additionalProperties }) => {
    if (key === undefined) return Object.keys(properties);
    const inner = properties[key] ?? (/^\d+$/.test(key) ? items : additionalProperties);
    return typeof inner === 'object' ? keysAt(inner, rest) : [];
  });
}

function unknownKey(key: string, parent: string[]): Text {
  const known = keysAt(schema, parent).filter((each) => each !== '$schema');
  if (known.includes(key))
    return { en: 'this key cannot be combined with the others here', zh: '此键不能与这里的其他键同时使用' };
  if (/[:=]/.test(key))
    return { en: 'write “key: value”, with a space after the colon', zh: '请按“键: 值”书写，冒号后须有空格' };
  const typed = key.slice(0, 64);
  const near = closest(typed, known) ?? '';
  return distance(typed.toLowerCase(), near.toLowerCase()) <= Math.ceil(near.length / 4)
    ? { en: `unknown key. Did you mean ${near}?`, zh: `未知的键。是否应为 ${near}？` }
    : { en: `unknown key. Use ${known.join(', ')}`, zh: `未知的键。可用的键：${known.join('、')}` };
}

function fileText(issue: Issue, key: string): Text {
  if (/^(adminPassword|password|privateKey|passphrase|sudoPassword)$/.test(key)) return NEEDS_REFERENCE;
  if (key === 'hostKey')
    return {
      en: 'expected a fingerprint, SHA256:…, as ssh-keygen -l prints it',
      zh: '应为 ssh-keygen -l 输出的指纹 SHA256:…',
    };
  if (issue.input === undefined) return { en: 'this key is required', zh: '缺少此键' };
  if (issue.input === null || issue.input === '')
    return key === ''
      ? { en: 'the file is empty', zh: '文件为空' }
      : { en: 'the value is missing', zh: '缺少值' };
  return (issue.code === 'invalid_type' && IN_YAML[issue.expected]) || textOf(issue);
}

function problemsOf(issues: Issue[], parent: string[]): FileProblem[] {
  const misspelt = new Set(
    issues.filter(({ code }) => code === 'unrecognized_keys').map((issue) => issue.path.join('.')),
  );
  return issues.slice(0, 100).flatMap((issue) => {
    const at = [...parent, ...issue.path.map(String)];
    if (issue.code === 'invalid_union' && issue.errors.length > 0)
      return problemsOf(closestForm(issue.errors), at);
    if (issue.code === 'unrecognized_keys')
      return issue.keys
        .slice(0, 100)
        .map((key) => ({ path: [...at, key].join('.'), text: unknownKey(key, at) }));
    // The key that seems to be missing is probably the misspelt one.
    if (issue.input === undefined && issues.length <= 100 && misspelt.has(issue.path.slice(0, -1).join('.')))
      return [];
    return [{ path: at.join('.'), text: fileText(issue, at.at(-1) ?? '') }];
  });
}

/** Reads a cluster file and checks its shape. Pass `decoded` if it is already read. Throws `UsageError` with the line and cause of each problem. */
export async function readClusterFile(name: string, locale: Locale, decoded?: string): Promise<ReadFile> {
  const text = decoded ?? (await readDecoded(name)).text;
  const source = new Source(name, text.replace(/\r*\n|\r/g, '\n'), locale);
  const given = coerce(parseSource(source), schema);
  source.reject(problemsOf(ClusterFile.safeParse(given, { reportInput: true }).error?.issues ?? [], []));
  return { file: ClusterFile.parse(given), source, directory: path.dirname(path.resolve(name)) };
}
