import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { forbids, isHazard } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { catalogsLost } from './catalogs';
import { checksOf, featureTable } from './table';

const servers = [1, 2, 3].map((n) => ({ name: `P${n}`, address: `10.0.0.${n}` }));
const plain = defaultHaSpec(servers, { computeNodesPerHost: 0 });
const compute = (alias, port) => ({
  alias,
  role: 'computenode',
  host: '10.0.0.1',
  port,
  computeGroup: 'risk',
});
const grouped = { ...plain, nodes: [...plain.nodes, compute('risk1', 8810), compute('risk2', 8811)] };
const withSetting = (name, value) => ({ ...plain, nodeSettings: [...plain.nodeSettings, { name, value }] });

const token = (user, status = 'valid') => ({ id: `${user}-1`, user, status, usable: status === 'valid' });
const ticks = { catalog: 'market', schema: 'ticks', database: 'dfs://ticks' };
const silent = { because: { en: 'No leader controller responds.', zh: '没有响应。' } };
const change = (more) => ({ hosts: [], add: [], remove: [], rehearsal: false, ...more });
const onNewHost = change({
  hosts: [{ name: 'P4', address: '10.0.0.4' }],
  add: [{ alias: 'datanode4', role: 'datanode', host: '10.0.0.4', port: 8802 }],
});
const back = { keepsMetadata: { older: '3.00.6.2', newer: '3.00.6.3' } };

async function review(family, intent = {}, { tokens = [], catalogs = [] } = {}) {
  const usage = { tokens: vi.fn(async () => tokens), catalogs: vi.fn(async () => catalogs) };
  const whole = { spec: plain, steps: [], version: '3.00.6.3', ...intent };
  const findings = (await Promise.all(checksOf(family).map((check) => check(whole, usage)))).flat();
  const kinds = findings.map(
    (each) => `${each.rule} ${forbids(each) ? 'refused' : isHazard(each) ? 'hazard' : 'note'}`,
  );
  return { findings, kinds, usage };
}

test('every code in the table is made somewhere else', () => {
  const source = readdirSync('lib', { recursive: true })
    .filter(
      (name) =>
        /(?<!\.test|used-features\/table)\.ts$/.test(name) &&
        !/^(testing|core\/remedies)|generated/.test(name),
    )
    .map((name) => readFileSync(`lib/${name}`, 'utf8'))
    .join();
  const codes = Object.values(featureTable).flatMap((row) =>
    Object.values(row).flatMap((cell) => cell.codes),
  );
  expect([...new Set(codes)].filter((code) => !source.includes(`'${code}'`))).toEqual([]);
});

test.each(Object.keys(featureTable.catalogs))(
  '%s asks a cluster without features nothing',
  async (family) => {
    const steps = [{ stops: ['datanode1'], starts: [] }];
    const { findings } = await review(family, { ...back, steps, change: { ...onNewHost, ha: true } });
    expect(findings.filter((each) => each.accept || forbids(each))).toEqual([]);
  },
);

describe('a rollback that keeps the metadata', () => {
  test.each(['valid', 'revoked', 'expired'])(
    'is refused for a %s token, and offers both ways',
    async (status) => {
      const { kinds, findings } = await review('rollback', back, { tokens: [token('mei', status)] });
      expect(kinds).toEqual(['ROLLBACK-TOKENS refused']);
      expect(findings[0].remedy.en).toMatch(
        /keepMetadata=false.*loses all access tokens.*delete the listed users/,
      );
    },
  );

  test('does not advise deleting admin', async () => {
    const { findings } = await review('rollback', back, { tokens: [token('mei'), token('admin')] });
    expect(findings[0].remedy.en).not.toContain('delete');
  });

  test('is a hazard if the tokens cannot be listed', async () => {
    expect((await review('rollback', back, { tokens: silent })).kinds).toEqual([
      'ROLLBACK-TOKENS-UNKNOWN hazard',
    ]);
  });

  test.each([
    ['3.00.6.3', '3.00.6.4'],
    ['3.00.6.1', '3.00.6.2'],
    ['2.00.18', '2.00.18.1'],
  ])('to %s from %s costs no call', async (older, newer) => {
    const { kinds, usage } = await review(
      'rollback',
      { keepsMetadata: { older, newer } },
      { tokens: silent },
    );
    expect(kinds).toEqual([]);
    expect(usage.tokens).not.toHaveBeenCalled();
  });
});

