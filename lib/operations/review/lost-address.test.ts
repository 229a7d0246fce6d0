import { expect, test, vi } from 'vitest';
import * as planned from '@/lib/cluster/observe/planned';
import { lostAddressFindings, withPresentLabels } from './lost-address';

const lost = { id: 'h1', address: '10.0.0.1', sshAddress: '10.0.0.9', lacksAddress: true };
const sound = { id: 'h2', address: '10.0.0.2', sshAddress: '10.0.1.2' };
const state = { clusterId: 'c1', hosts: [lost, sound] };
const stages = [{ steps: state.hosts.map(({ id, address }) => ({ hostId: id, host: address })) }];

test.each([
  ['a start on the host', { kind: 'start', stages }, lost, 1],
  ['any other run that starts nodes there', { kind: 'configure', stages }, lost, 1],
  ['a restart that is blocked', { kind: 'restart', stages: [] }, sound, 1],
  ['a start elsewhere', { kind: 'start', stages }, sound, 0],
  ['the change of its address', { kind: 'setup', stages }, lost, 0],
])('a lost address in the review of %s', (_, plan, host, count) => {
  vi.spyOn(planned, 'requestOf').mockReturnValue({ planned: { starts: [{ host: host.address }] } });
  const hazard = { accept: 'answer', remedy: { targets: ['operation setup addresses'] } };
  expect(lostAddressFindings(state, plan)).toMatchObject(Array(count).fill(hazard));
});

test('steps are not shown under an address that their host has lost', () => {
  const [{ steps }] = withPresentLabels(state, { kind: 'start', stages }).stages;
  expect(steps.map(({ host }) => host)).toEqual([lost.sshAddress, sound.address]);
});
