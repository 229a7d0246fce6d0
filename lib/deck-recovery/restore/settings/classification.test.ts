import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checks } from '@/lib/alerts/checks/list';
import { compare, UNREADABLE } from './compare';
import { comparedTables, otherModels } from './models';
import type { Values } from './types';

test('every model is classified, and every column of those that hold a setting', () => {
  const schema = readFileSync('prisma/schema.prisma', 'utf8');
  const classified = new Map<string, unknown>([
    ...Object.entries(otherModels),
    ...Object.entries(comparedTables).map(([name, { fields }]) => [name, fields] as const),
  ]);
  const models = [...schema.matchAll(/^model (\w+) \{(.*?)^\}/gms)];
  expect([...classified.keys()].sort()).toEqual(models.map(([, name]) => name).sort());
  for (const [, model = '', body = ''] of models) {
    const fields = classified.get(model);
    const columns = [...body.matchAll(/^ +(\w+) +(\w+)(?:.*@map\("(\w+)"\))?/gm)].flatMap(
      ([, name, type = '', stored = name]) => (classified.has(type) ? [] : stored),
    );
    if (typeof fields !== 'string') expect(Object.keys(Object(fields)).sort(), model).toEqual(columns.sort());
  }
});

test('no code adds a setting except through the function that knows the keys', () => {
  const writers = ['app', 'lib', 'server']
    .flatMap((dir) => readdirSync(dir, { recursive: true }).map((file) => `${dir}/${file}`))
    .filter((file) => /\.(tsx?|mjs)$/.test(file) && !/\.test\.|\/(testing|generated)\//.test(file))
    .filter((file) => /\.setting\s*\.(upsert|create)/.test(readFileSync(file, 'utf8')));
  expect(writers).toEqual(['lib/platform/db/write-setting.ts']);
});

type Name = keyof typeof comparedTables;

function outcome(name: Name, backup: Values, later: Values, isLater = true): [Values, 'asks' | 'decides'] {
  const { changed, differences } = compare(comparedTables[name], {
    backup,
    later,
    merge: { isLater, restored: {} },
  });
  return [{ ...backup, ...changed }, differences.some((each) => each.needsConfirmation) ? 'asks' : 'decides'];
}

const pinned = { fingerprint: 'A' };

test.each<[Name, string, unknown, unknown, unknown]>([
  ['Cluster', 'ownAccounts', 0, 1, 1],
  ['Cluster', 'consoleAddresses', '*', 'db1', 'db1'],
  ['Credential', 'addresses', 'db[1-3]', 'db[2-4]', 'db2, db3'],
  ['Credential', 'addresses', 'db1', 'db1:2222', ''],
  ['Credential', 'sudo', 'nopasswd', 'none', 'none'],
  ['Credential', 'ownerId', 'otto', 'olga', null],
  ['Host', 'allowPlain', 1, 0, 0],
  ['Host', 'nodePorts', 'direct', 'ssh', 'ssh'],
  ['NodeCertificate', 'trusted', 'plain', pinned, pinned],
  ['NodeCertificate', 'trusted', 'plain', null, null],
  ['OffsiteTarget', 'clusterIds', ['a', 'b'], ['b', 'c'], ['b']],
  ['OffsiteTarget', 'rateLimit', null, 5, 5],
  ['AlertRule', 'severity', 'info', 'warning', 'warning'],
  ['AlertChannel', 'severity', 'critical', 'info', 'info'],
  ['LogPattern', 'nodes', 'd1', '', ''],
  ['BackupPolicy', 'selection', [{ database: 'dfs://a' }], [], []],
  ['RestorePoint', 'pinned', 0, 1, 1],
  ['AlertSilence', 'endsAt', '2030-01-02', '2030-01-01', '2030-01-01'],
])('%s.%s of %j and %j is %j, whichever is in the backup', (name, column, a, b, stricter) => {
  const expected = [{ [column]: stricter }, 'decides'];
  expect(outcome(name, { [column]: a }, { [column]: b })).toEqual(expected);
  expect(outcome(name, { [column]: b }, { [column]: a })).toEqual(expected);
});

test.each<[Name, Values, Values]>([
  ['Cluster', { consoleUser: 'admin' }, { consoleUser: 'deck' }],
  ['AlertChannel', { enabled: 1 }, { enabled: 0 }],
  ['BackupPolicy', { offsiteTargetId: null }, { offsiteTargetId: 'unknown' }],
  ['OffsiteTarget', { encryptionKeySealed: null }, { encryptionKeySealed: UNREADABLE }],
  ['SyslogReceiver', { tls: 0, clientKeySealed: null }, { tls: 1, clientKeySealed: UNREADABLE }],
])('%s returns to %j, and asks', (name, backup, later) => {
  expect(outcome(name, backup, later)).toEqual([backup, 'asks']);
});

test('TLS is kept together with its port', () => {
  const later = { tls: 1, port: 6514 };
  expect(outcome('SyslogReceiver', { tls: 0, port: 514 }, later)).toEqual([later, 'decides']);
});

test('a database that is older than the backup takes away no address, and brings back no host key', () => {
  const both = { addresses: 'a, b' };
  expect(outcome('Credential', both, { addresses: 'a' }, false)).toEqual([both, 'asks']);
  expect(outcome('Host', { hostKey: 'new' }, { hostKey: 'old' }, false)).toEqual([
    { hostKey: 'new' },
    'asks',
  ]);
});

test('every limit of an alert rule has a stricter side', () => {
  for (const [kind] of Object.entries(checks).filter(([, { limit }]) => limit))
    expect(outcome('AlertRule', { kind, threshold: 1 }, { kind, threshold: 2 })[1], kind).toBe('decides');
});
