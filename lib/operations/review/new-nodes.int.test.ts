// @needs hosts=0
import { afterEach, expect, test, vi } from 'vitest';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as files from '@/lib/cluster/revisions/read-files';
import { forbids } from '@/lib/core/findings/finding';
import { caseOf } from '@/lib/testing/case';
import { put } from '@/lib/testing/local-cluster';
import { localHost } from '@/lib/testing/local-host';
import { knownCluster } from '@/lib/testing/operations/known';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { lowPorts } from './low-ports';
import { missingPreloads } from './missing-preloads';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

test.each([
  [1024, 'ddb', '0', []],
  [1023, 'root', '0', []],
  [1023, undefined, '400', []],
  [1023, 'ddb', '400', ['H-PRT-02']],
  [1023, undefined, '0', ['H-PRT-02']],
])(
  'port %i for the user %s, with the login’s capabilities %s, is blocked by %j',
  async (port, user, mask, rules) => {
    const exec = async (command: string) => ({
      stdout: command.includes('CapEff') ? `CapEff:\t${mask}\n` : '1024\n',
    });
    const on = { hostId: 'h1', address: 'h1', ports: [{ alias: 'd1', port }], user };
    const findings = await lowPorts({ exec }, { id: 'c1', installations: [] }, on);
    expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
  },
);

test.each([
  ['plugins::mysql', []],
  ['factors::alpha', []],
  ['plugins::kafka', ['DEPLOY-PRELOAD']],
  ['factors::beta', ['DEPLOY-PRELOAD']],
])('preloading %s is blocked by %j', async (entry, rules) => {
  const { cluster } = caseOf(knownCluster(undefined, undefined, dirForTest('deck-preload-')), {}, {});
  const { programs } = pathsOf(cluster.installations[0]);
  for (const name of ['dolphindb', 'plugins/mysql/PluginMySQL.txt', 'modules/factors/alpha.dos'])
    put(`${programs}/${name}`, '');
  vi.spyOn(files, 'onHost').mockImplementation((_, work) => work(localHost()));
  const node = cluster.spec.nodes.find(({ alias }) => alias === 'datanode1');
  const findings = await missingPreloads(cluster, cluster.spec, [{ node, entry }]);
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});
