import { expect, test, vi } from 'vitest';
import type { RoleName } from '@/lib/core/access/roles';
import { admitToLog } from './access';
import { logDownload } from './download';
import { followResponse } from './follow-stream';
import { logPage } from './page';
import { DownloadQuery, FollowQuery, PageQuery } from './request';
import { type LogKind, logKinds } from './types';

vi.mock('@/lib/cluster/records/resolve-nodes', () => ({
  nodesByAlias: () => Promise.reject(new Error('admitted')),
}));
vi.mock('./clean');
vi.mock('@/lib/platform/db/client', () => ({
  db: () => ({ cluster: { findUniqueOrThrow: async () => cluster } }),
}));

const cluster = { ownAccounts: false, operatorAccounts: false };

const { signal } = new AbortController();
const request = new Request('http://deck/');
const ways: Record<string, (kind: LogKind, role: RoleName) => Promise<unknown>> = {
  'a page': (kind, role) => logPage('c1', PageQuery.parse({ nodes: 'dn1', kind }), role, signal),
  'older files': (kind, role) =>
    logPage('c1', PageQuery.parse({ nodes: 'dn1', kind, to: 'older', via: 'ssh' }), role, signal),
  'a stream': (kind, role) =>
    followResponse('c1', FollowQuery.parse({ nodes: 'dn1', kind }), role, request, signal),
  'a download': (kind, role) => logDownload('c1', DownloadQuery.parse({ node: 'dn1', kind }), role, signal),
};

test.each(Object.entries(ways))('only the job log needs the operator role: %s', async (_way, read) => {
  cluster.operatorAccounts = false;
  await expect(read('job', 'viewer')).rejects.toMatchObject({ code: 'AUTH-FORBIDDEN' });
  await expect(read('job', 'operator')).rejects.toThrow('admitted');
  for (const kind of logKinds.filter((each) => each !== 'job'))
    await expect(read(kind, 'viewer')).rejects.toThrow('admitted');
});

test.each(Object.entries(ways))(
  'with own accounts, the job log is for administrators: %s',
  async (_way, read) => {
    cluster.operatorAccounts = true;
    await expect(read('job', 'operator')).rejects.toThrow('requires the administrator role');
    await expect(read('job', 'administrator')).rejects.toThrow('admitted');
  },
);

test('a viewer gets a node’s errors without the scripts and values that they quote', async () => {
  const head = '2024-01-05 09:30:00.000001 <ERROR> :';
  const log = (...entries: string[]): string => entries.map((entry) => `${head}${entry}\n`).join('');
  const text = log(
    `t1 = f("ACME", 6222020200112233445) => Out of memory. script: 'x = 1\ndsn = "PWD=a => b"'`,
    'Chunk "a" has 12 rows',
  );
  expect((await admitToLog('c1', 'log', 'viewer'))(text)).toBe(
    log(`t1 = f("…", ?) => Out of memory. script: '***'`, 'Chunk "a" has 12 rows'),
  );
  expect((await admitToLog('c1', 'log', 'administrator'))(text)).toBe(text);
});
