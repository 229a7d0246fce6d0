// @needs hosts=0
import { expect, test } from 'vitest';
import * as sessions from '@/lib/cluster/installations/sessions/with-session';
import * as records from '@/lib/cluster/records/sources';
import { forbids } from '@/lib/core/findings/finding';
import { caseOf } from '@/lib/testing/case';
import { withHostsAway } from '@/lib/testing/operations/host-faults';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { absentNode, replying, scriptedContext } from '@/lib/testing/stubs';
import { licence } from './operation';
import { skippedOf } from './unreachable';
import { updateLicences } from './update-licences';

const limits = { maxMemoryPerNodeGb: 8, maxCoresPerNode: 2, maxNodes: 3, bindCpu: false, modules: -1 };
const terms = { ...limits, client: 'A', authorization: 'commercial', expiration: '2099-01-01', version: '' };

test.each([
  ['loads the new licence', terms, 'done'],
  ['keeps the old licence', { ...terms, expiration: '2098-01-01' }, 'LICENCE-ONLINE'],
])('an online update of a node that %s', async (_, loaded, code) => {
  replying(records, 'sources').mockReturnValue({ consoleAccount: async () => ({}) });
  replying(sessions, 'asGuest', loaded);
  const nodes = [absentNode('dn1', 'datanode')];
  const args = { clusterId: 'c1', nodes, all: nodes, terms };
  expect(await outcome(updateLicences.apply(scriptedContext(), args))).toBe(code);
});

test('a rolling restart for a licence is refused while a controller’s host is down', () => {
  const it = caseOf(knownCluster(), { restart: 'rolling' }, {});
  const state = withHostsAway(it.state, [1]);
  const facts = { restart: {}, prediction: { findings: [], nodes: [] }, skipped: skippedOf(state, []) };
  const found = licence.validate({ ...it, state, facts });
  expect(found.filter(forbids).map(({ rule }) => rule)).toEqual(['LICENCE-ROLLING']);
});
