import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { hosts } from '@/lib/testing/hosts';
import { checkLogGrowth, keptLogs, sizeCommand } from './log-growth';

const JOBS = 'log/20260101120000node1_job.log';

test.each([
  ['a job log', JOBS, {}, '3.00.2', ['jobLogRetentionTime']],
  ['a job log with a limit', JOBS, { jobLogRetentionTime: '30' }, '3.00.2', []],
  ['a version without the parameter', JOBS, {}, '2.00.11', ['jobLogRetentionTime']],
  [
    'raw scripts without the parameter',
    'log/node1_rawScript.log',
    {},
    '3.00.3',
    ['rawScriptLogRetentionTime'],
  ],
  ['another node’s log', 'log/20260101120000datanode1_job.log', {}, '3.00.2', []],
  ['the default limit', 'log/20260101_node1.log', {}, '3.00.2', []],
  [
    'a limit turned off',
    'log/20260101_node1.log',
    { logRetentionTime: '0' },
    '2.00.11',
    ['logRetentionTime'],
  ],
  ['job results', 'data/node1/a.obj', { batchJobDir: '../<ALIAS>' }, '3.00.2', ['batchJobFileRetentionTime']],
])('3 GB and %s', (title, file, settings, version, expected) => {
  const dir = mkdtempSync(`${tmpdir()}/log growth-`);
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const sh = (command: string) =>
    execFileSync('sh', ['-c', command], { cwd: dir, encoding: 'utf8', stdio: 'pipe' });
  sh(`mkdir -p server/clusterDemo && cd server/clusterDemo && mkdir -p log data/node1 &&
truncate -s 1G log/node1_query.log && truncate -s 3G ${file}`);
  const nodeSettings = Object.entries<string>(settings).map(([name, value]) => ({ name, value }));
  const node = { alias: 'node1', role: 'datanode', address: 'h', port: 1, hostId: 'h', dir } as const;
  const logs = keptLogs({ ...defaultHaSpec(hosts(1)), nodeSettings }, node).map((each) => ({
    ...each,
    bytes: Number(sh(sizeCommand(each))),
  }));
  const versions = [{ source: 'node1', value: { alias: 'node1', host: 'h', version } }];
  const remedy = { en: expect.stringContaining(title.includes('without') ? 'Delete the old' : '=30') };
  expect(checkLogGrowth([{ source: 'h', value: { logs } }], versions)).toMatchObject({
    findings: expected.map((subject) => ({ subject, remedy })),
    gaps: [],
  });
});

test('a directory that cannot be listed has a reason instead of a size', () => {
  const command = sizeCommand({ name: '', since: '', dir: '/dev/null/log', patterns: ['*'] });
  expect(execFileSync('sh', ['-c', command], { encoding: 'utf8' })).toBe('Not a directory');
});
