import { expect, test } from 'vitest';
import { documentOf } from '@/lib/cluster/revisions/documents';
import { mountablePath } from '@/lib/core/topology/mountable';
import { repairFindings } from './findings';
import { type Occupied, piecesOf, repairOf, withMovedPaths } from './moves';

const moved = mountablePath('/data');

function agent(number: number, paths: string[], next: object[] = [], present: object[] = []): Occupied {
  const alias = `dn${number}`;
  return {
    node: {
      alias: `agent${number}`,
      role: 'agent',
      hostId: 'h',
      dir: '/opt/p',
      start: { project: '/opt/p', service: 'agent' },
    },
    nodes: [{ alias, role: 'datanode' }],
    present: { id: 'a', mounts: present },
    next: { mounts: next },
    inside: paths.map((path) => ({ alias, parameter: 'volumes', path })),
  } as Occupied;
}

const rewritten = (text: string, ...containers: Occupied[]) =>
  withMovedPaths(documentOf('cluster.cfg', text), containers);

test.each([
  ['volumes=/data/,/mnt/<ALIAS>', `volumes=${moved},/mnt/<ALIAS>`],
  ['dn%.coldVolumes=file://data,s3://data', `dn%.coldVolumes=file:/${moved},s3://data`],
  ['IMOLTPRedoFilePath=/data/im.redo', `IMOLTPRedoFilePath=${moved}/im.redo`],
  ['redoLogDir=/data/redo\npluginDir=/data\ndn2.volumes=/data', undefined],
])('moving /data rewrites only the paths that name it: %s', (text, expected = text) => {
  expect(rewritten(text, agent(1, ['/data']))).toBe(expected);
});

test('a node with a Docker volume at the old path keeps that path', () => {
  const mounted = agent(2, [], [{ type: 'volume', source: '/v', target: '/data' }]);
  expect(rewritten('volumes=/data\n', agent(1, ['/data']), mounted)).toBe(
    `volumes=/data\ndn1.volumes=${moved}\n`,
  );
});

test('a directory is copied without the binaries and the directories that move by themselves', () => {
  const [{ moves }] = repairOf(agent(1, ['/data', '/data/redo/dn1', '/data/second']));
  const held = ['/data/CHUNKS', '/data/ddb/server/modules/m.dos', '/data/second', '/notes'];
  expect(moves.map((move) => piecesOf(move, moves, held))).toEqual([['/data/CHUNKS'], [], ['/data/second']]);
});

test('data is neither mixed nor lost with a tmpfs', () => {
  const errors = (...containers: Occupied[]) =>
    repairFindings(containers).flatMap(({ severity, rule }) => (severity === 'error' ? [rule] : []));
  expect(errors(agent(1, ['/data', '/data/ddb']))).toEqual([]);
  expect(errors(agent(1, ['/v']), agent(2, ['/v']))).toContain('CONTAINER-REPAIR-OCCUPIED');
  expect(errors(agent(1, ['/v']), agent(2, ['/v'], [{ type: 'bind', source: '/w', target: '/v' }]))).toEqual(
    [],
  );
  expect(errors(agent(1, ['/v'], [], [{ type: 'tmpfs', target: '/v' }]))).toEqual([
    'CONTAINER-REPAIR-MEMORY',
  ]);
});
