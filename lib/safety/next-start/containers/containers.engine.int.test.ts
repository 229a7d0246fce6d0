// @needs hosts=1 docker
// One cluster on real Docker, changed behind Deck's back. Each test leaves it running with its rows.
import { beforeAll, describe, expect, test } from 'vitest';
import { configView } from '@/lib/cluster/revisions/view';
import { configure } from '@/lib/operations/configure/operation';
import { review } from '@/lib/operations/operation';
import { nodes as setup } from '@/lib/operations/scaling/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { rollback } from '@/lib/operations/upgrade/rollback';
import { db } from '@/lib/platform/db/client';
import { deployContainers, imagePackage, succeed, withContainerWorld } from '@/lib/testing/container-cluster';
import { createTable, rowsIn } from '@/lib/testing/data';
import { hasEngine } from '@/lib/testing/images';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';

const OLD = 'dolphindb/dolphindb:v3.00.2';
const NEW = 'dolphindb/dolphindb:v3.00.3';
const AGENT = 'opt-dolphindb-agent-1';
let clusterId: string;
let packageId: string;

const sh = (command: string) => onHost(0, `set -e; cd /opt/dolphindb; ${command}`);
const override = (agent = '') =>
  sh(agent ? `echo 'services: {agent: {${agent}}}' > compose.override.yaml` : 'rm -f compose.override.yaml');
const run = (verb, input = {}) => succeed(operate(verb), { clusterId, ...input });
const expectRows = async () => expect(await rowsIn('dfs://kept')).toBe(12);

/** The findings about containers and starts, by rule. */
async function hazards(operation, input = {}) {
  const { findings } = await review(operation, { clusterId, ...input });
  const own = findings.filter(({ rule }) =>
    /^(CONTAINER|START|LAUNCH|UPGRADE-IMAGE|ROLLBACK-PROGRAMS)/.test(rule),
  );
  return Object.fromEntries(own.map((each) => [each.rule, each]));
}
const seen = (text: string) => ({ seen: expect.stringContaining(text) });

async function withSetting(line: string, restart: string) {
  const { documents } = await configView(clusterId, { fresh: true });
  const { key, text, hash } = documents.find((each) => each.key === 'cluster.cfg');
  return { clusterId, restart, note: '', documents: [{ key, baseHash: hash, text: `${text}${line}\n` }] };
}

