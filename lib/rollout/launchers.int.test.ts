import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { setUpByHand } from '@/e2e/support/typing';
import { resolveCluster } from '@/lib/clusters/resolve-cluster';
import { db } from '@/lib/db/client';
import { type Finding, forbids, keyOf } from '@/lib/finding';
import { launchStore } from '@/lib/installations/launch/store';
import { operate } from '@/lib/operations/operate/operation';
import { review } from '@/lib/operations/operation';
import { services } from '@/lib/operations/services/operation';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import * as by from '@/lib/testing/launcher-setups';
import {
  clear,
  DEMO,
  file,
  launchedBy,
  only,
  processesOn,
  rcLocal,
  type Snapshot,
  show,
  snapshot,
  WORKERS,
} from '@/lib/testing/launchers';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, withNodesWorld } from '@/lib/testing/world';
import type { Operation } from './operate-facts';

const hostIds = addresses.slice(0, 3).map((address) => `host-${address}`);
let clusterId: string;

async function takeOverCluster(lines: string[]): Promise<void> {
  await db().cluster.deleteMany();
  await db().credential.updateMany({ data: { workAs: 'ddb' } });
  await clear();
  await setUpByHand(launchedBy(lines));
  const [found] = (await discoverClusters(hostIds)).clusters;
  const input = { hostIds, found: found?.id ?? '', name: 'by-hand', user: 'admin', password: '123456' };
  const accepted = (await reviewTakeOver(input)).findings.map(keyOf);
  const run = await ended(await takeOver({ ...input, accepted }, admin));
  expect(run.error).toBeUndefined();
  clusterId = (await db().cluster.findFirstOrThrow()).id;
}

async function run(verb: Operation, aliases?: string[]): Promise<void> {
  const id = await beginAccepting(operate(verb), { clusterId, ...(aliases && { aliases }) }, admin);
  expect((await ended(id)).error).toBeUndefined();
}

const findings = async (verb: Operation, aliases?: string[]): Promise<Finding[]> =>
  (await review(operate(verb), { clusterId, ...(aliases && { aliases }) })).findings;
const blockers = async (verb: Operation, aliases?: string[]) =>
  (await findings(verb, aliases)).filter(forbids).map(({ rule, alias }) => `${rule} ${alias}`);

async function signInAs(username: string, work: () => Promise<void>): Promise<void> {
  await db().credential.updateMany({ data: { username, workAs: null } });
  await work().finally(() => db().credential.updateMany({ data: { username: 'root', workAs: 'ddb' } }));
}

withNodesWorld(clear);

