import { expect, test } from 'vitest';
import { readSpec } from '@/lib/core/topology/read-spec';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { run } from '@/lib/testing/verb-scene';
import type { Flags } from '../../usage';
import type { ClientCommand } from '../context';
import { addNodes } from './add-nodes';
import { moveNodes, removeNodes, setAddress, setPort } from './edit-nodes';
import { enableHa } from './enable-ha';

const A = '10.0.0.1';
const B = '10.0.0.2';
const C = '10.0.0.3';
const D = '10.0.0.4';
const node = (alias: string, host: string, port: number): object => ({
  alias,
  role: alias.replace(/\d+$/, ''),
  host,
  port,
});
const two = readSpec({
  hosts: [A, B].map((address, at) => ({ name: `P${at + 1}`, address })),
  ha: false,
  nodes: [
    node('controller1', A, 8800),
    node('agent1', A, 8801),
    node('datanode1', A, 8802),
    node('agent2', B, 8801),
    node('datanode2', B, 8802),
  ],
  nodeSettings: [{ name: 'maxMemSize', value: '32' }],
});
const zoned = { ...two, nodes: two.nodes.map((each) => ({ ...each, zone: `z${each.host.at(-1)}` })) };
const single = { ...two, nodes: [{ alias: 'local', role: 'single' as const, host: A, port: 8848 }] };

/** Returns the input that the command starts, or its error. Another cluster has ports 8801 and 8802 on D. */
async function sent(
  command: ClientCommand,
  line: string,
  flags: Flags = {},
  spec: ClusterSpec = two,
  memory: Record<string, number> = {},
  spare = 'spare',
): Promise<unknown> {
  const scaling = {
    spec,
    hosts: [
      { id: 'a', name: A, address: A, key: 'P1', isOwn: true },
      {
        id: 'b',
        name: 'db-2',
        address: B,
        key: 'P2',
        isOwn: true,
        also: ['ssh.example', 'ssh.example:2222'],
      },
      { id: 'c', name: spare, address: C },
      { id: 'd', name: 'shared', address: D },
    ],
    candidates: [
      { id: 'c', name: spare, address: C },
      { id: 'd', name: 'shared', address: D },
    ],
    claims: { servers: {}, ports: [8801, 8802].map((port) => ({ server: D, port, owner: {} })) },
    memory: { hosts: memory },
  };
  const { result, posts } = await run(command, line.split(' ').filter(Boolean), {
    flags: { confirm: 'lab', ...flags },
    responses: { scaling, hosts: [], draft: { spec } },
  });
  return posts[0] ? (posts[0][1] as { input: object }).input : result;
}

test.each(['P2', B, 'db-2', 'ssh.example', 'ssh.example:2222'])(
  'a data node on %s gets the next alias and a free port',
  async (host) => {
    expect(await sent(addNodes, host)).toEqual({ hosts: [], add: [node('datanode3', B, 8803)], remove: [] });
  },
);

test('each joining host gets a name and one agent, on ports that no other cluster has', async () => {
  expect(await sent(addNodes, 'spare spare shared')).toMatchObject({
    hosts: [
      { name: 'P3', address: C },
      { name: 'P4', address: D },
    ],
    add: [
      node('agent3', C, 8801),
      { alias: 'agent4', host: D, port: expect.toSatisfy((port) => port > 8802) },
      node('datanode3', C, 8802),
      node('datanode4', C, 8803),
      node('datanode5', D, 8803),
    ],
  });
});

test('a new node takes its flags, its host’s zone and a memory limit that fits', async () => {
  expect(await sent(addNodes, 'P2', { name: 'g1', port: '9000', 'compute-group': 'g' }, zoned)).toMatchObject(
    {
      add: [{ alias: 'g1', role: 'computenode', port: 9000, computeGroup: 'g', zone: 'z2' }],
    },
  );
  expect(await sent(addNodes, 'spare', {}, two, { [C]: 16 })).toMatchObject({
    settings: [{ qualifier: 'datanode3', name: 'maxMemSize', value: expect.toSatisfy((gb) => gb < 16) }],
  });
});

