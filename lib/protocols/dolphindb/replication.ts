// Asynchronous replication between clusters. Ask the leader controller, as an administrator.
import type { DdbError } from './errors';
import {
  errorOf,
  idOf,
  ifSupported,
  listOf,
  numberOf,
  type Row,
  rowsOf,
  textOf,
  type WallTime,
  wallTimeOf,
  whole,
} from './listing';
import { serverWallClock } from './server-log';
import type { CallOptions, DdbSession } from './session';

interface Backlog {
  pendingTasks: number;
  /** The age of the oldest pending task; 0 if there is none. */
  lagMs: number;
}

/** A slave cluster, as its master sees it. */
export interface Slave extends Backlog {
  /** `ip:port` of the controller that pulled last. */
  controller: string;
  /** `ip:port` of all its controllers. */
  controllers: string[];
  lastFinishedTaskId: number | undefined;
  lastPullAt: WallTime | undefined;
  sinceLastPullMs: number | undefined;
}

export interface MasterStatus {
  /** False if the controller says that replication is not enabled. */
  enabled: boolean;
  /** Only those that have connected. */
  slaves: Slave[];
}

interface ReplicationQueue {
  /** `EXECUTING`, `FINISHED`, `STOPPED` or `FAILED`. */
  status: string;
}

interface FailedTask {
  id: number | undefined;
  database: string;
  table: string;
  error: string;
}

/** The backlog covers only tasks that the slave has pulled. Only the master knows the rest. */
export interface SlaveStatus extends Backlog {
  /** False if the controller says that replication is not enabled. */
  enabled: boolean;
  /** Undefined before 2.00.10.2. */
  queues: ReplicationQueue[] | undefined;
  failedCount: number;
  /** The first 20. */
  failedTasks: FailedTask[];
}

export const isReplicationOff = (error: DdbError): boolean =>
  /replication is not enabled/i.test(error.message);

/** Task lists can be long, so they are reduced on the server. */
async function query(session: DdbSession, script: string, options: CallOptions): Promise<Row[]> {
  return rowsOf(await session.run(script, whole(options)), script, []);
}

function backlogOf(row: Row, now: WallTime): Backlog {
  return {
    pendingTasks: numberOf(row.pending) ?? 0,
    lagMs: Math.max(0, now - (wallTimeOf(row.oldest) ?? now)),
  };
}

function slaveOf(row: Row, now: WallTime): Omit<Slave, keyof Backlog> {
  const controller = textOf(row.connectedController);
  const lastPullAt = wallTimeOf(row.lastPullTime);
  return {
    controller,
    controllers: [...new Set([...listOf(row.allControllersInRaft), controller])].sort(),
    lastFinishedTaskId: idOf(row.lastFinishedTaskId),
    lastPullAt,
    sinceLastPullMs: lastPullAt === undefined ? undefined : Math.max(0, now - lastPullAt),
  };
}

/** For a cluster with `clusterReplicationMode=master`. */
export async function masterStatus(
  session: DdbSession,
  options: CallOptions,
): Promise<MasterStatus | undefined> {
  const value = await ifSupported(
    session.call('getRecentSlaveReplicationInfo', [], whole(options)),
    isReplicationOff,
  );
  if (!value) return undefined;
  if (value.form === 'void') return { enabled: false, slaves: [] };
  const now = await serverWallClock(session, options);
  const slaves: Slave[] = [];
  for (const row of rowsOf(value, 'getRecentSlaveReplicationInfo', [
    'connectedController',
    'lastFinishedTaskId',
    'lastPullTime',
  ])) {
    const slave = slaveOf(row, now);
    const script = `select count(*) as pending, min(submitTime) as oldest from getMasterReplicationStatus() where taskId > ${slave.lastFinishedTaskId ?? 0}`;
    const [backlog = {}] = await query(session, script, options);
    slaves.push({ ...slave, ...backlogOf(backlog, now) });
  }
  return { enabled: true, slaves };
}

/** The manuals of different versions spell the final state differently. */
const UNFINISHED =
  'select count(*) as pending, min(createTime) as oldest from getSlaveReplicationStatus() where state != "FINISH" and state != "FINISHED"';
const FAILED_COUNT = 'select count(*) as failed from getSlaveReplicationStatus() where state == "FAILED"';
const FAILED = 'select top 20 * from getSlaveReplicationStatus() where state == "FAILED"';

const failedTaskOf = (row: Row): FailedTask => ({
  id: idOf(row.taskId),
  database: textOf(row.dbName),
  table: textOf(row.tableName),
  error: errorOf(row.details),
});

/** For a cluster with `clusterReplicationMode=slave`. */
export async function slaveStatus(
  session: DdbSession,
  options: CallOptions,
): Promise<SlaveStatus | undefined> {
  const value = await ifSupported(session.run(UNFINISHED, whole(options)), isReplicationOff);
  if (!value) return undefined;
  if (value.form === 'void')
    return { enabled: false, pendingTasks: 0, lagMs: 0, queues: [], failedCount: 0, failedTasks: [] };
  const [unfinished = {}] = rowsOf(value, 'getSlaveReplicationStatus', ['pending', 'oldest']);
  const backlog = backlogOf(unfinished, await serverWallClock(session, options));
  const queues = await ifSupported(session.call('getSlaveReplicationQueueStatus', [], whole(options)));
  const failed = backlog.pendingTasks > 0 ? await query(session, FAILED, options) : [];
  const [counted] = failed.length > 0 ? await query(session, FAILED_COUNT, options) : [];
  return {
    enabled: true,
    ...backlog,
    queues:
      queues &&
      rowsOf(queues, 'getSlaveReplicationQueueStatus', ['status']).map((row) => ({
        status: textOf(row.status),
      })),
    failedCount: numberOf(counted?.failed) ?? failed.length,
    failedTasks: failed.map(failedTaskOf),
  };
}
