import 'server-only';
import { readDataState } from '@/lib/cluster/backup-files/data-state';
import { askControllers, onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { groupTexts } from '@/lib/cluster/revisions/read-group';
import { shownValue } from '@/lib/core/config/secret-values';
import { sha256 } from '@/lib/core/hashes/sha256';
import { holdsData } from '@/lib/core/topology/roles';
import { entriesOf } from '@/lib/protocols/dolphindb/access-entries';
import { accessTokens } from '@/lib/protocols/dolphindb/access-tokens';
import { ACCESS_TOKENS } from '@/lib/protocols/dolphindb/account-capabilities';
import { serverAccounts, serverGroups } from '@/lib/protocols/dolphindb/accounts';
import { catalogNames } from '@/lib/protocols/dolphindb/catalogs';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { listChunks, replicasByNode } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { limitLines } from '@/lib/protocols/dolphindb/user-limits';
import type { ActionContext } from '@/lib/runs/action';
import { type Pairs, type Snapshot, settingsIn } from './compare';
import { readStructure } from './read-structure';
import { Unknowns } from './unknown';

/** Of a larger cluster, only the totals are kept. */
const MAX_CHUNKS = 10_000;

async function accountsOf(session: DdbSession): Promise<Pick<Snapshot, 'accounts' | 'access' | 'limits'>> {
  const users = await serverAccounts(session);
  const groups = await serverGroups(session);
  const accounts = [...users, ...groups].map((account): Pairs[number] => {
    const rights = account.rights.map(
      ({ right, allowed, objects }) => `${right} ${allowed} ${objects.toSorted()}`,
    );
    const [kind, own] =
      'members' in account ? ['group', account.members.toSorted()] : ['user', account.isAdmin];
    return [`${kind} ${account.name}`, sha256(JSON.stringify([own, rights.sort()]))];
  });
  return {
    accounts,
    access: entriesOf(users, groups),
    limits: users.map(({ name, limits, isAdmin }) => [
      `user ${name}`,
      limitLines(limits, isAdmin).join(', '),
    ]),
  };
}

/** Returns a snapshot's users, and the ids of its revoked tokens with their users. */
export function accessIn({ accounts, grants = [] }: Partial<Snapshot> = {}): {
  users: string[] | undefined;
  revoked: Pairs;
} {
  return {
    users: accounts?.flatMap(([key]) => /^user (.+)$/.exec(key)?.[1] ?? []),
    revoked: grants.flatMap(([key, state]): Pairs => {
      const [, id, user] = /^access token (.+) of (.+)$/.exec(key) ?? [];
      return id && user && state === 'revoked' ? [[id, user]] : [];
    }),
  };
}

async function grantsOf(session: DdbSession): Promise<Pairs | undefined> {
  const hasTokens = hasArrived((await version(session)).number, ACCESS_TOKENS);
  const tokens = hasTokens ? await accessTokens(session, undefined, {}) : [];
  const schemas = await catalogNames(session);
  return (
    schemas && [
      // An expiry is not undone, so only a revocation counts.
      ...tokens.map(({ id, user, status }): Pairs[number] => [
        `access token ${id} of ${user}`,
        /^revoked$/i.test(status) ? 'revoked' : 'not revoked',
      ]),
      ...schemas.map(({ catalog, schema, database }): Pairs[number] => [
        `catalog name ${catalog}.${schema}`,
        database,
      ]),
    ]
  );
}

async function settingsOf(session: DdbSession): Promise<Pairs> {
  const text = (await groupTexts(session))['cluster.cfg'];
  return settingsIn('cluster.cfg', text).map(([key, value]) => [key, shownValue(key, value)]);
}

async function placementOf(session: DdbSession, count: number): Promise<Snapshot['placement']> {
  const totals = await replicasByNode(session);
  const offline = (await clusterPerf(session)).flatMap(({ alias, online }) => (online ? [] : alias));
  if (count > MAX_CHUNKS) return { totals, offline };
  const listed = await listChunks(session);
  return {
    totals,
    offline,
    chunks: listed.map(({ id, path, replicas }) => [id, path, replicas.map(({ alias }) => alias)]),
  };
}

/** A power of two, so that the sample of a grown cluster is part of the earlier one. */
const strideFor = (count: number): number => 2 ** Math.max(0, Math.ceil(Math.log2(count / MAX_CHUNKS)));

const chunksIn = ({ databases }: Snapshot): number => databases.reduce((sum, { chunks }) => sum + chunks, 0);

interface Sources {
  controllers: NodeArgs[];
  holders: NodeArgs[];
  /** From before the data nodes stopped. They no longer answer, and a leader need not list their replicas. */
  earlier?: Snapshot | undefined;
}

/** Reads the cluster. Without an answer from a leader, returns undefined and notes why in `unknowns`. */
export async function readSnapshot(
  ctx: ActionContext,
  { controllers, holders, earlier }: Sources,
  unknowns: Unknowns,
): Promise<Snapshot | undefined> {
  const subject = controllers.some(holdsData) ? 'server' : 'leader';
  if (!(await askControllers(controllers)).leader) return unknowns.note(subject, 'no answer');
  const read = async (session: DdbSession): Promise<Snapshot> => {
    const state = await readDataState(session);
    const parts = new Unknowns(ctx);
    return {
      ...state,
      ...(await parts.attempt('accounts', accountsOf(session))),
      grants: await parts.attempt('access tokens and catalogs', grantsOf(session)),
      settings: controllers.some(holdsData) ? [] : await parts.attempt('cluster.cfg', settingsOf(session)),
      placement:
        earlier?.placement ?? (await parts.attempt('replicas', placementOf(session, chunksIn(state)))),
      unread: parts.reasons,
    };
  };
  const found = await unknowns.attempt(subject, onLeaderInRun(ctx, ctx.clusterId, controllers, read));
  if (!found) return undefined;
  return {
    ...found,
    structure: earlier?.structure ?? (await readStructure(ctx, holders, strideFor(chunksIn(found)))),
  };
}
