import 'server-only';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { rulesOf } from '@/lib/change-control/rules';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import type { DatabaseEntry } from '@/lib/protocols/dolphindb/database-tree';
import { within } from '@/lib/protocols/dolphindb/deadline';
import { listTargetNames } from '@/lib/table-backups/offsite-storage/targets';
import { defaultDirectory } from '@/lib/table-backups/restore-points/layout';
import { fieldsOf } from '@/lib/table-backups/restore-points/policy-store';
import { knownDatabases, refreshDatabases } from './known-databases';
import type { PolicyInput } from './policy-input';
import { type RestoredFrom, restoredFrom } from './restored-from';
import { type Attempt, type PolicyState, type Protection, protectionOf } from './state';
import { isBusy, type NextStart, nextStart } from './waiting';

/** How long the page waits for the cluster's list of databases, with and without a stored list to fall back on. */
const WAIT_MS = 1000;
const FIRST_WAIT_MS = 8000;

export type DatabaseRow = Protection['databases'][number] & { restored: RestoredFrom[] };

export interface PolicyRow {
  id: string;
  settings: PolicyInput;
  nextBackup?: NextStart | undefined;
  nextDrill?: NextStart | undefined;
  backup?: Attempt | undefined;
  drill?: Attempt | undefined;
  obstacle?: Text | undefined;
  /** The name of its off-site target. */
  target?: string | undefined;
}

/** The data nodes that can hold backups, and a suggested directory. */
export interface Destinations {
  nodes: { alias: string; address: string; directory: string }[];
  directory: string;
}

export async function destinationsOf(clusterId: string): Promise<Destinations> {
  const cluster = await resolveCluster(clusterId);
  const nodes = dataHoldersOf(cluster);
  return {
    nodes: nodes.map(({ alias, address, dir }) => ({ alias, address, directory: defaultDirectory(dir) })),
    directory: defaultDirectory(nodes[0]?.dir ?? cluster.installDir),
  };
}

/** The choices in the policy form. */
export interface PolicyChoices extends Destinations {
  databases: DatabaseEntry[];
  offsiteTargets: { id: string; name: string }[];
}

/** Returns the choices for a cluster's first policy, or undefined if it has one. Asks no node. */
export async function firstPolicyChoices(clusterId: string): Promise<PolicyChoices | undefined> {
  if ((await db().backupPolicy.count({ where: { clusterId } })) > 0) return undefined;
  const [destinations, known, offsiteTargets] = await Promise.all([
    destinationsOf(clusterId),
    knownDatabases(clusterId),
    listTargetNames(clusterId),
  ]);
  return { ...destinations, databases: known?.databases ?? [], offsiteTargets };
}

function policyRow(
  { policy, backup, drill, obstacle }: PolicyState,
  targets: PolicyChoices['offsiteTargets'],
  rules: ChangeRules,
  busy: boolean,
): PolicyRow {
  return {
    id: policy.id,
    settings: fieldsOf(policy),
    nextBackup: policy.nextBackupAt ? nextStart(rules, policy.nextBackupAt, Date.now(), busy) : undefined,
    nextDrill: policy.nextDrillAt ? nextStart(rules, policy.nextDrillAt, Date.now(), busy) : undefined,
    backup,
    drill,
    obstacle,
    target: targets.find(({ id }) => id === policy.offsiteTargetId)?.name,
  };
}

export interface ProtectionView {
  databases: DatabaseRow[];
  policies: PolicyRow[];
  choices: PolicyChoices;
  checkedAt: number | undefined;
  /** False if the cluster did not list its databases in time. */
  current: boolean;
}

export async function protectionView(clusterId: string): Promise<ProtectionView> {
  const waitMs = (await knownDatabases(clusterId)) ? WAIT_MS : FIRST_WAIT_MS;
  const current =
    (await within(
      refreshDatabases(clusterId).catch(() => false),
      waitMs,
    )) === true;
  const [destinations, known, protection, offsiteTargets, rules, busy] = await Promise.all([
    destinationsOf(clusterId),
    knownDatabases(clusterId),
    protectionOf(clusterId),
    listTargetNames(clusterId),
    rulesOf(clusterId),
    isBusy(clusterId),
  ]);
  const restored = new Map(known?.databases.map((each) => [each.path, each.restored]));
  return {
    databases: protection.databases.map((row) => ({
      ...row,
      restored: restoredFrom(restored.get(row.path) ?? [], protection.points, row.notBackedUp),
    })),
    policies: protection.policies.map((state) => policyRow(state, offsiteTargets, rules, busy)),
    choices: {
      ...destinations,
      databases: known?.databases ?? [],
      offsiteTargets,
    },
    checkedAt: protection.checkedAt,
    current,
  };
}