describe.runIf(hasEngine())('a cluster in containers', () => {
  withContainerWorld();
  beforeAll(async () => {
    await onHost(0, 'rm -rf /mnt/vol /mnt/away /mnt/disk2 /opt/copy');
    clusterId = await deployContainers({
      computeNodesPerHost: 1,
      nodeSettings: { volumes: '/mnt/vol/<ALIAS>' },
    });
    packageId = await imagePackage('3.00.3');
    await createTable('dfs://kept');
  });

  test('gets no question while it is sound', async () => {
    expect(await hazards(operate('restart'))).toEqual({});
    expect(await hazards(upgrade, { packageId, method: 'own' })).toEqual({});
  });

  test.each([
    ['mem_limt: 8g', 'CONTAINER-COMPOSE', 'mem_limt'],
    ['devices: [/dev/none]', 'CONTAINER-COMPOSE', '/dev/none'],
    ['read_only: true', 'CONTAINER-COMPOSE', 'cannot link the licence'],
    ['container_name: opt-dolphindb-controller-1', 'CONTAINER-COMPOSE', 'in use'],
    ['user: "1000"', 'CONTAINER-COMPOSE', 'cannot write'],
    [`image: "${NEW}"`, 'CONTAINER-IMAGE', NEW],
    ['volumes: ["/tmp:/mnt/vol/datanode1"]', 'START-DATA-MISSING', '/mnt/vol/datanode1 → /tmp'],
    ['volumes: ["/mnt/vol/datanode1:/mnt/vol/datanode1:ro"]', 'CONTAINER-PLACE', '/mnt/vol/datanode1'],
  ])('is not restarted with the override %s', async (setting, rule, words) => {
    await override(setting);
    const found = await hazards(operate('restart')).finally(override);
    expect(found).toMatchObject({ [rule]: { severity: 'error', ...seen(words) } });
  });

  test('takes no new node whose volume its running container lacks', async () => {
    const add = [{ alias: 'datanode2', role: 'datanode', host: addresses[0], port: 8805 }];
    const input = { hosts: [], add, remove: [], start: true, restart: 'later', note: '' };
    expect(await hazards(setup, input)).toMatchObject({ 'CONTAINER-PLACE': seen('/mnt/vol/datanode2') });
  });

  test('gets the mount of a new disk, and its override, with a config change', async () => {
    await sh('echo MINE=1 > my.env');
    await override('env_file: my.env, volumes: [/scratch]');
    const change = await withSetting('datanode1.persistenceDir=/mnt/disk2/a', 'rolling');
    expect(Object.keys(await hazards(configure, change))).toEqual(['CONTAINER-NEIGHBOURS']);
    await succeed(configure, change);
    expect(await sh(`docker exec ${AGENT} sh -c 'echo $MINE > /mnt/disk2/a/x'; cat /mnt/disk2/a/x`)).toBe(
      '1',
    );
    await expectRows();
  });

  test('keeps the files of its containers in an upgrade, and checks the images before any stop', async () => {
    const server = '/data/ddb/server';
    const files = [
      '/data/backup 2/a',
      `${server}/dolphindb.dos`,
      `${server}/modules/my.dos`,
      '/mnt/b',
      '/scratch/c',
    ];
    await sh(
      `docker exec ${AGENT} sh -c 'mkdir "/data/backup 2"; ln -s ../../etc "/data/backup 2/l"; : > /tmp/t; rm /tmp/t; : > dolphindb.log; for f in "${files.join('" "')}"; do echo // > "$f"; done'`,
    );
    expect(await hazards(operate('restart'))).toEqual({});
    await override(`image: "${OLD}"`);
    expect(await hazards(upgrade, { packageId, method: 'own' })).toMatchObject({
      'UPGRADE-IMAGE-FIXED': seen('agent'),
      'CONTAINER-FILES': { seen: ['/data/backup 2', ...files.slice(1, 4), '/scratch'].join('\n') },
    });
    await override();
    await succeed(upgrade, { clusterId, packageId, method: 'own' });
    expect(await sh('cd saved/*; find . -type f | cut -c2- | LC_ALL=C sort')).toBe(files.join('\n'));
    await expectRows();

    const { id: upgradeId } = await db().upgrade.findFirstOrThrow({ where: { clusterId } });
    await sh(`docker tag ${NEW} ${OLD}`);
    expect(await hazards(rollback, { upgradeId })).toMatchObject({
      'ROLLBACK-PROGRAMS': { severity: 'error' },
    });
    await sh(`docker rmi ${OLD}; echo LATER=1 >> .env`);
    await succeed(rollback, { clusterId, upgradeId });
    expect(await sh("docker ps --format '{{.Image}}' | sort -u; grep LATER .env")).toBe(`${OLD}\nLATER=1`);
    await expectRows();
  });

  test('stops despite a typo, and starts neither without its disk nor from another image', async () => {
    await override('mem_limt: 8g');
    await run('stop');
    await override();
    await sh('docker compose down; mv /mnt/vol /mnt/away; sed -i s/3.00.2/3.00.3/ .env');
    expect(Object.keys(await hazards(operate('start'))).sort()).toEqual([
      'CONTAINER-IMAGE',
      'CONTAINER-SOURCE',
      'START-DATA-MISSING',
    ]);
    await sh('sed -i s/3.00.3/3.00.2/ .env');
    expect(await sh('docker compose up -d 2>&1 || ls /mnt')).toMatch(/does not exist(?!.*\nvol)/s);
  });

  test('finds a disk that was mounted after its container had started', async () => {
    await sh(
      'mkdir -p /mnt/vol/datanode1 /mnt/vol/computenode1; docker compose up -d --wait; mv /mnt/vol /mnt/away/empty; mv /mnt/away /mnt/vol',
    );
    expect(await hazards(operate('start'))).toEqual({});
    await run('start');
    await expectRows();
  });

  test('does not take another project’s containers for its own', async () => {
    await sh(
      'docker compose stop; cp -a . /opt/copy; cd /opt/copy; docker compose -p old up -d --wait controller',
    );
    expect(await hazards(operate('start'))).toMatchObject({
      'CONTAINER-FOREIGN': {
        severity: 'error',
        message: { en: expect.stringContaining('old-controller-1') },
      },
    });
  });
});
