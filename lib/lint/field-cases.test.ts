import { expect, test } from 'vitest';
import { specFromFiles } from '@/lib/topology/parse';
import { lintCluster } from './lint';

/** Configurations as found in real-world clusters. */
const lint = (files: Record<string, string>) =>
  lintCluster({ files, now: new Date('2026-01-01') }).filter(({ severity }) => severity !== 'info');
const rules = (files: Record<string, string>) =>
  lint(files).map(({ rule, severity }) => `${rule} ${severity}`);

const small = {
  'cluster.nodes':
    'localSite,mode\n10.9.0.1:8901:agent1,agent\n10.9.0.1:8902:dn1,datanode\n10.9.0.1:8903:dn2,datanode\n',
  'controller.cfg':
    'mode=controller\nlocalSite=10.9.0.1:8900:ctl1\ndfsReplicationFactor=1\ndfsReplicaReliabilityLevel=0\ndataSync=1\nmaxMemSize=4\nlanCluster=0\n',
  'agent.cfg':
    'mode=agent\nlocalSite=10.9.0.1:8901:agent1\ncontrollerSite=10.9.0.1:8900:ctl1\nlanCluster=0\nmaxMemSize=2\n',
};
const settings = 'maxMemSize=8\nnewValuePartitionPolicy=add\nlanCluster=0\n';

test('warns when dataSync is set without a cache engine', () => {
  expect(rules({ ...small, 'cluster.cfg': settings })).toEqual(['V-RES-04 warning']);
  const older = `${settings}chunkCacheEngineMemSize=2\n`;
  expect(rules({ ...small, 'cluster.cfg': older })).not.toContain('V-RES-04 warning');
});

test('a fractional TSDBCacheEngineSize is a warning that offers the value the server uses', () => {
  const files = { ...small, 'cluster.cfg': `${settings}OLAPCacheEngineSize=1.5\nTSDBCacheEngineSize=1.5\n` };
  expect(lint(files)).toMatchObject([
    {
      severity: 'warning',
      message: { en: expect.stringMatching(/^TSDB.*whole number.*reads 1.5 as 1$/) },
      remedy: { en: 'Change to TSDBCacheEngineSize=1' },
    },
  ]);
});

test('an alias that does not match its compute group is a warning, not an error', () => {
  const nodes = small['cluster.nodes'].replace('localSite,mode', 'localSite,mode,computeGroup');
  const files = {
    ...small,
    'cluster.nodes': `${nodes}10.9.0.1:8904:cn1,computenode,orca\n`,
    'cluster.cfg': `${settings}OLAPCacheEngineSize=2\n`,
  };
  expect(rules(files)).toEqual(['V-TOP-19 warning']);
});

test('a relative directory is resolved per node, so it does not count as shared', () => {
  const files = { ...small, 'cluster.cfg': `${settings}OLAPCacheEngineSize=2\npersistenceDir=persisDir\n` };
  expect(rules(files)).toEqual(['V-PTH-02 warning']);
  const shared = { ...files, 'cluster.cfg': files['cluster.cfg'].replace('persisDir', '/data/persisDir') };
  expect(rules(shared)).toContain('V-PTH-04 error');
});

test('a mode appended to localSite gets one warning and does not create a second node', () => {
  const files = {
    ...small,
    'cluster.cfg': `${settings}OLAPCacheEngineSize=2\n`,
    'agent.cfg': small['agent.cfg'].replace(':agent1\n', ':agent1,agent\n'),
  };
  expect(lint(files)).toMatchObject([{ rule: 'V-TOP-05', severity: 'warning', file: 'agent.cfg', line: 2 }]);
  const { spec } = specFromFiles(files);
  expect(spec.nodes.filter(({ role }) => role === 'agent')).toHaveLength(1);
});
