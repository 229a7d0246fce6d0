import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { inTerminal, unpacked } from '@/e2e/support/by-hand';
import { cleanHosts, sandbox } from '@/e2e/support/hosts';
import { startWithRows } from '@/e2e/support/standalone-by-hand';
import { removeByHand, setUpByHand } from '@/e2e/support/typing';
import { withNamesAsDdb } from '@/e2e/support/with-names';
import { allRejections } from '@/lib/core/access/login-guard';
import { startNodePorts } from '@/lib/inventory/hosts/node-ports';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { markInstallation } from '@/lib/operations/take-over/mark-installation';
import { db } from '@/lib/platform/db/client';
import { setTunnel } from '@/lib/protocols/dolphindb/tunnel-hook';
import { registerAction } from '@/lib/runs/registry';
import { failed, withClient } from '@/lib/testing/client-context';
import { addresses } from '@/lib/testing/sandbox';
import { cancelAt, withWorld } from '@/lib/testing/world';
import type { Flags } from '../usage';
import { takeOver } from './take-over';

const [host = ''] = addresses;
const made = withNamesAsDdb(addresses);
const ssh = { 'ssh-user': 'root', 'ssh-key': sandbox('KEY'), 'known-hosts': sandbox('KNOWN_HOSTS') };

withWorld(async () => {
  setTunnel(async () => undefined);
  await removeByHand(addresses, [made]);
});
const client = withClient();
beforeAll(() => {
  startNodePorts();
  setBackupStore(backupRecords);
});
beforeEach(async () => {
  vi.stubEnv('DECK_DOLPHINDB_PASSWORD', '123456');
  await cleanHosts();
  await db().cluster.deleteMany();
  await db().host.deleteMany();
});
afterAll(() => vi.unstubAllEnvs());

/** Checks the exit code, and returns what was printed. */
async function exits(code: number, hosts: string[], flags: Flags, role?: 'administrator'): Promise<string> {
  const context = client({ ...ssh, ...flags }, role);
  const exitCode = await takeOver(hosts.join('\n'), context);
  const printed = [...context.stderr, ...context.stdout].join('\n');
  expect(exitCode, printed).toBe(code);
  return printed;
}
const asked = (printed: string): string[] => printed.match(/(?<=--accept )\S+/g) ?? [];

test('an operator takes over one of two standalone servers, and a repeat finishes its run', async () => {
  const dir = '/opt/one/server';
  await startWithRows({
    host,
    port: 8848,
    lines: [unpacked('/opt/one'), inTerminal(dir, 'sh startSingle.sh')],
  });
  const second =
    'LD_LIBRARY_PATH=$PWD nohup ./dolphindb -console 0 -home /opt/b -localSite localhost:8900:b >/dev/null 2>&1 &';
  await startWithRows({ host, port: 8900, lines: [inTerminal(dir, second)] });
  const flags = { name: 'one', node: `${host}:8900`, environment: 'production' };
  await expect(exits(2, [host], { ...flags, environment: 'prod' })).rejects.toThrow('must be one of');
  await exits(4, [host], { ...flags, 'dry-run': true });
  expect(await db().host.count()).toBe(0);
  await expect(exits(2, [host], { name: 'one' })).rejects.toMatchObject(failed('TAKE-WHICH', '--node'));

  vi.stubEnv('DECK_DOLPHINDB_PASSWORD', 'wrong-1');
  const rejects = () =>
    expect(exits(3, [host], flags)).rejects.toMatchObject(failed('TAKE-PASSWORD', '--password-file'));
  await rejects();
  const first = allRejections();
  await rejects();
  expect(first).toContainEqual(expect.objectContaining({ user: 'admin' }));
  expect(allRejections()).toEqual(first);

  vi.stubEnv('DECK_DOLPHINDB_PASSWORD', '123456');
  const accept = asked(await exits(0, [host], { ...flags, 'dry-run': true }));
  expect(asked(await exits(3, [host], flags))).toEqual(accept);
  expect(await db().cluster.count()).toBe(0);
  cancelAt(markInstallation);
  await exits(1, [host], { ...flags, accept }).finally(() => registerAction(markInstallation));
  await exits(0, [host], { ...flags, accept });
  const audited = await db().auditEntry.count();
  expect(await exits(0, [host], flags)).toContain('nothing to do');
  expect(await exits(0, [host], { ...flags, environment: 'test' })).toContain('only to a new take-over');
  expect(await db().cluster.findMany()).toMatchObject([{ environment: 'production' }]);
  expect(await db().auditEntry.count()).toBe(audited);
  expect(await db().run.findMany()).toMatchObject([{ status: 'succeeded' }]);
  await expect(exits(3, [host], { name: 'one', node: '8848' })).rejects.toMatchObject(failed('CLUSTER-NAME'));
  await expect(exits(3, [host], { ...flags, name: 'two' })).rejects.toMatchObject(failed('TAKE-HERE'));
});

test('--repair adapts Deck to a cluster with another user and its own host names', async () => {
  await setUpByHand(made);
  expect(await exits(3, addresses, { name: 'prod' }, 'administrator')).toContain('Add --repair');
  const { api } = client();
  const ids = (await db().host.findMany()).map(({ id }) => id);
  expect(await api.post('/hosts/check-connectivity', { ids, ports: '9700' })).toMatchObject({
    tried: 6,
    reached: 6,
  });
  await exits(4, addresses, { repair: true }, 'administrator');
  const accept = asked(await exits(0, addresses, { name: 'prod', 'dry-run': true }, 'administrator'));
  await exits(0, addresses, { name: 'prod', accept }, 'administrator');
  expect(await db().host.count({ where: { credential: { workAs: 'ddb' }, clusters: { some: {} } } })).toBe(3);
});
