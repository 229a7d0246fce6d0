import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Mount } from '@/lib/cluster/installations/containers/mounts';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { judgeMount, type MountFacts } from './mount-findings';

const node: NodeArgs = {
  alias: 'node1',
  role: 'datanode',
  address: '10.0.0.80',
  port: 8802,
  hostId: 'h',
  dir: '/opt/ddb/1',
  project: '/opt/ddb',
};
const bind = (source: string, target = source): Mount => ({ type: 'bind', source, target, readOnly: false });
const mounts: Mount[] = [
  bind(node.dir),
  bind('/old/backup', '/backup'),
  { ...bind('/archive'), readOnly: true },
  { ...bind('/var/lib/docker/volumes/v/_data', '/volume'), type: 'volume' },
];

test.each<[string, Partial<MountFacts>, string]>([
  ['/mnt/b', {}, '/mnt/b'],
  ['/mnt/$b', {}, '/mnt/$$b'],
  ['/data', {}, '/data/dolphindb'],
  ['/backup/tables', {}, '/old/backup/tables'],
  ['/volume', {}, '/srv/dolphindb-backups'],
  ['/archive', { sharedAs: '/archive' }, '/archive'],
  ['/opt/ddb/1/link', { realDir: '/mnt/big' }, '/mnt/big'],
])('the advice for %s hides neither the binaries nor another mount', (dir, more, path) => {
  const facts = { mounts, service: 'agent-1', realDir: dir, sharedAs: undefined, ...more };
  const [found] = judgeMount(node, `${dir}/policy`, facts);
  expect(parse(found?.seen ?? '')).toEqual({ services: { 'agent-1': { volumes: [`${path}:${path}`] } } });
  expect(found?.remedy?.en).toContain('Use /opt/ddb/1/.deck/table-backups,');
  expect(found?.remedy?.en).toContain('/opt/ddb/compose.override.yaml');
});
