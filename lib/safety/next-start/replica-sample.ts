// A node goes on listing a replica whose files are gone, so Deck looks for a sample of them before it relies on the node.
import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import pMap from 'p-map';
import { hostOf, runCheck } from '@/lib/cluster/installations/remote';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { filesIn } from '@/lib/cluster/storage/directories';
import { afresh } from '@/lib/core/async/answers';
import { type AppError, isAppError, toAppError } from '@/lib/core/errors/errors';
import { databaseOf } from '@/lib/protocols/dolphindb/chunk-census';
import { localPartitions, type Partition } from '@/lib/protocols/dolphindb/chunk-files';
import { WRITE_PROBE } from '@/lib/protocols/dolphindb/dfs-path';
import { containerOf, placed } from './containers/state';
import { skipHost } from './learn';
import { lacks, lookCommand, parseLooks, type Sight } from './replica-files';
import { NODES_AT_ONCE } from './review';
import type { Sources } from './sources';

const SAMPLED = 200;
const ASK_MS = 3000;
const LIST_MS = 10_000;
/** Longer than a write, a move or a drop leaves the replicas' files different. */
const RECHECK_MS = 2000;
const AT_ONCE = { concurrency: NODES_AT_ONCE };

type Replica = Partition & Sight & { alias: string };

/** `error` says why the node or its host could not be asked. */
interface Looked {
  replicas: Replica[];
  error?: AppError;
}

/** A replica that has lost its files, while a node that stops has the only other ones. */
export type LostReplica = Pick<Replica, 'alias' | 'id' | 'dfsPath' | 'path'>;

export interface Samples {
  lost: LostReplica[];
  /** The nodes whose files Deck could not look for, with the reason. */
  unseen: Map<string, AppError>;
}

const spread = <T>(items: T[]): T[] => items.filter((_, at) => at % Math.ceil(items.length / SAMPLED) === 0);

async function sightsOf(
  sources: Sources,
  node: NodeArgs,
  paths: string[],
  isTimed: boolean,
): Promise<Sight[]> {
  const container = await containerOf(sources, node);
  const { present, foreign } = container ?? {};
  if (node.project && (!present || foreign)) return [];
  const dirs = paths.map((path) => ({ parameter: 'partition', path, essential: false }));
  const [onHost = []] = placed([dirs], present?.mounts, present);
  const remote = await hostOf(sources.ctx, node.hostId);
  const command = lookCommand(onHost.map(filesIn), isTimed);
  return parseLooks(
    await afresh(() => runCheck(remote, command, `look for the partitions of ${node.alias}`)),
    Date.now(),
  );
}

/** Looks for a sample of a node's partitions, or for these. Other checks report a node that admits no session. */
async function look(sources: Sources, node: NodeArgs, dfsPaths?: string[]): Promise<Looked> {
  const listed = await consoleAccount(sources.cluster.id, [node])
    .then((account) =>
      onNode(node, account, ASK_MS, (session) =>
        localPartitions(session, dfsPaths, { timeoutMs: LIST_MS }).catch(toAppError),
      ),
    )
    .catch(skipHost);
  if (isAppError(listed)) return { replicas: [], error: listed };
  const sample = spread(listed?.filter(({ dfsPath }) => databaseOf(dfsPath) !== WRITE_PROBE) ?? []);
  if (sample.length === 0) return { replicas: [] };
  const paths = sample.map(({ path }) => path);
  const withSights = (sights: Sight[]): Replica[] =>
    sample.map((each, at) => ({
      ...each,
      alias: node.alias,
      ...(sights[at] ?? { files: 'unknown', at: 0 }),
    }));
  try {
    return { replicas: withSights(await sightsOf(sources, node, paths, dfsPaths !== undefined)) };
  } catch (error) {
    sources.ctx.signal.throwIfAborted();
    if (!isAppError(error)) throw error;
    return { replicas: withSights([]), error };
  }
}

const hasNoFiles = ({ files, isChanging }: Replica): boolean =>
  !isChanging && (files === 'gone' || files === 'none');

/**
 * Compares all replicas of the suspects. Only files on a node that stops prove that there should be some, so an empty
 * partition, or a server that keeps its files elsewhere, is no loss.
 */
async function lostAmong(
  sources: Sources,
  online: NodeArgs[],
  suspects: LostReplica[],
  stops: Set<string>[],
): Promise<Samples> {
  const dfsPaths = spread([...new Set(suspects.map(({ dfsPath }) => dfsPath))]);
  const looked = await pMap(online, (node) => look(sources, node, dfsPaths), AT_ONCE);
  const all = looked.flatMap(({ replicas }) => replicas);
  const lost = suspects.filter(({ alias, id }) => {
    const copies = all.filter((each) => each.id === id);
    return stops.some((stopped) => {
      const leaving = copies.filter((each) => stopped.has(each.alias));
      const staying = copies.filter((each) => !stopped.has(each.alias));
      const isLost = (own: Replica): boolean => hasNoFiles(own) && leaving.some((other) => lacks(own, other));
      return staying.some((each) => each.alias === alias) && staying.every(isLost);
    });
  });
  // A look that failed clears no suspect.
  const error = looked.find((each) => each.error)?.error;
  return { lost, unseen: new Map(error ? suspects.map(({ alias }) => [alias, error]) : []) };
}

/** Samples the `peers`. `online` has all data nodes that serve, and `stops` the aliases of each downtime. */
export async function sampleReplicas(
  sources: Sources,
  peers: NodeArgs[],
  online: NodeArgs[],
  stops: Set<string>[],
): Promise<Samples> {
  const looked = await pMap(peers, async (node) => ({ ...node, ...(await look(sources, node)) }), AT_ONCE);
  const unseen = looked.flatMap(({ alias, error }) => (error ? [[alias, error] as const] : []));
  const suspects = looked.flatMap(({ replicas }) => replicas.filter(hasNoFiles));
  if (suspects.length === 0) return { lost: [], unseen: new Map(unseen) };
  const first = await lostAmong(sources, online, suspects, stops);
  const last =
    first.lost.length === 0
      ? first
      : await sleep(RECHECK_MS, undefined, { signal: sources.ctx.signal }).then(() =>
          lostAmong(sources, online, first.lost, stops),
        );
  return { lost: last.lost, unseen: new Map([...first.unseen, ...last.unseen, ...unseen]) };
}
