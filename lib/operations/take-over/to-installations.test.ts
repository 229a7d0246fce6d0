import { expect, test } from 'vitest';
import { unitFile } from '@/lib/cluster/installations/process/systemd-unit';
import type { ServerProcess } from '@/lib/core/commands/processes';
import { nodeOf } from '@/lib/testing/operations/known';
import type { FoundCluster, SeenHost } from './clusters';
import { installationsIn } from './installations';
import { type Known, ownerOf } from './owner';
import { storedFrom } from './to-installations';

const words = (role: string) =>
  `-console 0 -mode ${role} -home data -script dolphindb.dos -config config/${role}.cfg -logFile log/${role}.log`;

/** A host with one agent under `dir`, in the package's layout or with all files next to the binaries. */
function cluster(
  dir: string,
  more: Partial<SeenHost> & { work?: string; process?: Partial<ServerProcess> } = {},
): FoundCluster {
  const { work = `${dir}/server/clusterDemo`, process: change, ...rest } = more;
  const args = ['./dolphindb', ...words('agent').split(' ')];
  const process = {
    pid: 7,
    user: 'root',
    startedAt: '1',
    exe: `${dir}/server/dolphindb`,
    cwd: work,
    args,
    mode: 'agent',
    ...change,
  };
  const installations = installationsIn([process]);
  const seen = { files: {}, units: {}, services: {} };
  const host = { id: 'h1', name: 'P1', address: '10.0.0.1', ...seen, ...rest } as SeenHost;
  const [at] = installations;
  const [started] = at?.started ?? [];
  if (!at || !started) throw new Error('nothing was found');
  const site = { host: host.address, port: 8801, alias: 'agent1' };
  const member = { host, at, started, site, controllers: [] };
  return { installations: [{ name: 'P1', host, at, members: [member] }] } as unknown as FoundCluster;
}

const script = `#!/bin/sh\nnohup ./../dolphindb ${words('agent')} > agent.nohup 2>&1 &`;

test('an installation that follows the DolphinDB tutorials is stored like one that Deck deployed', () => {
  const files = { '/srv/ddb/server/clusterDemo/startAgent.sh': script };
  expect(storedFrom(cluster('/srv/ddb', { files }))).toEqual([
    { hostId: 'h1', number: 1, dir: '/srv/ddb', agent: 'agent1' },
  ]);
});

test('custom directories, a systemd unit and a plain start command are stored as found', () => {
  const [unit] = storedFrom(cluster('/srv/ddb', { units: { 7: 'ddb.service' } }));
  const command = ['./dolphindb', ...words('agent').split(' ')];
  expect(unit).toMatchObject({ start: { agent: { unit: 'ddb.service', command } } });
  const [bare] = storedFrom(cluster('/srv/ddb', { work: '/srv/ddb/server' }));
  const locations = { programs: '/srv/ddb/server', work: '/srv/ddb/server' };
  expect(bare).toMatchObject({ places: { ...locations, config: '/srv/ddb/server/config' } });
  expect(bare?.start?.agent).toEqual({ command });
});

test('a modified start script is still used, and Deck’s unit file runs the same command', () => {
  const own = cluster('/srv/ddb', { files: { '/srv/ddb/server/clusterDemo/startAgent.sh': script } });
  const [member] = own.installations[0]?.members ?? [];
  if (!member) throw new Error('no member');
  const changed = (text: string) => text.replaceAll('agent.log', 'agent8801.log');
  member.started.args = member.started.args.map(changed);
  member.host.files = { '/srv/ddb/server/clusterDemo/startAgent.sh': changed(script) };
  const [stored] = storedFrom(own);
  const start = { script: true, command: member.started.args };
  expect(stored?.start).toEqual({ agent: start });
  const node = nodeOf('agent1', 'agent', '/srv/ddb');
  expect(unitFile({ ...node, start: { ...start, script: true } }, 'ddb')).toContain(
    '-logFile log/agent8801.log ',
  );
});

test('a container that uses its host’s paths is stored with those paths and its Compose service', () => {
  const service = { service: 'agent', project: '/srv/ddb' };
  const args = words('agent')
    .replace(/ (data|config|log)/g, ' /srv/ddb/$1')
    .split(' ');
  const process = {
    container: true as const,
    args,
    cwd: '/data/ddb/server',
    exe: '/data/ddb/server/dolphindb',
  };
  const at = { programs: '/srv/ddb', work: '/srv/ddb', data: '/srv/ddb/data', log: '/srv/ddb/log' };
  expect(storedFrom(cluster('/srv/ddb', { process, services: { 7: service } }))).toMatchObject([
    { dir: '/srv/ddb', places: { ...at, config: '/srv/ddb/config' }, start: { agent: service } },
  ]);
});

test('Deck’s own systemd unit is recognised by name and not stored', () => {
  const files = { '/srv/ddb/server/clusterDemo/startAgent.sh': script };
  const [stored] = storedFrom(cluster('/srv/ddb', { files, units: { 7: 'ddbagent-srv-ddb.service' } }));
  expect(stored).not.toHaveProperty('start');
});

test('a system directory such as /opt is never stored as the installation directory', () => {
  expect(storedFrom(cluster('/opt'))).toMatchObject([
    { dir: '/opt/server', places: { programs: '/opt/server' } },
  ]);
});

const marked = (id: string) => {
  const marker = JSON.stringify({ cluster: { id, name: 'prod' } });
  return cluster('/srv/ddb', { files: { '/srv/ddb/.deck.json': marker } });
};

test('a cluster managed by another Deck keeps its recorded id, and taking it over requires confirmation', () => {
  const { findings, ...owner } = ownerOf(marked('c1'), []);
  expect(owner).toEqual({ id: 'c1', name: 'prod' });
  expect(findings).toMatchObject([{ rule: 'TAKE-DECK', accept: 'answer' }, { rule: 'TAKE-LOST' }]);
  expect(ownerOf(cluster('/srv/ddb'), [])).toEqual({ findings: [] });
});

test('a managed cluster is recognised by host and directory, and a copy elsewhere does not reuse its id', () => {
  const here = (hostId: string): Known => ({
    id: 'c1',
    name: 'prod',
    deployedAt: new Date(),
    installations: [{ hostId, dir: '/srv/ddb' }],
  });
  expect(ownerOf(marked('c1'), [here('h1')]).here).toEqual({ id: 'c1', name: 'prod' });
  const copy = ownerOf(marked('c1'), [here('h9')]);
  expect(copy).not.toHaveProperty('here');
  expect(copy).not.toHaveProperty('id');
});
