import { expect, test } from 'vitest';
import * as processes from '@/lib/cluster/installations/process/runs-recorded';
import * as sessions from '@/lib/cluster/installations/sessions/version';
import * as layout from '@/lib/cluster/records/layout';
import { AppError } from '@/lib/core/errors/errors';
import { unclearReply } from '@/lib/core/findings/cannot-tell';
import { absentNode, replying } from '@/lib/testing/stubs';
import { versionDoubts, versionFindings } from './final-versions';
import * as hosts from './gather-hosts';

const NEW = '3.00.2.1';
const lost = new AppError('SSH-TIMEOUT', { en: 'no answer', zh: '无应答' });
const fails = () => Promise.reject(lost);
const sound = { recorded: { version: NEW, binarySha256: 'new' }, binarySha256: 'new' };
const untold = { number: NEW, untold: unclearReply('version', 'odd') };

test.each([
  ['reports the new version', { number: NEW }, sound, fails, []],
  ['reports it on a host without SSH', { number: NEW }, { error: lost }, fails, []],
  ['reports the old version', { number: '3.00.2' }, sound, true, ['FINALIZE-OTHER-VERSION word']],
  ['cannot tell, and runs the new executable', untold, sound, true, []],
  ['cannot tell, and runs another executable', untold, sound, false, ['FINALIZE-OTHER-VERSION word']],
  ['cannot tell, and hides its executable', untold, sound, fails, ['FINALIZE-UNCHECKED read']],
  ['is stopped', fails, sound, undefined, []],
  [
    'is stopped on the old executable',
    fails,
    { ...sound, binarySha256: 'old' },
    undefined,
    ['FINALIZE-OTHER-BINARY word'],
  ],
  ['is on a dead host', fails, { error: lost }, fails, ['FINALIZE-UNCHECKED read']],
  ['is on a host that is declared lost', fails, { error: lost, declaredLost: true }, fails, []],
])('finalizing with a node that %s', async (_, told, host, process, expected) => {
  replying(layout, 'nodesIn').mockReturnValue([absentNode('dn1', 'datanode')]);
  replying(hosts, 'gatherInstallations', [host]);
  replying(sessions, 'askVersion', told);
  replying(sessions, 'runsPackage', (_id, named, found) => named === found);
  replying(processes, 'runsRecorded', process);
  const cluster = { id: 'c', installations: [{ hostId: 'h1' }] };
  const doubts = await versionDoubts(cluster, { hosts: [{ id: 'h1', ...host }] }, NEW);
  expect(versionFindings(doubts, NEW).map(({ rule, accept }) => `${rule} ${accept}`)).toEqual(expected);
});
