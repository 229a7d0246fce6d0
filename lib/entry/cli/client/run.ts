import { buffer } from 'node:stream/consumers';
import { coerce } from '@/lib/core/config/coerce';
import { isSecret } from '@/lib/core/config/secret-values';
import { decodeText } from '@/lib/core/encoding/decode';
import { show } from '@/lib/core/show';
import type { OperationInfo } from '@/lib/entry/api/routes/operations';
import { parseJson } from '../parse-json';
import { readDecoded } from '../read-files';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import type { Context } from './context';
import { EXIT } from './failure';
import { finish } from './follow';
import { startOperation } from './start';

interface Schema {
  type?: string;
  enum?: string[];
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
}

async function inputFile(file: string): Promise<object> {
  const { text } = file === '-' ? decodeText(await buffer(process.stdin)) : await readDecoded(file);
  const value = parseJson(file === '-' ? 'standard input' : file, text);
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value;
  throw new UsageError(`${file}: not a JSON object`);
}

/** Converts `FIELD=VALUE` by the field's type, so that `value=4` stays text and `aliases=a,b` becomes a list. */
function fieldOf(setting: string, { properties = {} }: Schema): [string, unknown] {
  const [, name, value = ''] = /^([^=]+)=(.*)$/s.exec(setting) ?? [];
  if (name === undefined) throw new UsageError('--set needs FIELD=VALUE');
  const field = Object.hasOwn(properties, name) ? properties[name] : undefined;
  if (!field)
    throw new UsageError(`unknown field ${show(name)}: use ${Object.keys(properties).join(', ') || 'none'}`);
  if (isSecret(name))
    throw new UsageError(
      `pass ${name} with --input instead, because other users of this computer can see command-line arguments`,
    );
  if (field.type === 'string') return [name, value];
  if (field.items?.type === 'string' && !value.startsWith('['))
    return [name, value.split(',').map((each) => each.trim())];
  try {
    return [name, JSON.parse(value)];
  } catch {
    if (field.type === undefined) return [name, value];
    throw new UsageError(`--set ${name}: ${show(value)} is not a JSON ${field.type}`);
  }
}

async function inputOf({ input, set = [] }: Flags, schema: Schema): Promise<object> {
  const fields = set.map((setting) => fieldOf(setting, schema));
  const repeated = fields.find(([name], at) => fields.findIndex(([other]) => other === name) < at);
  if (repeated)
    throw new UsageError(`--set ${repeated[0]} is given twice: separate several values with commas`);
  const given = { ...(input && (await inputFile(input))), ...Object.fromEntries(fields) };
  return coerce(given, schema) as object;
}

function fieldList({ properties = {}, required = [] }: Schema): string {
  return Object.entries(properties)
    .map(([name, field]) => {
      const text = field.enum ? `${name}=${field.enum.join('|')}` : name;
      return required.includes(name) ? text : `[${text}]`;
    })
    .join(' ');
}

/** Starts an operation. Without a name, lists the operations that this Deck has. */
export async function run(name: string, context: Context): Promise<number> {
  const { api, out, flags } = context;
  if (name === '' && flags.cluster)
    throw new UsageError('specify an operation; to list the operations, enter "deck run" with no options');
  const operations = await api.list<OperationInfo>('/operations');
  if (name === '') {
    for (const { name, summary, input } of operations)
      out.line(`${name}: ${summary}\n    ${fieldList(input as Schema)}`.trimEnd());
    out.result({ operations });
    return EXIT.ok;
  }
  const operation = operations.find((each) => each.name === name);
  if (!operation) throw new UsageError(`unknown operation ${show(name)} ("deck run" lists them)`);
  if (!flags.cluster) throw new UsageError('run needs --cluster NAME');
  const input = await inputOf(flags, operation.input as Schema);
  const { id: clusterId } = await api.cluster(flags.cluster);
  return finish(await startOperation({ clusterId, name, input }, context), context);
}
