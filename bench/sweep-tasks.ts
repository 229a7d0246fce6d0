import { until } from '../e2e/support/poll';
import type { Stage } from './sweep-scene';
import type { Row } from './sweep-types';

/** The work to time, with its inputs ready. It may return a note, and throws if Deck refuses it. */
export type Task = () => Promise<string | undefined>;

interface Review {
  blocked?: boolean;
  word?: string;
  findings?: { key: string; rule: string; severity: string; accept?: unknown }[];
}

/** Only catches hangs. */
const RUN_MS = 2 * 3_600_000;
const ANSWER_MS = 600_000;

/** The main operations: their kind, and their input if it is not the one that reviews get. */
const RUNS: Record<string, [kind: string, input?: object]> = {
  'restart of a data node': ['restart', { aliases: ['datanode1'] }],
  'rolling restart': ['rolling-restart'],
  'table backup': ['table-backup'],
  'table backup, unchanged': ['table-backup'],
  'metadata backup': ['backup'],
  'config change': ['configure', { documents: '$set maxConnections=700', restart: 'rolling' }],
  upgrade: ['upgrade'],
};

/** Puts the operations around the other rows: first those that leave samples, and last those that would change what the others see. */
export function withOperations(rows: Row[]): Row[] {
  const runs = Object.keys(RUNS).map((name): Row => ({ kind: 'operation', name }));
  const apply: Row = { kind: 'operation', name: 'deck apply, unchanged', line: 'deck apply {file} --yes' };
  return [apply, ...runs.slice(0, -2), ...rows, ...runs.slice(-2)];
}

function blockers({ blocked, findings = [] }: Review): string | undefined {
  const rules = findings.flatMap(({ rule, severity, accept }) =>
    severity === 'error' && !accept ? rule : [],
  );
  return blocked ? `blocked: ${[...new Set(rules)].join(' ')}` : undefined;
}

async function filled({ sample }: Stage, text: string, row: string): Promise<string> {
  let result = text;
  for (const [whole, name = ''] of text.matchAll(/\{([\w-]+)\}/g))
    result = result.replace(whole, String(await sample(name, row)));
  return result;
}

async function commandTask(stage: Stage, { name, line = '' }: Row): Promise<Task> {
  const script = `cd ${await stage.sample('emptyDir')}; ${await filled(stage, line, name)} 2>&1 </dev/null; echo "\n$?"`;
  return async () => {
    const lines = (await stage.deck.shell(`(${script}) | tail -c 2000`)).text.split('\n').filter(Boolean);
    const code = Number(lines.pop());
    if (code === 0) return undefined;
    // These two also follow a complete check that has found something.
    if (code === 1 || code === 3) return `exit code ${code}: ${lines.at(-1)}`;
    throw new Error(`Exit code ${code}: ${lines.slice(-2).join(' ')}`);
  };
}

async function requestTask(stage: Stage, row: Row, cookie: string): Promise<Task> {
  const { kind, name, method, path = '', fields = [] } = row;
  const { deck } = stage;
  const input: Record<string, unknown> = {};
  for (const field of fields.filter((each) => !path.includes(`{${each}}`)))
    input[field] = await stage.sample(field, name);
  const body = method === 'POST' ? input : undefined;
  const query = body ? '' : String(new URLSearchParams(input as Record<string, string>));
  const address = (await filled(stage, path, name)) + (query && `?${query}`);
  if (kind === 'api') return async () => blockers(await deck.call(address, body));
  return async () => {
    const { url } = deck.server;
    const answer = await fetch(url + address, {
      method: method ?? 'GET',
      headers: { cookie, origin: url, 'content-type': 'application/json' },
      body: body ? JSON.stringify(body) : null,
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`HTTP ${answer.status} ${/"en":"(.*?)"/.exec(text)?.[1] ?? ''}`);
    const { pathname } = new URL(answer.url);
    if (pathname === '/sign-in' && !path.startsWith(pathname))
      throw new Error('It leads to the sign-in page.');
    return answer.redirected ? `leads to ${pathname}` : undefined;
  };
}

/** Does what a command does: a review, a start that accepts everything, and the wait for the run. */
async function runTask({ deck, inputOf }: Stage, name: string): Promise<Task> {
  const [kind = '', given] = RUNS[name] ?? [];
  const input = await inputOf(kind, given);
  const path = `${deck.cluster}/operations/${kind}`;
  return async () => {
    const review = await deck.call<Review>(`${path}/review`, { input });
    if (review.blocked) throw new Error(blockers(review));
    const consent = { accepted: review.findings?.map(({ key }) => key), word: review.word };
    const { runId } = await deck.call<{ runId: string }>(`${path}/start`, { input, consent });
    const ended = async () => {
      const run = await deck.call<{ active: boolean; status: string; error?: object }>(`/runs/${runId}`);
      return !run.active && run;
    };
    const { status, error } = await until('the run is over', ended, RUN_MS);
    if (status !== 'succeeded') throw new Error(`The run is ${status}: ${JSON.stringify(error)}`);
    return undefined;
  };
}

export async function taskOf(stage: Stage, row: Row, cookie: string): Promise<Task> {
  const { kind, name, line, path, example } = row;
  if (line) return commandTask(stage, row);
  if (path) return requestTask(stage, row, cookie);
  if (kind === 'operation') return runTask(stage, name);
  const input = await stage.inputOf(name, undefined, example);
  const { deck } = stage;
  return async () => blockers(await deck.call(`${deck.cluster}/operations/${name}/${kind}`, { input }));
}
