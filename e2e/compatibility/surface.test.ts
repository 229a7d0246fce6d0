import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { composeNotice, type NoticeItem } from '@/lib/alerts/delivery/compose';
import { webhookRequest } from '@/lib/alerts/transports/presets';
import { apiRoutes } from '@/lib/api/requests';
import { commands } from '@/lib/cli/commands/table';
import { FLAGS } from '@/lib/cli/usage';
import { metricNames } from '@/lib/core/dolphindb/perf-columns';
import { readSpec } from '@/lib/core/topology/read-spec';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { addStateMetrics } from '@/lib/health/state-metrics';
import pages from '@/lib/manual/pages.json';
import { statusHub } from '@/lib/monitoring/status/hub';
import { metricsText } from '@/lib/monitoring/status/prometheus';
import { down, healthWith } from '@/lib/testing/alerts/health';
import { builtCommand } from '@/lib/testing/built-command';
import { dirForFile } from '@/lib/testing/temp-dir';
import manifest from '@/package.json';

// This test has no database, from which the metrics read the nodes' licences.
vi.mock('@/lib/cluster/records/probe-notes', async (original) => ({
  ...(await original<object>()),
  probeNote: async () => undefined,
}));

const work = dirForFile('deck-surface-');
const main = await builtCommand();
const read = (file: string) => readFileSync(file, 'utf8');
const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`);

/** Lists the fields of a JSON value with their types. */
function fields(at: string, value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap((each) => fields(`${at}[]`, each));
  if (value === null || typeof value !== 'object')
    return [`${at}: ${value === null ? 'null' : typeof value}`];
  return Object.entries(value).flatMap(([name, each]) => fields(`${at}.${name}`, each));
}

function commandLine(): string[] {
  const hosts = [1, 2, 3].map((n) => ({ name: `P${n}`, address: `10.0.0.${n}` }));
  const layout = { ha: true, controllers: 3, dataNodesPerHost: 1, computeNodesPerHost: 1, basePort: 8800 };
  mkdirSync(`${work}/bad`);
  const inputs = {
    'short.json': JSON.stringify({ hosts, ...layout }),
    'full.json': JSON.stringify(readSpec({ hosts })),
    'bad/agent.cfg': 'mode=agent\nlocalSite=10.0.0.1:8801:agent1\nworkNum=4\n',
    'bad.log':
      '2030-01-15 10:00:00.000000 <ERROR> :Failed to bind the socket on port 8800 with error code 98\n',
    'good.log': '2030-01-15 10:00:00.000000 <INFO> :Job scheduler initialization completed.\n',
  };
  for (const [name, text] of Object.entries(inputs)) writeFileSync(`${work}/${name}`, text);
  const calls = [
    'render short.json --out good',
    'render full.json --out compose --runtime compose --image dolphindb/dolphindb:v2.00.12 --dir /opt/ddb',
    'lint good',
    'lint bad --json --lang zh',
    'lint missing',
    'parse good --json',
    'explain bad.log --json',
    'explain good.log',
    '--version',
    '--help',
    'unknown',
  ];
  return [
    ...calls.flatMap((call) => {
      const { status, stdout } = spawnSync(process.execPath, [main, ...call.split(' ')], {
        cwd: work,
        encoding: 'utf8',
      });
      const output = call.includes('--json') ? fields(`json ${call.split(' ')[0]} `, JSON.parse(stdout)) : [];
      return [`exit ${status} deck ${call}`, ...output];
    }),
    ...Object.entries(FLAGS).map(([name, { type }]) => `flag --${name}: ${type}`),
    ...commands.flatMap(({ name, flags }) => [
      `command ${name}`,
      ...flags.map((flag) => `command ${name} --${flag}`),
    ]),
  ];
}

/** Returns the names that the manual mentions. Records of design decisions and pages for developers do not count. */
function documented(names: string[], before = ''): string[] {
  const manual = pages
    .filter((page) => !page.endsWith('/codes'))
    .map((page) => read(`docs/${page}.md`))
    .join('\n');
  return names.filter((name) => new RegExp(`${before}${name}(?![\\w:])`).test(manual));
}

/** The routes outside the console and `/api/v1`, such as `/metrics`. */
function routes(): string[] {
  return documented(filesIn('app').flatMap((file) => /^app(\/\w+)\/route\.ts$/.exec(file)?.[1] ?? [])).map(
    (address) => `route ${address}`,
  );
}

/** Variables that code reads, and not those that a message or comment only mentions. */
function variables(): string[] {
  const sources = ['lib', 'scripts', 'server']
    .flatMap(filesIn)
    .filter((file) => /(?<!\.test)\.(ts|mjs)$/.test(file));
  const use = /(?:env(?:\(\))?|given)\.(DECK_\w+|HOST|PORT)\b|\b(DECK_\w+):/g;
  const names = sources.flatMap((file) => [...read(file).matchAll(use)].map(([, a, b]) => a ?? b));
  return documented(names).map((name) => `env ${name}`);
}

async function metrics(): Promise<string[]> {
  const figures = Object.fromEntries(metricNames.map((name) => [name, 1]));
  const nodes = [{ alias: 'n', role: 'controller', health: 'running', isLeader: true, figures }];
  const status = { at: 0, leader: 'n', quorum: { alive: 1, total: 1 }, licenceExpires: '2030-01-01', nodes };
  statusHub().pollers.set('c', { name: 'c', status } as never);
  onTestFinished(() => void statusHub().pollers.delete('c'));
  const register = new Registry();
  addStateMetrics(register, [['c', healthWith(down(2)).answers]]);
  const text = `${await metricsText()}\n${await register.metrics()}`;
  const own = read('lib/monitoring/status/own-metrics.ts').matchAll(/'(deck_\w+)'/g);
  const labelled = [...text.matchAll(/^(dolphindb_\w+)\{(.*)\}/gm)].flatMap(([, name, labels = '']) =>
    [...labels.matchAll(/(\w+)="/g)].map(([, label]) => `metric ${name} {${label}}`),
  );
  // Runtime metrics depend on the Node.js version.
  const plain = [...text.matchAll(/^# TYPE (deck_(?!nodejs_)\w+)/gm), ...own].map(
    ([, name]) => `metric ${name}`,
  );
  return [...labelled, ...plain];
}

function webhook(): string[] {
  const raised: NoticeItem = {
    event: 'raised',
    id: 'a',
    rule: 'node-down',
    severity: 'critical',
    subject: 'n',
    seen: 's',
    cluster: { id: 'c', name: 'c' },
    message: { en: 'm', zh: 'm' },
    raisedAt: '2030-01-15T10:00:00Z',
    clearedAt: null,
    incidentId: 'i',
    effect: { kind: 'none', reads: 'yes', writes: 'yes', headline: { en: 'h', zh: 'h' } },
  };
  const items = [raised, { ...raised, event: 'cleared' as const, clearedAt: raised.raisedAt }];
  const notice = composeNotice(items, 'en', 'https://deck.example', new Date());
  const { body, headers } = webhookRequest('json', { url: 'https://hook.example', secret: 's' }, notice, 0);
  return [
    ...fields('webhook ', JSON.parse(body)),
    ...Object.keys(headers).map((name) => `webhook header ${name}`),
  ];
}

interface Schema {
  type?: string;
  enum?: string[];
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
}

/** An optional field that becomes required loses its `optional` entry. */
function spec(at: string, { type, items, properties = {}, required = [], ...rest }: Schema): string[] {
  return [
    ...(rest.enum ?? [type]).map((each) => `${at}: ${each}`),
    ...(items ? spec(`${at}[]`, items) : []),
    ...Object.entries(properties).flatMap(([name, each]) => [
      ...(required.includes(name) ? [] : [`${at}.${name} optional`]),
      ...spec(`${at}.${name}`, each),
    ]),
  ];
}

test('the documented commands, routes, metrics, variables, webhook fields and spec fields match their snapshot', async () => {
  const present = new Set([
    ...commandLine(),
    ...routes(),
    ...apiRoutes.map(({ method, path, id }) => `api ${method} ${path} ${id}`),
    ...(await metrics()),
    ...variables(),
    ...webhook(),
    ...spec('spec ', z.toJSONSchema(ClusterSpec) as Schema),
    ...documented(Object.keys(manifest.scripts), 'npm (run )?(-s )?').map((name) => `npm run ${name}`),
  ]);
  await expect(`${[...present].sort().join('\n')}\n`).toMatchFileSnapshot('surface.txt');
});
