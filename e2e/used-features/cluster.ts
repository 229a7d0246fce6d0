// A cluster on the sandbox's hosts, and the reviews and runs of its operations.
import { expect } from 'vitest';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, forbids, isHazard } from '@/lib/core/findings/finding';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { type Operation, review } from '@/lib/operations/operation';
import type { DdbValue } from '@/lib/protocols/dolphindb/value';
import { type Kind, operations } from '@/lib/registry/kinds';
import type { RunView } from '@/lib/runs/view';
import { beginAccepting } from '@/lib/testing/case';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { admin, deployCluster, giveProgram, logOf } from '@/lib/testing/world';

const operationOf = (kind: Kind) =>
  operations[kind] as unknown as Operation<{ clusterId: string }, unknown, unknown>;

export class Cluster {
  constructor(readonly id: string) {}

  static async deploy(spec: ClusterSpec, version: string): Promise<Cluster> {
    setBackupStore(backupRecords);
    buildPackage(version);
    const id = await deployCluster('features', '/opt/dolphindb', spec, packageOf(version));
    await giveProgram(id, packageOf(version));
    return new Cluster(id);
  }

  async findings(kind: Kind, input: object = {}): Promise<Finding[]> {
    return (await review(operationOf(kind), { clusterId: this.id, ...input })).findings;
  }

  async blockers(kind: Kind, input?: object): Promise<string[]> {
    return (await this.findings(kind, input)).filter(forbids).map(({ rule }) => rule);
  }

  async hazards(kind: Kind, input?: object): Promise<string[]> {
    return (await this.findings(kind, input)).filter(isHazard).map(({ rule }) => rule);
  }

  /** Accepts every finding, and requires success. */
  async run(kind: Kind, input: object = {}): Promise<RunView> {
    const runId = await beginAccepting(operationOf(kind), { clusterId: this.id, ...input }, admin);
    const view = await ended(runId);
    expect(view.status, `${JSON.stringify(view.error)}\n${await logOf(runId)}`).toBe('succeeded');
    return view;
  }

  async onLeader(script: string): Promise<DdbValue> {
    return onLeaderOf(await resolveCluster(this.id), 30_000, (session) => session.run(script));
  }
}
