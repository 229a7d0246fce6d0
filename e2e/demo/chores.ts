// What an administrator does after a deployment, until Health has nothing left to ask for.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onHost } from '../support/hosts.ts';
import { until } from '../support/poll.ts';
import { type Api, operate } from './api.ts';

const RC_LOCAL = `#!/bin/sh
cd /opt/dolphindb/server/clusterDemo
ulimit -n $(ulimit -Hn)
setpriv --reuid=dolphindb --regid=dolphindb --init-groups sh startController.sh
setpriv --reuid=dolphindb --regid=dolphindb --init-groups sh startAgent.sh`;

/** For hosts without systemd, where the deployment installs no services. */
export async function startAtBoot(host: string): Promise<void> {
  await onHost(host, `echo '${RC_LOCAL}' > /etc/rc.local && chmod +x /etc/rc.local`);
}

/** Adds a webhook channel, whose receiver discards the messages. */
export async function addChannel(api: Api, signal: AbortSignal): Promise<void> {
  const receiver = createServer((request, response) => request.resume().on('end', () => response.end()));
  await once(receiver.listen({ host: '127.0.0.1', port: 0, signal }), 'listening');
  await api('/channels', {
    name: 'demo-webhook',
    kind: 'webhook',
    preset: 'json',
    url: `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`,
    enabled: true,
    severity: 'warning',
    language: 'en',
  });
}

export async function backUp(api: Api, cluster: string): Promise<void> {
  await api(`${cluster}/backup-policies`, {
    name: 'nightly',
    nodeAlias: 'datanode1',
    directory: '/var/lib/dolphindb/backup',
    cron: '0 2 * * *',
    drillCron: '0 4 * * 0',
    timeZone: 'UTC',
    keepDaily: 7,
    keepWeekly: 4,
    keepMonthly: 12,
  });
  await operate(api, cluster, 'table-backup', { policyId: 'nightly' });
  const { items } = await api<{ items: { id: string }[] }>(`${cluster}/restore-points`);
  await operate(api, cluster, 'restore-drill', { pointId: items[0]?.id });
  await operate(api, cluster, 'backup', { mode: 'running' });
}

interface Entry {
  key: string;
  level: string;
  subjects: string[];
}

/** Limits, swap, kernel settings and file systems, which a practice host cannot change. */
const isOfMachine = ({ key, level }: Entry): boolean =>
  level === 'warning' && /^(H-|INSPECT-OPEN-FILES$)/.test(key);

/** Runs every check, and accepts the warnings that are about this machine as risks. */
export async function checkHealth(api: Api, cluster: string): Promise<void> {
  await api(`${cluster}/health/check`, {});
  const entries = await until('the checks end', async () => {
    const health = await api<{ checking: boolean; entries: Entry[] }>(`${cluster}/health`);
    return !health.checking && health.entries;
  });
  const reason = 'Practice hosts inherit this from the machine. 练习主机沿用本机的设置。';
  const endsAt = new Date(Date.now() + 30 * 86_400_000).toISOString();
  for (const { key, level, subjects } of entries.filter(isOfMachine))
    await api(`${cluster}/health/risks`, { key, level, subjects, reason, endsAt });
}