describe('rc.local with a wrapper, the units of the tutorial, and one unit for all', () => {
  let first: Snapshot;

  beforeAll(async () => {
    await takeOverCluster([rcLocal, by.tutorial, by.oneForAll]);
    first = await snapshot();
    expect(first[0]?.agent).toMatchObject({
      unit: 'rc-local.service',
      settings: expect.arrayContaining(['Umask:\t0027', 'my.setting=1']),
    });
  });

  test('take-over does not store rc-local as a unit, and a crashed agent starts again with its settings', async () => {
    expect((await resolveCluster(clusterId)).installations[0]?.agent?.start?.unit).toBeUndefined();
    await onHost(0, `kill -9 ${first[0]?.agent?.pid}`);
    await until(async () => !(await processesOn(0)).agent, 'the end of the agent');
    await run('start', ['agent1']);
    expect((await processesOn(0)).agent?.settings).toEqual(first[0]?.agent?.settings);
  });

  test('restarting controllers and agents leaves the data nodes running, also with rc-local stored by an older version', async () => {
    const { controller, agent } = (await resolveCluster(clusterId)).installations[0] ?? {};
    const old = (node?: typeof agent) => ({ ...node?.start, unit: 'rc-local.service' });
    await db().installation.updateMany({
      where: { hostId: hostIds[0] ?? '' },
      data: { start: { controller: old(controller), agent: old(agent) } },
    });
    await db().nodeLaunch.deleteMany();
    const before = await snapshot();
    await run('rolling-restart', ['controller1', 'controller2', 'controller3']);
    expect(only(await snapshot(), 'pid', ['agent', ...WORKERS])).toEqual(
      only(before, 'pid', ['agent', ...WORKERS]),
    );
    await run('restart', ['agent1', 'agent2', 'agent3']);
    const after = await snapshot();
    expect(only(after, 'pid', WORKERS)).toEqual(only(first, 'pid', WORKERS));
    for (const pid of only(after, 'pid', ['controller', 'agent']).flat()) expect(pid).toMatch(/^\d+$/);
    expect(only(after, 'settings')).toEqual(only(first, 'settings'));
    expect(only(after, 'unit').slice(1)).toEqual(only(first, 'unit').slice(1));
    expect(await show(1, 'ddbagent', 'MainPID')).toBe(after[1]?.agent?.pid);
    expect(await show(1, 'ddbagent', 'KillMode')).toBe('control-group');
  });

  test('a restart of the whole cluster goes through the units, and data nodes inherit the settings of their agent', async () => {
    await run('stop');
    expect(await snapshot()).toEqual([{}, {}, {}]);
    expect(await show(2, 'ddb-all', 'ActiveState')).toBe('inactive');
    await run('start');
    const after = await snapshot();
    expect(only(after, 'settings')).toEqual(only(first, 'settings'));
    expect(only(after, 'unit').slice(1)).toEqual(only(first, 'unit').slice(1));
    expect(await everywhere('find /run/systemd/system -name "*deck*"')).toEqual(addresses.map(() => ''));
  });

  test('an installed service keeps the settings, and no secret is stored or readable in plain text', async () => {
    const install = { clusterId, hostIds: hostIds.slice(0, 1) };
    expect((await ended(await beginAccepting(services('install'), install, admin))).error).toBeUndefined();
    await run('restart', ['agent1']);
    const { agent } = await processesOn(0);
    expect(agent).toMatchObject({
      unit: 'ddbagent-home-DolphinDB.service',
      settings: first[0]?.agent?.settings,
    });
    expect(await onHost(0, 'runuser -u ops -- grep -rls DB_PASSWORD /etc/systemd; true')).toBe('');
    const stored = await Promise.all([
      db().nodeLaunch.findMany(),
      db().run.findMany(),
      db().runLog.findMany(),
      db().installation.findMany(),
    ]);
    expect(JSON.stringify(stored)).not.toMatch(/DB_PASSWORD|ord\$HOME|odbc\.ini/);
  });

  test('after its service is removed, an agent restarts without its data nodes', async () => {
    await run('restart', ['datanode1']);
    const before = await processesOn(0);
    const remove = { clusterId, hostIds: hostIds.slice(0, 1) };
    expect((await ended(await beginAccepting(services('remove'), remove, admin))).error).toBeUndefined();
    await run('restart', ['agent1']);
    expect(await processesOn(0)).toMatchObject({
      datanode: before.datanode,
      agent: { settings: first[0]?.agent?.settings },
    });
  });

  test('restarting agents through sudo, which drops the core dump limit, restores their original settings', async () => {
    await db().credential.updateMany({ data: { sudo: 'nopasswd' } });
    await signInAs('ddb', () => run('restart', ['agent1', 'agent3'])).finally(() =>
      db().credential.updateMany({ data: { sudo: 'none' } }),
    );
    const after = await snapshot();
    expect(only(after, 'settings', ['agent'])).toEqual(only(first, 'settings', ['agent']));
    expect(after[2]?.agent?.unit).toBe('ddb-all.service');
  });

  test('without sudo, the review blocks only the nodes that a systemd unit runs', () =>
    signInAs('ddb', async () => {
      expect(await blockers('restart')).toEqual(
        ['agent2', 'controller2', 'agent3', 'controller3'].map((alias) => `SYSTEMD-NEEDS-ROOT ${alias}`),
      );
      await run('restart', ['agent1']);
      expect((await processesOn(0)).agent?.settings).toEqual(first[0]?.agent?.settings);
    }));
});

