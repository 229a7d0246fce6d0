import { db } from '@/lib/platform/db/client';
import { startStandalone } from '../dolphindb/standalone';
import type { SaveCases } from '../saves';

let started = 0;

/** Returns the case of a save about the account eve or the group quants, on a server of its own. */
const onServer = (name: string, first: object, second: object) => async () => {
  const { clusterId } = await startStandalone(
    `127.0.53.${++started}`,
    'createUser("eve", "First-pw-1"); createUser("bob", "First-pw-1"); createGroup("quants", ["bob"])',
  );
  return {
    first: { clusterId, name, ...first },
    second: { clusterId, name, ...second },
    readAt: `/clusters/${clusterId}/accounts`,
  };
};

export default {
  setAccountGroupMembers: onServer('quants', { members: ['eve', 'bob'] }, { members: ['eve'] }),
  changeAccountRight: onServer(
    'eve',
    { how: 'grant', right: 'TABLE_READ', object: '*' },
    { how: 'deny', right: 'SCRIPT_EXEC', object: '' },
  ),
  setAccountLimits: onServer('eve', { priority: 2 }, { queryResultGb: 1.5 }),
  async setQueryAccounts({ clusterId }) {
    const data = { ownAccounts: false, operatorAccounts: true };
    await db().cluster.update({ where: { id: clusterId }, data });
    return {
      first: { clusterId, on: true },
      second: { clusterId, on: false },
      readAt: `/clusters/${clusterId}/query-accounts`,
    };
  },
} satisfies SaveCases;
