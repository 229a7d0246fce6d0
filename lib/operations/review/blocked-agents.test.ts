import { afterEach, expect, test, vi } from 'vitest';
import * as peers from '@/lib/cluster/observe/peers';
import * as planned from '@/lib/cluster/observe/planned';
import { isHazard } from '@/lib/core/findings/finding';
import { soundState } from '@/lib/state/layout';
import { withStopped } from '@/lib/state/transitions';
import { caseOf } from '@/lib/testing/case';
import { knownCluster } from '@/lib/testing/operations/known';
import { blockedAgentFindings } from './blocked-agents';

afterEach(() => void vi.restoreAllMocks());

const { cluster } = caseOf(knownCluster(), {}, {});
const sound = soundState(cluster.spec);
const state = {
  ...sound,
  leader: 'controller1',
  hosts: sound.hosts.map((host, at) => ({ ...host, id: cluster.hosts[at].id })),
};
const BLOCKED = ['START-AGENT-BLOCKED agent2'];

test.each([
  ['a start of its data node', {}, BLOCKED],
  ['any other run that starts that node', { kind: 'upgrade' }, BLOCKED],
  ['a start after the repair', { closed: [] }, []],
  ['a start when the test reaches nothing at all', { closed: ['agent2', 'controller1'] }, []],
  ['a start on another host', { alias: 'datanode3' }, []],
  ['a start of a controller, which needs no agent', { alias: 'controller2' }, []],
  ['a start while the agent is stopped', { stopped: ['agent2'] }, []],
])('an agent that the leader cannot reach, in the review of %s', async (_, given, expected) => {
  const { kind = 'restart', alias = 'datanode2', closed = ['agent2'], stopped = [] } = given;
  vi.spyOn(peers, 'askPeer').mockImplementation(
    async (_host, nodes) => new Map(nodes.map((node) => [node.alias, !closed.includes(node.alias)])),
  );
  vi.spyOn(planned, 'requestOf').mockReturnValue({ planned: { starts: [{ alias }] } });
  const found = await blockedAgentFindings(cluster, withStopped(state, stopped), { kind });
  expect(found.filter(isHazard).map(({ rule, alias }) => `${rule} ${alias}`)).toEqual(expected);
});
