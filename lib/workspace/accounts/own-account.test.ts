import { beforeEach, expect, test, vi } from 'vitest';
import { outcome } from '@/lib/testing/outcome';
import { changeRight, createGroup, deleteGroup, setMembers } from './accounts';
import type { RightChange } from './types';

const { session, changes } = vi.hoisted(() => {
  const changes: string[] = [];
  const columns = ['groupName', 'users', 'SCRIPT_EXEC', 'TEST_EXEC'].map((name) => ({
    name,
    type: 'STRING',
  }));
  const rows = [
    ['ops', 'eve,deck', 'allow', 'deny'],
    ['guests', 'eve', 'deny', 'none'],
  ];
  const answers: Record<string, object> = {
    getGroupList: { form: 'vector', items: ['ops', 'guests'] },
    getGroupAccess: { form: 'table', columns, rows },
  };
  return { changes, session: { call: async (name: string) => answers[name] ?? changes.push(name) } };
});

vi.mock('@/lib/cluster/installations/sessions/on-leader', () => ({
  onLeader: async (_: string, work: (leader: object, own: string) => unknown) => work(session, 'deck'),
}));
vi.mock('@/lib/cluster/compatibility/check', () => ({ requireFeature: async () => {} }));
vi.mock('@/lib/cluster/records/resolve-cluster', () => ({ resolveCluster: async () => ({ name: 'demo' }) }));
vi.mock('@/lib/platform/audit/write', () => ({ about: () => ({}), writeAudit: async () => {} }));
vi.mock('@/lib/platform/db/client', () => ({ db: () => ({ $transaction: async () => {} }) }));

const anna = { userName: 'anna' };
const named = (name: string) => ({ clusterId: 'c', name });
const right = (name: string, how: RightChange['how'], which: RightChange['right']) => () =>
  changeRight({ ...named(name), how, right: which, object: '' }, anna);

beforeEach(() => {
  changes.length = 0;
});

test.each([
  ['a denial on its group', right('ops', 'deny', 'SCRIPT_EXEC')],
  ['revoking what its group allows', right('ops', 'revoke', 'SCRIPT_EXEC')],
  ['deleting its group', () => deleteGroup(named('ops'), anna)],
  ['adding it to a group', () => setMembers({ ...named('guests'), members: ['eve', 'deck'] }, anna)],
  ['a new group with it', () => createGroup({ ...named('new'), members: ['deck'] }, anna)],
])('Deck’s own account is protected from %s', async (_, change) => {
  expect(await outcome(change())).toBe('ACCOUNT-OWN');
  expect(changes).toEqual([]);
});

test.each([
  ['a grant to its group', right('ops', 'grant', 'TEST_EXEC'), 'grant'],
  ['lifting a denial from its group', right('ops', 'revoke', 'TEST_EXEC'), 'revoke'],
  ['a denial on another group', right('guests', 'deny', 'TEST_EXEC'), 'deny'],
  ['a denial on another member', right('eve', 'deny', 'TEST_EXEC'), 'deny'],
  ['deleting another group', () => deleteGroup(named('guests'), anna), 'deleteGroup'],
])('the protection of Deck’s own account allows %s', async (_, change, call) => {
  await change();
  expect(changes).toEqual([call]);
});
