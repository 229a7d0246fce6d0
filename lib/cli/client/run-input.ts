import { settingsOf } from '@/lib/core/commands/deck-command';
import { quote } from '@/lib/core/commands/quote';
import { coerce } from '@/lib/core/config/coerce';
import { isSecret } from '@/lib/core/config/secret-values';
import { show } from '@/lib/core/show';
import { parseJson } from '../parse-json';
import { readDecoded } from '../read-files';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';

export interface Schema {
  default?: unknown;
  type?: string;
  enum?: string[];
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
}

async function inputFile(file: string): Promise<object> {
  const name = file === '-' ? 'standard input' : file;
  const { text } = await readDecoded(name, file === '-' ? process.stdin : undefined);
  const value = parseJson(name, text);
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value;
  throw new UsageError({ en: `${file}: not a JSON object`, zh: `${file}：不是 JSON 对象` });
}

/** Converts `FIELD=VALUE` by the field's type, so that `value=4` stays text and `aliases=a,b` becomes a list. */
function fieldOf(
  setting: string,
  { properties = {} }: Schema,
  example: Record<string, unknown>,
): [string, unknown] {
  const [, name, value = ''] = /^([^=]+)=(.*)$/s.exec(setting) ?? [];
  if (name === undefined)
    throw new UsageError({
      en: '--set needs FIELD=VALUE, such as aliases=datanode1',
      zh: '--set 的格式为 FIELD=VALUE，例如 aliases=datanode1',
    });
  const field = Object.hasOwn(properties, name) ? properties[name] : undefined;
  if (!field)
    throw new UsageError({
      en: `unknown field ${show(name)}: use ${Object.keys(properties).join(', ') || 'none'}`,
      zh: `未知字段 ${show(name)}。可用的字段：${Object.keys(properties).join('、') || '无'}`,
    });
  if (isSecret(name))
    throw new UsageError({
      en: `pass ${name} with --input instead, because other users of this computer can see command-line arguments`,
      zh: `请改用 --input 传入 ${name}，因为本机的其他用户可以看到命令行参数`,
    });
  if (field.type === 'string') return [name, value];
  // Not left out: with `aliases=$UNSET`, that would select every node.
  if (field.items && value === '') return [name, []];
  if (field.items?.type === 'string' && !value.startsWith('['))
    return [name, value.split(',').map((each) => each.trim())];
  try {
    const parsed: unknown = JSON.parse(value);
    return [name, field.items ? [parsed].flat() : parsed];
  } catch {
    if (field.type === undefined) return [name, value];
    const shown = settingsOf(example).find((each) => each.startsWith(`${name}=`));
    const hint = shown ? `. Example: --set ${quote(shown)}` : ' (add --help to see its fields)';
    throw new UsageError({
      en: `--set ${name}: ${show(value)} is not a JSON ${field.type}${hint}`,
      zh: `--set ${name}：${show(value)} 不是 JSON ${field.type}${shown ? `。示例：--set ${quote(shown)}` : '（添加 --help 可查看字段）'}`,
    });
  }
}

/** Returns the input that --input and --set give. */
export async function inputOf({ input, set = [] }: Flags, schema: Schema, example = {}): Promise<object> {
  const fields = set.map((setting) => fieldOf(setting, schema, example));
  const repeated = fields.find(([name], at) => fields.findIndex(([other]) => other === name) < at);
  if (repeated)
    throw new UsageError({
      en: `--set ${repeated[0]} is given twice: separate several values with commas`,
      zh: `--set ${repeated[0]} 重复：多个值请用逗号分隔`,
    });
  const given = { ...(input && (await inputFile(input))), ...Object.fromEntries(fields) };
  return coerce(given, schema) as object;
}

export function fieldList({ properties = {}, required = [] }: Schema): string {
  return Object.entries(properties)
    .map(([name, field]) => {
      const text = field.enum ? `${name}=${field.enum.join('|')}` : name;
      return required.includes(name) ? text : `[${text}]`;
    })
    .join(' ');
}

/** Returns a row for each field with its type, and below it the fields of its objects. */
export function fieldLines({ properties = {}, required = [] }: Schema, indent = '  '): string[][] {
  return Object.entries(properties).flatMap(([name, field]) => {
    const item = field.items ?? field;
    const type = `${field.items ? 'list of ' : ''}${item.enum?.join('|') ?? item.type ?? 'JSON'}`;
    const preset = String(field.default ?? '') && ` (default: ${field.default})`;
    return [
      [indent + (required.includes(name) ? name : `[${name}]`), type + preset],
      ...fieldLines(item, `${indent}  `),
    ];
  });
}