describe('new controllers', () => {
  const uses = { tokens: [token('mei'), token('li', 'revoked')], catalogs: [ticks] };

  test('name the usable tokens and the catalogs', async () => {
    const { kinds, findings } = await review('controllers', { change: change({ ha: true }) }, uses);
    expect(kinds).toEqual(['SETUP-HA-CATALOGS hazard', 'SETUP-HA-TOKENS hazard']);
    expect(findings.map(({ covers }) => covers)).toEqual([['market.ticks'], ['mei-1']]);
  });

  test('cost nothing lasting in a rehearsal', async () => {
    const { kinds } = await review('controllers', { change: change({ ha: true, rehearsal: true }) }, uses);
    expect(kinds).toEqual(['SETUP-HA-TOKENS-REHEARSAL note']);
  });

  test('do not take silence for "no tokens", unless the version has none', async () => {
    const ask = (version) =>
      review('controllers', { version, change: change({ ha: true }) }, { tokens: silent });
    expect((await ask('3.00.6.3')).kinds).toEqual(['SETUP-HA-TOKENS-UNKNOWN hazard']);
    expect((await ask('3.00.5')).kinds).toEqual([]);
  });

  test('leave a script for exactly the lost names', () => {
    const bars = { ...ticks, schema: 'bars', database: 'dfs://a"b' };
    expect(catalogsLost([ticks], [ticks])).toBeUndefined();
    expect(catalogsLost([ticks, bars], [ticks]).detail.seen.split('\n')).toEqual([
      'if (!existsCatalog("market")) createCatalog("market")',
      'createSchema("market", "dfs://a\\"b", "bars")',
    ]);
  });
});

describe('a compute group', () => {
  const stop = (...stops) => ({ stops, starts: [] });
  const start = (...starts) => ({ stops: [], starts });
  const controllers = plain.nodes.filter(({ role }) => role === 'controller').map(({ alias }) => alias);

  test.each([
    [[stop('risk1', 'risk2')], ['OPERATE-COMPUTE-GROUP note']],
    [[stop('risk1'), start('risk1'), stop('risk2'), start('risk2')], []],
    [[stop('risk1', 'risk2'), stop(...controllers)], []],
  ])('is named only if it alone goes down (%#)', async (steps, kinds) => {
    expect((await review('startStop', { spec: grouped, steps })).kinds).toEqual(kinds);
  });

  test.each([
    [{ remove: ['risk1'] }, []],
    [{ remove: ['risk1', 'risk2'] }, ['SETUP-COMPUTE-GROUP hazard']],
    [{ remove: ['risk1', 'risk2'], add: [compute('risk3', 8812)] }, []],
  ])('is a hazard only if it loses its last node (%#)', async (more, kinds) => {
    expect((await review('nodes', { spec: grouped, change: change(more) })).kinds).toEqual(kinds);
  });
});

test.each([
  ['licenseServerSite', '10.0.0.9:8848', 'SETUP-LICENCE-SERVER hazard'],
  ['TDEKeyDir', '/keys', 'SETUP-TDE-KEYS hazard'],
])('%s concerns new hosts only', async (name, value, kind) => {
  const spec = withSetting(name, value);
  const beside = change({ add: [{ ...onNewHost.add[0], host: '10.0.0.1', port: 8812 }] });
  expect((await review('nodes', { spec, change: onNewHost })).kinds).toEqual([kind]);
  expect((await review('nodes', { spec, change: beside })).kinds).toEqual([]);
});

test('a licence file is not what nodes with a licence server use', async () => {
  const spec = withSetting('useLicenseServer', 'True');
  expect((await review('licence', { spec })).kinds).toEqual(['LICENCE-FROM-SERVER hazard']);
});

test('a leftover address does not count while useLicenseServer is off', async () => {
  const spec = withSetting('useLicenseServer', 'false');
  spec.nodeSettings.push({ name: 'licenseServerSite', value: '10.0.0.9:8848' });
  expect((await review('licence', { spec })).kinds).toEqual([]);
});
