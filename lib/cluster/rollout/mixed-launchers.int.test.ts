import { beforeAll, describe, expect, test } from 'vitest';
import { contextOf, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { clusterServices } from '@/lib/operations/services/services';
import { allMembers } from '@/lib/operations/take-over/clusters';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { launcherNotices } from '@/lib/operations/take-over/launchers';
import { discoveryView } from '@/lib/operations/take-over/view';
import { preflightPlan } from '@/lib/runs/preflight';
import { blockers, findings, hostIds, run, signInAs, takeOverCluster } from '@/lib/testing/launcher-cluster';
import * as by from '@/lib/testing/launcher-setups';
import {
  clear,
  commandOf,
  DEMO,
  file,
  only,
  processesOn,
  show,
  snapshot,
  WORKERS,
} from '@/lib/testing/launchers';
import { planOf } from '@/lib/testing/runs/plans';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { withNodesWorld } from '@/lib/testing/world';
import { heldStopStages } from './stop-stages';

let clusterId: string;

withNodesWorld(clear);

describe('supervisord, simple units with the default KillMode, and scripts in another time zone', () => {
  beforeAll(async () => {
    clusterId = await takeOverCluster([
      by.supervised,
      `${by.simple('controller')}\n${by.simple('agent')}`,
      by.scripts,
    ]);
  });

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

  test('the scan and the Services tab name each launcher', async () => {
    const [found] = discoveryView(await discoverClusters(hostIds)).clusters;
    expect(found?.nodes.find(({ alias }) => alias === 'agent1')?.startedBy).toBe('supervisord');
    const hosts = await clusterServices(await resolveCluster(clusterId));
    expect(hosts.map((host) => host.services.find(({ role }) => role === 'agent')?.other)).toEqual([
      'supervisord',
      'ddbagent.service',
      undefined,
    ]);
  });

  test('the scan names a parent that Deck does not understand, without blocking the take-over', async () => {
    const agent3 = async () => {
      const [found] = discoveryView(await discoverClusters(hostIds)).clusters;
      return found?.nodes.find(({ alias }) => alias === 'agent3')?.startedBy;
    };
    expect(await agent3()).toBe('script');
    await run('stop', ['agent3']);
    const asDdb = 'setsid setpriv --reuid=ddb --regid=ddb --init-groups';
    await onHost(2, `cd ${DEMO}; ${asDdb} timeout 1h ${commandOf('agent')} </dev/null >/dev/null 2>&1 &`);
    await expect.poll(agent3).toEqual({ parent: 'timeout' });
    const seen = await discoverClusters(hostIds);
    const notices = seen.clusters.flatMap(allMembers).flatMap(launcherNotices);
    expect(notices).toMatchObject([{ rule: 'TAKE-LAUNCHER', alias: 'agent3' }]);
    expect(notices.filter((each) => forbids(each) || each.accept)).toEqual([]);
    await onHost(2, 'pkill -x timeout; while pgrep -x timeout; do sleep 0.1; done');
    await run('start', ['agent3']);
  });

  test('the review warns about supervisord settings that are edited but not loaded, until they are loaded', async () => {
    const notes = async () =>
      (await findings('restart', ['agent1'])).filter(({ rule }) => rule.startsWith('LAUNCH-SUPERVIS'));
    expect(await notes()).toMatchObject([{ rule: 'LAUNCH-SUPERVISED' }]);
    await onHost(
      0,
      "sed -i '/^stopwaitsecs/d; /^.program:ddb-agent/a stopwaitsecs=321' /etc/supervisor/conf.d/ddb.conf",
    );
    expect(await notes()).toMatchObject([{ rule: 'LAUNCH-SUPERVISOR-EDITED', severity: 'warning' }]);
    await run('stop', ['agent1']);
    await onHost(0, 'supervisorctl update ddb-agent');
    await run('start', ['agent1']);
    expect(await notes()).toMatchObject([
      { rule: 'LAUNCH-SUPERVISED', message: { en: expect.stringContaining('321 s') } },
    ]);
  });

  test('a plan that suspends Deck’s services warns about nodes that another launcher starts at boot', async () => {
    const notHeld = (all: Finding[]) =>
      all.filter(({ rule }) => rule === 'LAUNCH-NOT-HELD').map(({ alias }) => alias);
    const cluster = await resolveCluster(clusterId);
    const plan = { ...planOf(), stages: heldStopStages(contextOf(cluster)) };
    expect(notHeld(await preflightPlan(clusterId, plan)).sort()).toEqual([
      'agent1',
      'agent2',
      'controller1',
      'controller2',
    ]);
    expect(notHeld(await findings('restart'))).toEqual([]);
  });

  test('the review warns that the time zones differ', async () => {
    const found = (await findings('restart', ['agent1'])).find(({ rule }) => rule === 'LAUNCH-TIME-ZONE');
    expect(found?.seen).toMatch(
      /^UTC\+08:00: controller1, .*datanode2\nUTC\+00:00: controller3, .*datanode3$/,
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
