// Prints the rows of the sweep, from the lists of the checkout in the working directory.
import { z } from 'zod';
import { type AnyRequest, paramsIn } from '@/lib/api/request';
import { allRequests } from '@/lib/api/requests';
import type { Command } from '@/lib/cli/commands/command';
import { commands } from '@/lib/cli/commands/table';
import { operations } from '@/lib/registry/kinds';
import { pagesOf } from './pages';
import type { Row } from './sweep-types';

const CHANGES = 'It changes something, and has no dry run.';

/** Arguments that do not follow from the names of a command's positionals. Each line is a row. */
const ARGUMENTS: Record<string, string[]> = {
  apply: ['{file}'],
  'backups restore': ['{cluster} {pointId} --database {database}'],
  'config apply': ['{configDir}'],
  'config diff': ['{configDir}'],
  'config pull': ['{emptyDir} --cluster {cluster}'],
  completion: ['bash'],
  explain: ['{log}'],
  lint: ['{file}'],
  logs: ['{cluster} {alias}'],
  'nodes add': ['{cluster} {host} --role computenode'],
  parse: ['{configDir}'],
  render: ['{file} --out {emptyDir}'],
  restart: ['{cluster}', '{cluster} {alias}', '{cluster} computenode1'],
  run: ['rescan --cluster {cluster}'],
  'take-over': ['{unmanagedHost}'],
  upload: ['{packageFile}'],
};
/** The query parameters without which a page shows nothing. */
const QUERIES: Record<string, string[]> = {
  '/clusters/[clusterId]/config/revisions/compare': ['from', 'to'],
  '/clusters/[clusterId]/data/table': ['database', 'name'],
};
/** These change something without taking a note. */
const CHANGING = ['login', 'logout'];

function commandRows({ name, kind, flags, positionals = [] }: Command): Row[] {
  const isDry = flags.includes('dry-run');
  const row = { kind: 'command', name: `deck ${name}` } as const;
  if (kind === 'server') return [{ ...row, skip: 'It administers Deck’s own server.' }];
  if (CHANGING.includes(name) || (flags.includes('note') && !isDry)) return [{ ...row, skip: CHANGES }];
  const needed = positionals.flatMap((each) => (each.optional ? [] : `{${each.name.toLowerCase()}}`));
  return (ARGUMENTS[name] ?? [needed.join(' ')]).map((words) => {
    const line = [row.name, words, isDry && '--dry-run'].filter(Boolean).join(' ');
    return { ...row, name: line, line };
  });
}

function neededBy({ input, path }: AnyRequest): string[] {
  const shape: Record<string, z.ZodType> = input instanceof z.ZodObject ? input.shape : {};
  const fields = Object.keys(shape).filter((field) => !shape[field]?.safeParse(undefined).success);
  return [...new Set([...paramsIn(path), ...fields])];
}

function requestRow(name: string, request: AnyRequest): Row {
  const { method, path, exempt, download } = request;
  const row = { kind: path ? 'api' : 'console', name } as const;
  if (method !== 'GET' && exempt !== 'reads') return { ...row, skip: CHANGES };
  if (download === 'text/event-stream') return { ...row, skip: 'It is a stream.' };
  return { ...row, method, path: path ?? `/api/${name}`, fields: neededBy(request) };
}

const rows: Row[] = [
  ...pagesOf('.').map((page): Row => {
    const path = page.replace(/\[(\w+)\]/g, '{$1}');
    return { kind: 'page', name: page, method: 'GET', path, fields: QUERIES[page] ?? [] };
  }),
  ...[...allRequests].flatMap(([name, request]) => (request.operation ? [] : requestRow(name, request))),
  ...Object.entries(operations).flatMap(([name, { example }]) =>
    (['review', 'dry-run'] as const).map((kind): Row => ({ kind, name, example })),
  ),
  ...commands.flatMap(commandRows),
];
process.stdout.write(`${JSON.stringify(rows)}\n`, () => process.exit(0));
