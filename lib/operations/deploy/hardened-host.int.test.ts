// @needs hosts=1

import { expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { inspectHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { afterTest } from '@/lib/testing/faults';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, sandboxTarget, until } from '@/lib/testing/ssh/sandbox';
import { deployCluster, withWorld } from '@/lib/testing/world';

const [address = ''] = addresses;
const CHANGED = 'etc/ssh/sshd_config etc/pam.d/sshd etc/environment etc/systemd/logind.conf';
const RELOAD = 'systemctl restart systemd-logind ssh';
const HARDEN = `cd / && tar -cf /root/unhardened.tar ${CHANGED}
sed -i '1i MaxSessions 1' etc/ssh/sshd_config
sed -i '/envfile=/d; $a session optional pam_umask.so umask=077 nousergroups' etc/pam.d/sshd
localedef -i zh_CN -f UTF-8 zh_CN.UTF-8 && echo LANG=zh_CN.UTF-8 >>etc/environment
echo KillUserProcesses=yes >>etc/systemd/logind.conf
${RELOAD}`;

withWorld();

test('nodes deployed with KillUserProcesses=yes, umask 077, MaxSessions 1 and a Chinese locale outlive Deck’s connections', async () => {
  await onHost(0, HARDEN);
  afterTest(0, `tar -C / -xf /root/unhardened.tar; rm /root/unhardened.tar; ${RELOAD}`);
  await until(() => sandboxTarget(0).catch(() => undefined), 'sshd back');
  await db().credential.updateMany({ data: { username: 'ddb', sudo: 'nopasswd' } });
  const { findings } = await inspectHost(`host-${address}`);
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(findings.find(({ rule }) => rule === 'H-SES-01')).toMatchObject({ severity: 'info' });

  const spec = defaultHaSpec([{ name: 'P1', address }], { ha: false });
  await deployCluster('hardened', '/opt/dolphindb-new/parent/c1', spec);

  // logind removes a session only when it has stopped all its processes.
  const sessions = 'loginctl list-sessions --no-legend | grep -c " ddb " || true';
  await until(async () => (await onHost(0, sessions)) === '0', 'no session of ddb');
  const describe = `for p in $(pgrep -u ddb -f '[d]olphindb.*-mode '); do
    echo $(tr '\\0' '\\n' </proc/$p/environ | grep -E '^(LANG|LC_)') $(grep Umask /proc/$p/status); done`;
  expect((await onHost(0, describe)).split('\n')).toEqual(
    spec.nodes.map(() => 'LANG=zh_CN.UTF-8 Umask: 0077'),
  );
});
