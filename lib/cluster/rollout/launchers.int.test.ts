import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { services } from '@/lib/operations/services/operation';
import { db } from '@/lib/platform/db/client';
import { blockers, hostIds, run, signInAs, takeOverCluster } from '@/lib/testing/launcher-cluster';
import * as by from '@/lib/testing/launcher-setups';
import {
  clear,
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

let clusterId: string;

withNodesWorld(clear);

describe('rc.local with a wrapper, the units of the tutorial, and one unit for all', () => {
  let first: Snapshot;

  beforeAll(async () => {
    clusterId = await takeOverCluster([rcLocal, by.tutorial, by.oneForAll]);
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

// Adds half a minute, so it runs only with ALL_LAUNCHERS=1.
if (process.env.ALL_LAUNCHERS)
  describe('a oneshot unit, a wrapper in the foreground, and user units', () => {
    let first: Snapshot;

    beforeAll(async () => {
      clusterId = await takeOverCluster([by.oneshot, by.foreground, by.userUnits]);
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
