import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { groupBy } from '@/lib/core/group-by';
import { keyed } from '@/lib/operations/scaling/steps';
import type { PlanStage } from '@/lib/runs/plan';
import { stage, stepOn } from '@/lib/runs/steps';
import { downloadCopy } from '@/lib/table-backups/offsite/fetch-action';
import { TRANSFER_MS } from '@/lib/table-backups/offsite/shared';
import type { RestoreFacts } from '@/lib/table-backups/restore/facts';
import { planRestore } from '@/lib/table-backups/restore/plan';
import { pointDir, pointId } from '@/lib/table-backups/restore-points/layout';
import { accountSource } from './table-sources';
import type { Recovery, RecoveryCase, TableSource } from './types';

interface TableStages {
  /** Before any node stops. */
  fetch: PlanStage[];
  restore: PlanStage[];
}

/** Returns the data node that reads a source. */
export function readerOf({ after, controller }: Recovery, { point }: TableSource): NodeArgs {
  const nodes = dataHoldersOf(after);
  return (
    nodes.find(({ hostId }) => hostId === point?.hostId) ??
    nodes.find(({ hostId }) => hostId !== controller.hostId) ??
    nodes[0] ??
    controller
  );
}

function stagesOf({ id, at, input }: RecoveryCase, recovery: Recovery, source: TableSource): TableStages {
  const { manifest, tables, offsite } = source;
  const node = readerOf(recovery, source);
  const { hostId, address, alias } = node;
  const directory =
    input.directory?.replace(/\/+$/, '') || `${ownPathsOf(node.dir).staging}/recovery-${id.slice(0, 8)}`;
  const root = `${directory}/fetched`;
  const fetched = pointId(manifest.takenAt, `${id}${manifest.id}${source.place}`);
  const manifestSha256 = offsite?.copy.manifestSha256 ?? '';
  const point = source.point ?? {
    id: fetched,
    hostId,
    address,
    path: pointDir(root, fetched),
    manifestSha256,
  };
  const title = {
    en: `Download ${manifest.id} from ${source.place}`,
    zh: `从 ${source.place} 下载 ${manifest.id}`,
  };
  const download = offsite && {
    target: offsite.target,
    copy: { policyId: offsite.copy.policyId, pointId: offsite.copy.pointId, manifestSha256 },
    node: { hostId, alias },
    root,
    id: fetched,
    sizeBytes: Number(offsite.copy.sizeBytes),
  };
  // One database at a time, so that the temporary copy is small and avoids damaged databases.
  const restore = [...groupBy(tables, ({ from }) => from)].flatMap(([database, targets], number) => {
    const facts: RestoreFacts = {
      point,
      manifest,
      node,
      targets,
      part: { database },
      serverVersion: recovery.version,
      directories: [{ path: directory }],
      // The cluster is empty by then.
      databases: {},
      leftovers: [],
      rights: [],
      unknown: [],
      disks: [],
      unseen: { silent: [], unknown: [] },
      policyId: null,
      isDamaged: false,
      account: { name: '' },
    };
    const includeSettings = number === 0 && source === accountSource(recovery);
    const asked = { clusterId: input.clusterId, pointId: point.id, includeSettings, includeGrants: true };
    const steps = planRestore({ id, at, cluster: recovery.after, input: asked, facts }).flatMap(
      (each) => each.steps,
    );
    const title = includeSettings
      ? { en: `Restore ${database} and the accounts`, zh: `恢复 ${database} 和账户` }
      : { en: `Restore ${database}`, zh: `恢复 ${database}` };
    // Some damage shows only when the files are read.
    return keyed(`db${number}`, {
      ...stage('restore', title, steps, 1),
      leaveOutOn: ['RESTORE-POINT-DAMAGED'],
    });
  });
  return {
    restore,
    fetch: download
      ? [stage('fetch', title, [stepOn(node, downloadCopy, title, download, TRANSFER_MS)])]
      : [],
  };
}

export function tableStages(it: RecoveryCase, recovery: Recovery): TableStages {
  // Accounts come first, because the tables' permissions name them.
  const first = accountSource(recovery);
  const all = recovery.sources
    .toSorted((a, b) => Number(b === first) - Number(a === first))
    .map((source) => stagesOf(it, recovery, source));
  const joined = (part: keyof TableStages): PlanStage[] =>
    all.flatMap((stages, at) => stages[part].map((each) => keyed(`source${at}`, each)));
  return { fetch: joined('fetch'), restore: joined('restore') };
}
