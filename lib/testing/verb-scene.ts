// Runs a command against canned responses, with or without a terminal.
import { PassThrough } from 'node:stream';
import { afterEach, vi } from 'vitest';
import type { ClientCommand, Context } from '@/lib/cli/client/context';
import { Output } from '@/lib/cli/client/output';
import { Retries } from '@/lib/cli/client/retries';
import type { Flags } from '@/lib/cli/usage';
import type { Text } from '@/lib/core/text';

const { isTTY } = process.stderr;
const wasTerminal = process.stdout.isTTY;
afterEach(() => {
  vi.restoreAllMocks();
  process.stderr.isTTY = isTTY;
  process.stdout.isTTY = wasTerminal;
});

export const text = (en: string): Text => ({ en, zh: en });
const nodes = [
  { alias: 'up', role: 'datanode', health: 'running' },
  { alias: 'dead', role: 'datanode', health: 'stopped' },
];
export const point = (id: string, condition: string, ...tables: string[]): object => ({
  id,
  condition,
  databases: [{ path: 'dfs://m', tables: tables.map((name) => ({ name })) }],
});

interface Scene {
  flags?: Flags;
  review?: object;
  /** Responses by the last part of their path. */
  responses?: Record<string, unknown>;
  /** What the user types on a terminal before it closes. */
  typed?: string;
  /** What the user has typed before any question. */
  ahead?: string;
  onRequest?: (name: string) => void;
}

/** Runs a command on the cluster `lab`, and returns the changes that it posted. */
export async function run(
  command: ClientCommand,
  words: string[],
  { flags = {}, review, responses, typed, ahead, onRequest }: Scene = {},
): Promise<{ result: unknown; posts: [string, object][]; printed: string }> {
  const stdin = Object.assign(new PassThrough(), { isTTY: typed !== undefined, setRawMode: () => stdin });
  if (ahead) stdin.write(ahead);
  const answers = typed?.match(/.*\n/g) ?? [];
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(stdin as never);
  process.stderr.isTTY = stdin.isTTY;
  process.stdout.isTTY = stdin.isTTY;
  let printed = '';
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((chunk) => {
      printed += chunk;
      if (/(\[y\/N\]|>) $/.test(String(chunk))) stdin.push(answers.shift() ?? null);
      return true;
    });
  const steps = [{ key: 's', title: text('Step'), host: 'h1', status: 'succeeded' }];
  const all: Record<string, unknown> = {
    nodes,
    draft: { spec: { nodes } },
    review: { title: text('Review'), findings: [], ...review },
    start: { state: 'started', runId: 'r1' },
    r1: { status: 'succeeded', stages: [{ key: 'stop@h1', steps }] },
    'restore-points': [
      point('p3', 'verified', 'b'),
      point('p2', 'damaged', 'a', 'b'),
      point('p1', 'verified', 'a', 'b'),
    ],
    ...responses,
  };
  const get = async (path: string) => {
    const name = path.split('/').at(-1) ?? '';
    onRequest?.(name);
    return all[path] ?? all[name];
  };
  const posts: [string, object][] = [];
  const post = async (path: string, body = {}) => {
    posts.push([path.replace(/^\/clusters\/c\/(operations\/)?|\/start$/g, ''), body]);
    return path.endsWith('policies') ? { id: 'new' } : get(path);
  };
  const api = {
    get,
    list: get,
    tryGet: async () => undefined,
    query: get,
    post,
    retries: new Retries(),
    cluster: async () => ({ id: 'c', name: 'lab' }),
  };
  const context = { api, flags, out: new Output(false, 'en'), args: ['lab', ...words] };
  const result = await command('lab', context as unknown as Context).catch((error: unknown) => error);
  return { result, posts, printed };
}
