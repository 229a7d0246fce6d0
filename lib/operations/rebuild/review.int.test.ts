// @needs hosts=0
import { expect, test } from 'vitest';
import { nodesIn } from '@/lib/cluster/records/layout';
import * as views from '@/lib/cluster/revisions/view';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import * as surveys from '@/lib/operations/deploy/options/survey';
import { caseOf } from '@/lib/testing/case';
import { knownCluster } from '@/lib/testing/operations/known';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { replying } from '@/lib/testing/stubs';
import { rebuildFindings } from './findings';
import { gatherReinstall } from './reinstall-facts';

withDatabase();

const { cluster } = caseOf(knownCluster(), {}, {});
const verdicts = (findings: Finding[]) =>
  findings.flatMap((each) => (forbids(each) || each.accept ? `${each.rule} ${each.accept ?? 'blocks'}` : []));

test.each([
  ['has lost its installation', true, '', []],
  ['has lost nothing', false, '', ['REBUILD-NOTHING blocks']],
  ['has a stopped data node as its peer', true, 'datanode2', ['REBUILD-REPLICAS-LATER read']],
])('rebuilding a host that %s', (_, isMissing, down, expected) => {
  const [at] = cluster.installations;
  const online = cluster.spec.nodes.map(({ alias }) => alias).filter((alias) => alias !== down);
  const none = { findings: [], idleDisks: [], fates: [], launchers: [], installations: [] };
  const facts = { ...at, ...none, nodes: nodesIn(at), isMissing, online, lone: { count: 0, examples: [] } };
  expect(verdicts(rebuildFindings(cluster, facts))).toEqual(expected);
});

test('a host cannot be reinstalled without the cluster’s package', async () => {
  replying(views, 'configView', { documents: [] });
  replying(surveys, 'surveyHosts', [{ address: 'h1' }]);
  const { findings } = await gatherReinstall({ ...cluster, id: await newCluster() }, 'h1');
  expect(verdicts(findings)).toEqual(['REBUILD-NO-PACKAGE blocks']);
});
