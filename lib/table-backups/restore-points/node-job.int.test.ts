// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as processes from '@/lib/cluster/installations/process/processes';
import * as login from '@/lib/cluster/installations/sessions/login-session';
import * as account from '@/lib/cluster/records/console-account';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import * as serverJobs from '@/lib/protocols/dolphindb/server-jobs';
import * as tableBackups from '@/lib/protocols/dolphindb/table-backups';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { demandsOf } from '@/lib/testing/review-demands';
import { nodeArgs } from '@/lib/testing/step-args';
import { mountFindings } from './mounted';
import { NodeLink } from './node-job';

const node = nodeArgs('dn1');
const job = { call: 'backup()', resource: '/backups' };
const newLink = (on = node) => new NodeLink(localContext(), on);

beforeEach(() => {
  // Every wait has run out by the next look at the clock.
  let hours = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => ++hours * 3_600_000);
  vi.spyOn(account, 'consoleAccount').mockResolvedValue({});
  vi.spyOn(login, 'openSignedIn').mockResolvedValue({ open: true });
  vi.spyOn(serverJobs, 'jobsOn').mockResolvedValue([]);
  vi.spyOn(serverJobs, 'submitJob').mockResolvedValue('job1');
  vi.spyOn(serverJobs, 'jobState').mockResolvedValue({ ended: true, error: '' });
  vi.spyOn(serverJobs, 'jobResult').mockResolvedValue({ form: 'void' });
  vi.spyOn(tableBackups, 'runCheckBackup').mockResolvedValue({ form: 'void' });
});
afterEach(() => vi.restoreAllMocks());

test('a step gives up on a node that stays down', async () => {
  login.openSignedIn.mockRejectedValueOnce(new DdbError('DDB-UNREACHABLE', { en: '', zh: '' }));
  expect(await outcome(newLink().runJob(job))).toBe('SERVER-JOB-NODE-DOWN');
  expect(serverJobs.submitJob).not.toHaveBeenCalled();
});

test('a step gives up on a partition that stays locked', async () => {
  serverJobs.jobState.mockResolvedValueOnce({ ended: true, error: '<ChunkInTransaction>' });
  expect(await outcome(newLink().runJob(job))).toBe('SERVER-JOB-FAILED');
  expect(serverJobs.submitJob).toHaveBeenCalledTimes(1);
});

test.each([
  ['', []],
  ['Syntax Error: Cannot recognize the token checkBackup', 'cannot tell'],
  ['Failed to open the file', 'SERVER-JOB-FAILED'],
])('checking a backup with the job error %j gives %j', async (error, expected) => {
  serverJobs.jobState.mockResolvedValue({ ended: true, error });
  const result = await newLink()
    .checkBackup('/backups/a', 'dfs://a', '/backups')
    .catch((failure) => (cannotTellOf(failure) ? 'cannot tell' : failure.code));
  expect(result).toEqual(expected);
});

test.each([
  ['on its host', node, [], 'done'],
  [
    'in a container that Deck cannot identify',
    { ...node, project: '/opt/dolphindb' },
    ['CONTAINER-DIRECTORY-UNCHECKED blocks'],
    'CONTAINER-DIRECTORY-UNCHECKED',
  ],
])('a job for a node that runs %s', async (_, on, demands, code) => {
  vi.spyOn(processes, 'portOwners').mockResolvedValue([{ port: node.port }]);
  expect(demandsOf(await mountFindings(localContext(), on, job.resource))).toEqual(demands);
  expect(await outcome(newLink(on).runJob(job))).toBe(code);
  expect(serverJobs.submitJob).toHaveBeenCalledTimes(code === 'done' ? 1 : 0);
});

test.each([
  [3, 'done'],
  [4, 'SERVER-JOB-FAILED'],
])('a job that its node loses %i times ends with %s', async (times, code) => {
  for (let lost = 0; lost < times; lost++) serverJobs.jobState.mockResolvedValueOnce(undefined);
  expect(await outcome(newLink().runJob(job))).toBe(code);
  expect(serverJobs.submitJob).toHaveBeenCalledTimes(4);
});
