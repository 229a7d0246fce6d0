import { describe, expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { knownCluster } from '@/lib/testing/operations/known';
import { checkUpgrade } from './all';
import { configurationChecks } from './config';
import type { InstallationFacts, UpgradeFacts } from './facts';
import { packageChecks } from './package';

const installation = (host: string, change: Partial<InstallationFacts> = {}): InstallationFacts => ({
  host,
  dir: '/opt/dolphindb',
  arch: 'x86_64',
  recorded: { clusterId: 'c1', version: '2.00.11.3', variant: '', binarySha256: 'a'.repeat(64) },
  binarySha256: 'a'.repeat(64),
  freeBytes: 10e9,
  backupBytes: 300e6,
  missingTools: [],
  licenceVersion: '3',
  ...change,
});

const facts = (change: Partial<UpgradeFacts> = {}): UpgradeFacts => ({
  clusterId: 'c1',
  from: { version: '2.00.10.4', variant: '' },
  to: {
    version: '2.00.11.3',
    variant: '',
    arch: 'x86_64',
    sizeBytes: 70e6,
    unpackedBytes: 250e6,
    plugins: ['hdf5', 'mysql', 'odbc'],
  },
  installations: ['h1', 'h2', 'h3'].map((host) =>
    installation(host, {
      recorded: { clusterId: 'c1', version: '2.00.10.4', variant: '', binarySha256: 'a'.repeat(64) },
    }),
  ),
  nodes: ['controller1', 'datanode1'].map((alias) => ({ alias, online: true, version: '2.00.10.4' })),
  leader: 'controller1',
  chunks: { chunks: 12, incomplete: 0, recovering: 0 },
  jobs: [],
  streams: 0,
  lastBackup: null,
  now: '2026-11-21T12:00:00.000Z',
  ...change,
});

const base = { dir: '/backups', freeBytes: 1e9, writable: true, same: false };

/** The first installation changed, the others as they are. */
const oneHost = (change: Partial<InstallationFacts>): Partial<UpgradeFacts> => {
  const { installations } = facts();
  return { installations: installations.map((each, at) => (at === 0 ? { ...each, ...change } : each)) };
};

const rules = (change: Partial<UpgradeFacts>, severity: string) =>
  checkUpgrade(facts(change))
    .filter((finding) => finding.severity === severity)
    .map(({ rule }) => rule);
const isAllowed = (change: Partial<UpgradeFacts> = {}) => !checkUpgrade(facts(change)).some(forbids);
const questions = (change: Partial<UpgradeFacts> = {}) =>
  checkUpgrade(facts(change)).flatMap(({ accept, rule }) => (accept === 'answer' ? [rule] : []));

describe('an upgrade with no problems', () => {
  test('is allowed on a small disk when backups go to a different disk', () => {
    const small = { freeBytes: 600e6 };
    expect(isAllowed(oneHost({ ...small, base }))).toBe(true);
    // There is no space yet for the files that a rollback restores.
    expect(rules(oneHost({ ...small, base }), 'warning')).toContain('V-UPG-06');
    expect(rules(oneHost({ base }), 'warning')).not.toContain('V-UPG-06');
    expect(isAllowed(oneHost({ ...small, base: { ...base, same: true } }))).toBe(false);
  });
  test('is allowed, and only asks whether work may be interrupted', () => {
    expect(isAllowed()).toBe(true);
    expect(questions()).toEqual(['UPGRADE-ASK-WORK']);
  });
});

test('warns about a very large binaries directory, which lengthens the downtime', () => {
  expect(rules(oneHost({ programBytes: 3e9 }), 'warning')).not.toContain('V-UPG-06');
  expect(rules(oneHost({ programBytes: 100e9, freeBytes: 500e9 }), 'warning')).toContain('V-UPG-06');
});

describe('builds from 3.00.6 on', () => {
  const build = (from: string, version: string, variant: string, arch = 'x86_64') =>
    checkUpgrade(
      facts({
        from: { version: '2.00.10.4', variant: from },
        to: { ...facts().to, version, variant, arch },
        installations: [],
      }),
    ).flatMap(({ rule, severity }) => (rule === 'V-UPG-08' ? [severity] : []));

  test('the ABI build replaces the JIT build, with a warning about plugins', () => {
    expect(build('JIT', '3.00.6', 'ABI')).toEqual(['warning']);
    expect(build('JIT', '3.00.7.1', 'ABI')).toEqual(['warning']);
  });
  test('every other change of build is still blocked', () => {
    expect(build('JIT', '3.00.5.9', 'ABI')).toEqual(['error']);
    expect(build('JIT', '3.00.6', '')).toEqual(['error']);
    expect(build('', '3.00.6', 'ABI')).toEqual(['error']);
  });
  test('ARM64 gets the same warning, and other builds get none', () => {
    expect(build('', '3.00.6', '', 'aarch64')).toEqual(['warning']);
    expect(build('', '3.00.5', '', 'aarch64')).toEqual([]);
    expect(build('', '3.00.6', '')).toEqual([]);
    expect(build('ABI', '3.00.6', 'ABI')).toEqual([]);
  });
});

test.each([
  ['2.00.16', '3.00.2', ['read']],
  ['2.00.18.1', '3.00.4.3', ['read']],
  ['2.00.16', '3.00.3', []],
  ['2.00.12', '3.00.0', []],
  ['2.00.14', '2.00.16', []],
])('going from %s to %s needs the confirmations %j about the order of releases', (old, next, accept) => {
  const { from, to } = facts();
  const found = packageChecks(facts({ from: { ...from, version: old }, to: { ...to, version: next } }));
  expect(found.filter(({ rule }) => rule === 'V-UPG-01').map((each) => each.accept)).toEqual(accept);
});

describe('blocks the upgrade', () => {
  const to = facts().to;
  test.each<[string, Partial<UpgradeFacts>, string]>([
    ['the version that is there already', { to: { ...to, version: '2.00.10.4' } }, 'V-UPG-01'],
    ['an older version', { to: { ...to, version: '2.00.9.1' } }, 'V-UPG-01'],
    ['another build', { to: { ...to, variant: 'JIT' } }, 'V-UPG-08'],
    ['another processor', oneHost({ arch: 'aarch64' }), 'V-UPG-08'],
    ['a licence for older versions', oneHost({ licenceVersion: '2.00.10' }), 'V-LIC-04'],
    ['a licence whose last day is over', oneHost({ licenceExpires: '2026-11-20' }), 'V-LIC-01'],
    ['too little disk for backup and package', oneHost({ freeBytes: 600e6 }), 'V-UPG-06'],
    ['too little disk where backups go', oneHost({ base: { ...base, freeBytes: 300e6 } }), 'V-UPG-06'],
    [
      'a directory for backups that cannot be written to',
      oneHost({ base: { ...base, writable: false } }),
      'V-UPG-06',
    ],
    ['a tool that is missing', oneHost({ missingTools: ['unzip'] }), 'H-TLS-01'],
    [
      'a directory of another cluster',
      oneHost({ recorded: { clusterId: 'c2', version: '2.00.10.4', variant: '', binarySha256: '' } }),
      'UPGRADE-NOT-OURS',
    ],
    ['chunks that are not complete', { chunks: { chunks: 12, incomplete: 1, recovering: 0 } }, 'V-UPG-03'],
    ['a recovery under way', { chunks: { chunks: 12, incomplete: 0, recovering: 2 } }, 'V-UPG-03'],
    ['a cluster without a leader', { leader: null }, 'V-UPG-03'],
    [
      'a host that cannot be inspected',
      oneHost({ error: { code: 'SSH-UNREACHABLE', text: { en: 'x', zh: 'x' } } }),
      'SSH-UNREACHABLE',
    ],
  ])('%s', (_, change, rule) => {
    expect(rules(change, 'error')).toContain(rule);
    expect(isAllowed(change)).toBe(false);
  });
});

test.each([
  ['behind a link', { dir: '/opt/ddb/a', links: [{ link: '/opt/ddb/current', target: '/opt/ddb/a' }] }],
  ['named after its version', { dir: '/opt/ddb-2.00.11' }],
])('the review notes that a directory %s is upgraded in place', (_, location) => {
  expect(rules(oneHost(location), 'warning')).toContain('UPGRADE-IN-PLACE');
  expect(rules({}, 'warning')).not.toContain('UPGRADE-IN-PLACE');
});

describe('known issues in specific releases', () => {
  const settings = { ha: true, lanCluster: false, names: ['lanCluster'] };
  const hazards = (from: string, to: string, change: Partial<typeof settings> = {}) =>
    checkUpgrade(
      facts({
        from: { version: from, variant: '' },
        to: { ...facts().to, version: to },
        settings: { ...settings, ...change },
      }),
    )
      .filter(({ rule }) => rule === 'V-UPG-12')
      .map(({ message }) => message.en);

  test.each<[string, string, string, Partial<typeof settings>, string]>([
    [
      'catalogues that 3.00.4 cannot load',
      '3.00.2.3',
      '3.00.4.1',
      {},
      'stored function (function view) uses a DolphinDB catalog',
    ],
    ['2.00.17 to 3.00.4', '2.00.17', '3.00.4.2', {}, 'from 2.00.16 or 2.00.17'],
    ['followers that do not stop safely', '3.00.4', '3.00.5', {}, 'from shutting down safely'],
    ['controllers that do not end', '3.00.4.2', '3.00.5', { lanCluster: true }, 'stopController.sh'],
    ['shell() that is off', '2.00.11.3', '3.00.4.3', {}, 'shell()'],
    ['Orca that is off', '3.00.4.3', '3.00.5', {}, 'Orca'],
  ])('warns about: %s', (_, from, to, change, words) => {
    expect(hazards(from, to, change)).toContainEqual(expect.stringContaining(words));
  });

  test('gives no warning if the release fixes the issue or the configuration avoids it', () => {
    const names = ['enableShellFunction', 'enableORCA'];
    expect(hazards('3.00.2', '3.00.4.3', { ha: false, names })).toEqual([]);
    expect(hazards('2.00.17', '3.00.4.3')).toEqual([]);
    expect(hazards('3.00.4.3', '3.00.5', { lanCluster: true, names })).toEqual([]);
    expect(hazards('2.00.10.4', '3.00.4.3', { names })).toEqual([]);
  });
});

describe('asks the user when Deck lacks information', () => {
  test.each<[string, Partial<UpgradeFacts>, string]>([
    [
      'the level of a release that the catalogue does not have',
      { from: { version: '2.00.12.1', variant: '' }, to: { ...facts().to, version: '2.00.13.1' } },
      'COMPATIBILITY',
    ],
    ['a licence that cannot be read', oneHost({ licenceVersion: undefined } as object), 'LICENCE'],
    ['chunks that could not be queried', { chunks: undefined } as object, 'CHUNKS'],
  ])('%s', (_, change, question) => {
    expect(questions(change)).toContain(`UPGRADE-ASK-${question}`);
  });

  test('reports jobs and streams that could not be queried instead of assuming there are none', () => {
    expect(rules({ jobs: undefined, streams: undefined } as object, 'info')).toContain('V-OPS-01');
  });

  test.each<Partial<UpgradeFacts>>([{ jobs: [{ node: 'datanode1', what: 'select 1' }] }, { streams: 2 }])(
    'running work adds a warning but no new question: %j',
    (busy) => {
      expect(rules(busy, 'warning')).toContain('V-OPS-01');
      expect(questions(busy)).toEqual(questions());
    },
  );
});

test('a licence is valid on its last day, and triggers a warning in the 30 days before it', () => {
  expect(rules(oneHost({ licenceExpires: '2026-11-21' }), 'warning')).toContain('V-LIC-02');
  expect(rules(oneHost({ licenceExpires: '2026-12-21' }), 'warning')).toContain('V-LIC-02');
  expect(rules(oneHost({ licenceExpires: '2026-12-22' }), 'warning')).not.toContain('V-LIC-02');
});

test('warns when the licence file differs between hosts', () => {
  const installations = ['h1', 'h2'].map((host) => ({ ...installation(host), licenceSha256: host }));
  expect(rules({ installations }, 'warning')).toContain('V-LIC-03');
});

describe('configuration checks for the new version', () => {
  const { spec } = knownCluster().cluster;
  const now = new Date('2026-11-21T12:00:00Z');
  const streaming = {
    ...spec,
    nodeSettings: [...spec.nodeSettings, { name: 'streamingHAMode', value: 'raft' }],
  };

  test('report settings that become errors, and block the upgrade', () => {
    const configuration = configurationChecks(streaming, { from: '2.00.11.3', to: '3.00.5', now });
    expect(configuration.map(({ rule }) => rule)).toContain('V-STR-04');
    expect(isAllowed({ configuration })).toBe(false);
  });

  test('block an upgrade to a version that would not start without a write cache', () => {
    const spec = standaloneSpec({ name: 'P1', address: '10.0.0.80' });
    const nodes = spec.nodes.map((node) => ({ ...node, settings: { dataSync: '1' } }));
    const configuration = configurationChecks({ ...spec, nodes }, { from: '3.00.4', to: '3.00.5', now });
    expect(configuration).toMatchObject([{ rule: 'V-RES-04', severity: 'error' }]);
  });

  test('omit findings that already applied to the old version', () => {
    expect(configurationChecks(streaming, { from: '2.00.11.3', to: '2.00.12.1', now })).toEqual([]);
  });
});

test('names nodes with an unexpected version and hosts with an unexpected binary', () => {
  const node = { alias: 'datanode2', online: true, version: '2.00.9.1' };
  const found = checkUpgrade(facts({ nodes: [node], ...oneHost({ binarySha256: 'b'.repeat(64) }) }));
  expect(found).toContainEqual(expect.objectContaining({ rule: 'V-UPG-01', alias: 'datanode2' }));
  expect(found).toContainEqual(expect.objectContaining({ rule: 'V-UPG-01', host: 'h1' }));
});

test('the review names the last table backup, also without a metadata backup', () => {
  const note = (change: Partial<UpgradeFacts>) =>
    checkUpgrade(facts(change)).find(({ rule }) => rule === 'V-UPG-05')?.message.en;
  expect(note({ lastTableBackup: '2026-11-21T09:00:00.000Z' })).toContain(
    'Last metadata backup: none. Last table backup: 3 hours ago.',
  );
  expect(note({})).toContain('Last table backup: none.');
});