describe('supervisord, simple units with the default KillMode, and scripts in another time zone', () => {
  beforeAll(() =>
    takeOverCluster([by.supervised, `${by.simple('controller')}\n${by.simple('agent')}`, by.scripts]),
  );

  test('agents restart under their launchers and leave the data nodes running', async () => {
    const before = await snapshot();
    await run('restart', ['agent1', 'agent2', 'agent3']);
    const after = await snapshot();
    expect(only(after, 'pid', ['controller', ...WORKERS])).toEqual(
      only(before, 'pid', ['controller', ...WORKERS]),
    );
    expect(only(after, 'settings')).toEqual(only(before, 'settings'));
    expect(await onHost(0, 'supervisorctl pid ddb-agent')).toBe(after[0]?.agent?.pid);
    expect(await show(1, 'ddbagent', 'MainPID')).toBe(after[1]?.agent?.pid);
  });

  test('an edit of the start script takes effect at the next restart', async () => {
    await onHost(
      2,
      `cd ${DEMO}; sed -i '2i export ADDED=1' startAgent.sh; touch -d '+5 seconds' startAgent.sh`,
    );
    await run('restart', ['agent3']);
    expect((await processesOn(2)).agent?.settings).toContain('ADDED=1');
  });

  test('the review warns that the time zones differ', async () => {
    const found = (await findings('restart', ['agent1'])).find(({ rule }) => rule === 'LAUNCH-TIME-ZONE');
    expect(found?.seen).toMatch(
      /^UTC\+08:00: controller1, .*computenode2\nUTC\+00:00: controller3, .*computenode3$/,
    );
  });

  test('a cron watchdog blocks stopping the node that it would restart, and the finding names the cron entry', async () => {
    const watchdog = `pgrep -f 'dolphindb.*-mode agent' || (cd ${DEMO} && sh startAgent.sh)`;
    await onHost(
      2,
      `${file('/home/ddb/watch.sh', watchdog)}\n${file('/etc/cron.d/ddb', '# DolphinDB\n* * * * * ddb sh /home/ddb/watch.sh')}`,
    );
    const found = (await findings('stop')).filter(forbids);
    await onHost(2, 'rm /etc/cron.d/ddb /home/ddb/watch.sh');
    expect(found).toMatchObject([
      { rule: 'LAUNCH-WATCHDOG', alias: 'agent3', seen: '/etc/cron.d/ddb:2: * * * * *' },
    ]);
  });

  test('a login that cannot reach supervisord, or cannot see the processes, is blocked in the review', async () => {
    await signInAs('ddb', async () =>
      expect(await blockers('stop', ['agent1'])).toEqual(['LAUNCH-SUPERVISOR agent1']),
    );
    await onHost(2, 'useradd -m other; cp -r /root/.ssh ~other/; chown -R other: ~other');
    await signInAs('other', async () =>
      expect(await blockers('stop', ['agent3'])).toContain('LAUNCH-USER agent3'),
    ).finally(() => onHost(2, 'userdel -rf other 2>/dev/null; true'));
  });
});

// Adds half a minute, so it runs only with ALL_LAUNCHERS=1.
if (process.env.ALL_LAUNCHERS)
  describe('a oneshot unit, a wrapper in the foreground, and user units', () => {
    let first: Snapshot;

    beforeAll(async () => {
      await takeOverCluster([by.oneshot, by.foreground, by.userUnits]);
      first = await snapshot();
      expect(only(first, 'unit', ['agent']).flat()).toEqual([
        'ddb-all.service',
        'ddb-all.service',
        'ddbagent.service',
      ]);
    });
    afterAll(() =>
      onHost(
        2,
        'loginctl disable-linger ddb; systemctl stop "user@*"; systemctl mask user@.service; rm -rf /home/ddb/.config',
      ),
    );

    test('controllers and agents restart one by one in their units, and the data nodes keep running', async () => {
      await run('rolling-restart', [
        'agent1',
        'agent2',
        'agent3',
        'controller1',
        'controller2',
        'controller3',
      ]);
      const after = await snapshot();
      expect(only(after, 'pid', WORKERS)).toEqual(only(first, 'pid', WORKERS));
      expect(only(after, 'settings')).toEqual(only(first, 'settings'));
      expect(only(after, 'unit')).toEqual(only(first, 'unit'));
    });

    test('a restart of the whole cluster restarts the units', async () => {
      await run('restart');
      const after = await snapshot();
      expect(only(after, 'settings')).toEqual(only(first, 'settings'));
      expect(only(after, 'unit')).toEqual(only(first, 'unit'));
      expect(await show(1, 'ddb-all', 'SubState')).toBe('running');
    });

    test('a user unit needs no sudo', () =>
      signInAs('ddb', async () => {
        await run('restart', ['agent3']);
        expect(await onHost(2, `${by.asUser} show --value -p MainPID ddbagent`)).toBe(
          (await processesOn(2)).agent?.pid,
        );
      }));

    test('a unit is not used if it would also start a node that was removed from the host', async () => {
      const record = (await launchStore().records(clusterId)).find(({ alias }) => alias === 'agent1');
      if (record) await launchStore().save(clusterId, { ...record, alias: 'left', dir: '/other' });
      await run('restart');
      expect(await show(0, 'ddb-all', 'ActiveState')).toBe('inactive');
      expect(only(await snapshot(), 'settings')[0]).toEqual(only(first, 'settings')[0]);
    });
  });