test('an agent takes its nodes with it, and stays unless it is named', async () => {
  expect(await sent(removeNodes, 'agent2')).toEqual({ remove: ['agent2', 'datanode2'] });
  expect(await sent(removeNodes, 'datanode2')).toEqual({ remove: ['datanode2'] });
});

test('a move keeps free ports, and adds an agent only if none comes along', async () => {
  expect(await sent(moveNodes, 'datanode2 spare agent2 spare')).toEqual({
    hosts: [{ name: 'P3', address: C }],
    add: [node('agent2', C, 8801), node('datanode2', C, 8802)],
    remove: ['agent2', 'datanode2'],
  });
  expect(await sent(moveNodes, 'datanode2 shared')).toMatchObject({
    add: [node('datanode2', D, 8803), node('agent3', D, 8804)],
  });
});

test.each<[ClientCommand, string]>([
  [moveNodes, 'datanode1 P2'],
  [addNodes, 'P2'],
  [enableHa, 'P2 shared'],
])('a word that is one host’s key and another’s name starts nothing (%#)', async (command, line) => {
  expect(await sent(command, line, {}, two, {}, 'P2')).toMatchObject({
    problem: { code: 'NAME-AMBIGUOUS', seen: expect.stringMatching(`${B}[^]*${C}`) },
  });
});

test('ports and addresses come in pairs, also for a standalone server', async () => {
  expect(await sent(setPort, 'local 8849', {}, single)).toEqual({
    add: [{ ...single.nodes[0], port: 8849 }],
    remove: ['local'],
  });
  expect(await sent(setAddress, `P1 10.0.1.1 ${B} 10.0.1.2`)).toEqual({
    addresses: [
      { host: 'P1', address: '10.0.1.1' },
      { host: B, address: '10.0.1.2' },
    ],
  });
});

test.each(['P2 spare', 'P1 P2 spare'])('enable-ha %s gives three controllers', async (hosts) => {
  expect(await sent(enableHa, hosts, { rehearse: true })).toEqual({
    ha: true,
    rehearse: true,
    hosts: [{ name: 'P3', address: C }],
    add: [node('controller2', A, 8800), node('controller3', B, 8800), node('controller4', C, 8800)],
    remove: ['controller1'],
  });
});

test.each<[ClientCommand, string, string, Flags?, ClusterSpec?]>([
  [addNodes, '10.0.0.9', '--ssh-user USER'],
  [addNodes, 'db-9', `db-2 (${B}), spare (${C})`],
  [addNodes, 'P1', '--role must be', { role: 'agent' }],
  [addNodes, 'P1 P2', 'only one host', { name: 'x' }],
  [addNodes, 'spare', '--zone: z1, z2', {}, zoned],
  [addNodes, 'spare', 'standalone', {}, single],
  [removeNodes, 'datanode2 nope', 'has no node'],
  [moveNodes, 'datanode1 datanode2 spare', 'in pairs'],
  [moveNodes, 'datanode1 P1', 'already on'],
  [setPort, 'datanode1 65536', 'not a port'],
  [setPort, 'datanode1 8802', 'already has'],
  [setPort, 'datanode1 9000 datanode1 9001', 'twice'],
  [setAddress, 'P1 10.0.1.1 P2', 'P2'],
  [enableHa, '', `Deck has ${B}, ${C}, ${D}`],
  [enableHa, `P2 ${B}`, 'two or four'],
  [enableHa, '', 'already highly available', {}, { ...two, ha: true }],
  [enableHa, 'spare shared', 'standalone', {}, single],
])('bad input starts nothing (%#)', async (command, line, message, flags, spec) => {
  expect(await sent(command, line, flags, spec)).toHaveProperty('message', expect.stringContaining(message));
});
