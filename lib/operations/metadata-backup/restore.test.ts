import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { caseOf } from '@/lib/testing/case';
import { knownCluster } from '@/lib/testing/operations/known';
import { restore } from './restore';

const known = knownCluster();
const places = known.hosts.map(({ id, address }) => ({
  hostId: id,
  address,
  dir: known.cluster.installDir,
  path: '/backups/b1',
}));
const files = [{ path: '/opt/dolphindb/agent.cfg', content: 'localSite=new:8801:agent2' }];
const moved = [[], files, []];

function caseWith(what: string[], { backup = {}, ...facts }: Record<string, object | string> = {}) {
  const sound = {
    id: 'b1',
    version: '3.00.2',
    consistency: 'stopped',
    createdAt: '2026-01-01T00:00:00Z',
    sizeBytes: 1,
    places,
  };
  return caseOf(
    known,
    { id: 'b1', what },
    {
      backup: Object.assign(sound, backup),
      version: '3.00.2',
      settings: { ha: true, documents: [] },
      ...facts,
    },
  ) as never;
}

test('a restore checks the backup before the stop, and saves the present state before it changes a file', () => {
  const keys = restore.plan(caseWith(['metadata'])).map(({ key }) => key);
  const order = [
    'verify-backup',
    'hold',
    'stop-controllers',
    'backup',
    'record-backup',
    'restore',
    'release',
    'controllers',
    'rolling-settle',
  ];
  expect(keys.filter((key) => order.includes(key))).toEqual(order);
});

test.each([[['configuration']], [['metadata', 'configuration']]])(
  'restoring %j puts the current addresses back before any node can start',
  (what) => {
    const stages = restore.plan(caseWith(what, { moved }));
    const at = stages.findIndex(({ key }) => key === 'restore');
    expect(stages.slice(at + 1, at + 3)).toMatchObject([
      { steps: [{ action: 'keep-addresses', hostId: known.hosts[1].id, args: { files } }] },
      { key: 'release' },
    ]);
  },
);

test('restoring only the metadata writes no config file of the backup', () => {
  expect(restore.plan(caseWith(['metadata'], { moved })).map(({ key }) => key)).not.toContain(
    'keep-addresses',
  );
});

// The last column says whether its configuration alone is refused too.
test.each([
  [
    'is damaged',
    { backup: { verification: { places: [{ ...places[0], ok: false, wrong: [] }] } } },
    'BACKUP-DAMAGED',
    true,
  ],
  [
    'is partial',
    { backup: { places: places.map((each) => ({ ...each, missing: ['h4'] })) } },
    'RESTORE-HOSTS',
    true,
  ],
  [
    'is on an unmounted disk',
    { backup: { places: places.with(0, { ...places[0], trouble: { state: 'unmounted', seen: [] } }) } },
    'BACKUP-DISK-AWAY',
    true,
  ],
  ['lacks a new host', { backup: { places: places.slice(1) } }, 'RESTORE-HOSTS', true],
  [
    'has a former installation',
    { backup: { places: [...places, { ...places[0], dir: '/old' }] } },
    'RESTORE-HOSTS',
    true,
  ],
  ['holds only links', { linksOnly: [finding.error('LINKS', { en: '', zh: '' })] }, 'LINKS', true],
  ['is from another version', { version: '3.00.3' }, 'RESTORE-VERSION', false],
  ['has old addresses in its Raft log', { moved }, 'RESTORE-ADDRESSES', false],
])('metadata is not restored from a backup that %s', (_, facts, rule, always) => {
  const refusals = (what: string) =>
    restore
      .validate(caseWith([what], facts))
      .filter(forbids)
      .map((each) => each.rule);
  expect(refusals('metadata')).toEqual([rule]);
  expect(refusals('configuration')).toEqual(always ? [rule] : []);
});

test.each([
  ['metadata', 'stopped', ['RESTORE-LOSES word', 'RESTORE-AWAY word']],
  ['metadata', 'quiet', ['RESTORE-LOSES word', 'RESTORE-MOMENTS read', 'RESTORE-AWAY word']],
  ['configuration', 'quiet', ['RESTORE-AWAY word']],
])('restoring the %s of a %s cluster needs consent to %j', (what, consistency, expected) => {
  const findings = restore.validate(caseWith([what], { backup: { consistency } }));
  expect(findings.flatMap(({ rule, accept }) => (accept ? `${rule} ${accept}` : []))).toEqual(expected);
});
