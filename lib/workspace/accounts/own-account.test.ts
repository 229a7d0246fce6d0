import { beforeEach, expect, test, vi } from 'vitest';
import { outcome } from '@/lib/testing/outcome';
import { changeRight, createAccount, createGroup, deleteGroup, setMembers } from './accounts';
import type { RightChange } from './types';

const { session, changes, reset } = vi.hoisted(() => {
  const changes: string[] = [];
  const table = (names: string[], rows: string[][]) => ({
    form: 'table',
    columns: [...names, 'SCRIPT_EXEC', 'TEST_EXEC'].map((name) => ({ name, type: 'STRING' })),
    rows,
  });
  let rows: string[][] = [];
  const reset = () => {
    changes.length = 0;
    rows = [
      ['ops', 'eve,deck', 'allow', 'deny'],
      ['guests', 'eve', 'deny', 'none'],
      ['eve', '', 'none', 'none'],
    ];
  };
  const answers = (): Record<string, object> => ({
    version: { form: 'scalar', value: '2.00.11' },
    getGroupList: { form: 'vector', items: ['ops', 'guests'] },
    getGroupAccess: table(['groupName', 'users'], rows.slice(0, 2)),
    getUserList: { form: 'vector', items: ['eve'] },
    getUserAccess: table(['userId', 'groups'], rows.slice(2)),
  });
  const states: Record<string, string> = { grant: 'allow', deny: 'deny', revoke: 'none' };
  async function call(name: string, [holder, code]: unknown[]) {
    if (answers()[name]) return answers()[name];
    const state = states[name];
    if (state) rows.find(([each]) => each === holder)?.splice(code === 6 ? 2 : 3, 1, state);
    return changes.push(name);
  }
  return { changes, reset, session: { call } };
});

vi.mock('@/lib/cluster/installations/sessions/on-leader', () => ({
  onClusterLeader: async (_: string, work: (leader: object, own: string) => unknown) => work(session, 'deck'),
}));
vi.mock('@/lib/cluster/compatibility/check', () => ({ requireFeature: async () => {} }));
vi.mock('@/lib/cluster/records/resolve-cluster', () => ({ resolveCluster: async () => ({ name: 'demo' }) }));
vi.mock('@/lib/platform/audit/write', () => ({ about: () => ({}), writeAudit: async () => {} }));
vi.mock('@/lib/platform/db/client', () => ({ db: () => ({ $transaction: async () => {} }) }));

const anna = { userName: 'anna' };
const named = (name: string) => ({ clusterId: 'c', name });
const right = (name: string, how: RightChange['how'], which: RightChange['right']) => () =>
  changeRight({ ...named(name), how, right: which, object: '' }, anna);

beforeEach(reset);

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

test.each(['eve', 'ops', 'deck', 'admin'])(
  'the name %s is taken, for an account and for a group',
  async (name) => {
    const account = { ...named(name), password: 'First-pw-1', isAdmin: false, groups: [] };
    expect(await outcome(createAccount(account, anna))).toBe('ACCOUNT-NAME-TAKEN');
    expect(await outcome(createGroup({ ...named(name), members: [] }, anna))).toBe('ACCOUNT-NAME-TAKEN');
    expect(changes).toEqual([]);
  },
);
