import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Mount } from '@/lib/cluster/installations/containers/mounts';
import { overrideOf } from './override';
import type { OldContainer } from './read';

const inside = '/data/ddb/server/clusterDemo';
const bind = (source: string, target: string): Mount => ({ type: 'bind', source, target, readOnly: false });

const plain: OldContainer = {
  id: 'abc',
  name: 'a',
  running: true,
  pid: 1,
  isOutdated: false,
  isRetagged: false,
  labels: {},
  image: 'ddb',
  user: '',
  hostNetwork: true,
  entrypoint: ['sh', '-c', 'cd /data/ddb/server && ./dolphindb -mode agent'],
  command: [],
  environment: { PATH: '/bin' },
  mounts: [bind('/p/data', `${inside}/data`), bind('/p/agent1.cfg', `${inside}/config/agent1.cfg`)],
  mountDetails: [],
  config: {},
  hostConfig: { Runtime: 'runc', Ulimits: [{ Name: 'nofile', Soft: 65_536, Hard: 65_536 }] },
  imageConfig: { Env: ['PATH=/bin'] },
  project: {},
};

function agentFrom(...all: Partial<OldContainer>[]): { service: unknown; lost: string[] } {
  const agent = all.map((each) => ({ ...plain, ...each }));
  const { text, lost } = overrideOf({ agent }, { inside, outside: ['/disk/node1'] });
  return { service: text && parse(text).services.agent, lost };
}

test.each<[string, Partial<OldContainer>, unknown, string[]]>([
  ['defaults need no override', {}, undefined, []],
  [
    'limits are kept',
    { hostConfig: { Memory: 8, MemorySwap: 16, NanoCpus: 1.5e9 } },
    { mem_limit: 8, cpus: 1.5 },
    [],
  ],
  // The agent's container signals every process that it sees.
  ['the host’s processes stay hidden', { hostConfig: { PidMode: 'host' } }, undefined, ['a: pid']],
  ['an unknown field is listed', { hostConfig: { Novelty: 1 } }, undefined, ['a: Novelty']],
  [
    'root can open a user’s files',
    { user: '1000', hostConfig: { CapDrop: ['ALL'] } },
    undefined,
    ['a: user', 'a: cap_drop'],
  ],
  [
    'a script is listed',
    { entrypoint: ['sh', '-c', 'export KEY=x; ./dolphindb -mode agent'] },
    undefined,
    ['a: entrypoint'],
  ],
  [
    'the binaries come from the image',
    { mounts: [bind('/p', '/data/ddb')] },
    undefined,
    ['a: volumes /p:/data/ddb'],
  ],
  [
    'data that leaves a kept mount is listed',
    { mounts: [bind('/ssd', '/disk')] },
    { volumes: [expect.objectContaining({ source: '/ssd' })] },
    ['a: volumes /ssd/node1:/disk/node1'],
  ],
])('%s', (_, old, service, lost) => {
  expect(agentFrom(old)).toEqual({ service, lost });
});

test('agents that become one lose their limits and what they disagree on', () => {
  const first = { environment: { TZ: 'UTC' }, hostConfig: { Memory: 8 } };
  expect(agentFrom(first, { name: 'b', environment: { TZ: 'PRC', KEY: '$x' } })).toEqual({
    service: { environment: { TZ: 'UTC', KEY: '$$x' } },
    lost: ['a: mem_limit', 'b: environment TZ'],
  });
});
