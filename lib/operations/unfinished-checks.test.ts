import { mkdirSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, test } from 'vitest';
import { hashOf } from '@/lib/cluster/installations/hash';
import { jobsCommand, parseUnread } from '@/lib/cluster/installations/launch/job-scan';
import { isAlive } from '@/lib/cluster/installations/launch/stop';
import { parseStopSettings } from '@/lib/cluster/installations/launch/supervisor';
import { askSystemd } from '@/lib/cluster/installations/launch/units';
import { inspectDirectory } from '@/lib/cluster/installations/marker';
import { portOwners, scanProcesses } from '@/lib/cluster/installations/process/processes';
import { replaceable } from '@/lib/cluster/installations/replace';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { localContext } from '@/lib/testing/local-host';
import { FAILING_SYNC, restrictedHost, whileClosed } from '@/lib/testing/restricted-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { findEdits } from './custom-files/find-edits';
import type { UploadToInstall } from './plugins/args';
import { saveCommand } from './plugins/commands';

const options = { timeoutMs: 60_000 };
const KILLED = 'exit 137';
const on = (programs = {}) => ({ ...localContext(), conn: restrictedHost(programs) });
let dir: string;
let file: string;

beforeEach(() => {
  dir = dirForTest('deck-unfinished-');
  file = `${dir}/server/modules/own.dos`;
  mkdirSync(`${dir}/server/modules`, { recursive: true });
  writeFileSync(file, 'edited');
});

test('a failed scan does not show an idle host', async () => {
  await expect(scanProcesses(on({ grep: KILLED }), { dir })).rejects.toThrow('exit');
  await expect(isAlive(on({ grep: KILLED }), process.pid)).rejects.toThrow('exit');
  await expect(portOwners(on({ awk: KILLED }), [1])).rejects.toThrow('exit');
  expect([await isAlive(on(), process.pid), await isAlive(on(), 0)]).toEqual([true, false]);
});

test('what cannot be read is neither absent nor empty', async () => {
  await whileClosed(`${dir}/server`, async () => {
    await expect(hashOf(on(), file)).rejects.toThrow('Permission denied');
    expect(await replaceable(on(), { dir })).toBe(false);
  });
  expect(await hashOf(on(), `${file}.none`)).toBeUndefined();
  await expect(inspectDirectory(on({ ls: KILLED }), dir)).rejects.toThrow('exit');
});

test('an unreadable module does not count as unedited', () =>
  whileClosed(file, () =>
    expect(findEdits({ ...options, conn: restrictedHost() }, { dir }, { dirs: [] })).rejects.toThrow(
      'Permission denied',
    ),
  ));

test.each([{ sha256sum: KILLED }, { sort: KILLED }, { sync: FAILING_SYNC }])(
  'a plugin does not count as saved if a program fails (%#)',
  async (programs) => {
    const command = saveCommand({ dir, changeId: 'c' }, {
      path: `${dir}/server/modules`,
      fileId: 'f',
    } as UploadToInstall);
    await expect(on(programs).conn.exec(command, options)).rejects.toThrow('exit');
    await on().conn.exec(command, options);
  },
);

test('a systemd that does not answer has not said that there is no unit', async () => {
  const command = askSystemd('systemctl show a').replace('/run/systemd/system', dir);
  const ask = (error: string) =>
    restrictedHost({ systemctl: `echo ${error} >&2; exit 1` }).exec(command, options);
  await expect(ask('Failed to get properties: Connection timed out')).rejects.toThrow('timed out');
  await ask('Failed to connect to bus: No such file or directory');
});

test('supervisord’s stop settings are unknown if their file may be the unreadable one', () => {
  const denied = 'grep: a.conf: Permission denied\n';
  expect(parseStopSettings(denied, ['a']).unread).toBe('a.conf: Permission denied');
  expect(parseStopSettings(`${denied}[program:a]\n`, ['a']).unread).toBeUndefined();
});

test('the search for watchdogs names a script that it cannot read', async () => {
  writeFileSync(`${dir}/crontab`, `* * * * * root ${dir}/server/watch.sh; ${dir}/none.sh\n`);
  const command = jobsCommand({ dir, role: 'agent' } as NodeArgs, [], {
    crontabs: `${dir}/crontab`,
    pids: '0',
    system: false,
  });
  await whileClosed(`${dir}/server`, async () =>
    expect(parseUnread((await restrictedHost().exec(command, options)).stdout)).toEqual([
      `${dir}/server/watch.sh`,
    ]),
  );
});
