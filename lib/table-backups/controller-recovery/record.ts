import { z } from 'zod';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { inventoryChanged } from '@/lib/cluster/records/changes';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { configKeyOf } from '@/lib/cluster/revisions/documents';
import { nextSpec } from '@/lib/cluster/revisions/next-spec';
import { lastApplied, nextNumber, storeRevision } from '@/lib/cluster/revisions/store';
import { forgetView } from '@/lib/cluster/revisions/view';
import type { ConfigDocument } from '@/lib/core/config/document';
import { setEntry } from '@/lib/core/config/edit';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { filesWith } from '@/lib/operations/deploy/deploy-steps';
import { moveCopies } from '@/lib/operations/metadata-backup/copy-host';
import { storeCluster } from '@/lib/operations/scaling/record';
import { noteRemovedNodes } from '@/lib/operations/scaling/removed-nodes';
import { changedCluster, changesOf } from '@/lib/operations/scaling/target-cluster';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import { requesterOf } from '@/lib/runs/store';
import { effectiveSettings } from '@/lib/safety/next-start/sources';
import type { Recovery } from './types';

const Args = z.object({
  /** Not `hostId`, which would make the run connect to it. */
  spare: z.object({ id: z.string(), address: z.string() }).optional(),
  rebuilds: z.boolean(),
});
export type Relocation = z.infer<typeof Args>;

export function changeFor({ spec }: ResolvedCluster, spare: Relocation['spare']): NodeChange {
  const lost = spec.nodes.find(holdsMetadata)?.host;
  if (!spare || spare.address === lost) return { hosts: [], add: [], remove: [] };
  const nodes = spec.nodes.filter(({ host }) => host === lost);
  // The spare takes the lost host's label, which is known to be valid and unique.
  const name = spec.hosts.find(({ address }) => address === lost)?.name ?? spare.address;
  return {
    hosts: [{ name, address: spare.address }],
    add: nodes.map((node) => ({ ...node, host: spare.address })),
    remove: nodes.map(({ alias }) => alias),
  };
}

/** DolphinDB collects the list of chunks only into a dfsMetaDir that holds nothing else. */
function withOwnDirectory(document: ConfigDocument, controller: NodeArgs): ConfigDocument {
  if (
    document.key !== configKeyOf(controller) ||
    effectiveSettings(controller, document.text, controller.start?.command ?? []).dfsMetaDir
  )
    return document;
  const path = `${pathsOf(controller).data}/${controller.alias}/dfsMeta`;
  return { ...document, text: setEntry('controller.cfg', document.text, 'dfsMetaDir', path) };
}

/** Returns the cluster and its config files after a recovery. Pure. */
export function recovered(
  before: ResolvedCluster,
  stored: ConfigDocument[],
  { spare, rebuilds }: Relocation,
): Pick<Recovery, 'after' | 'documents' | 'controller'> {
  const change = changeFor(before, spare);
  const moved = spare
    ? changedCluster(before, change, [...before.hosts, { id: spare.id, address: spare.address }])
    : before;
  const [controller] = controllersOf(moved);
  const [old] = controllersOf(before);
  if (!controller || !old) throw new Error('the cluster has no controller');
  const renamed = (document: ConfigDocument): ConfigDocument => ({
    ...document,
    text: document.text.replaceAll(
      `${old.address}:${old.port}:`,
      `${controller.address}:${controller.port}:`,
    ),
  });
  const texts = !spare
    ? stored
    : holdsData(controller)
      ? stored.map(renamed)
      : changedDocuments(stored, before.spec, change);
  const documents = rebuilds ? texts.map((each) => withOwnDirectory(each, controller)) : texts;
  const installations = moved.installations.map((at) => ({ ...at, files: filesWith(documents, at) }));
  return {
    controller,
    documents,
    after: { ...moved, installations, spec: nextSpec(moved.spec, documents)?.spec ?? moved.spec },
  };
}

/** Stores the new host and config files before any node starts, so that every later check sees them. */
export const recordRecovery: Action<Relocation> = {
  name: 'recovery-record',
  impact: 'disruptive',
  args: Args,
  effects: () => ({ commits: true }),
  describe: () => ({ commands: ['# store the hosts and a revision of the configuration in Deck'] }),
  check: async ({ runId }) =>
    (await db().configRevision.count({ where: { runId } })) > 0 ? 'done' : 'needed',
  async apply({ clusterId, runId }, args) {
    const [before, last] = await Promise.all([resolveCluster(clusterId), lastApplied(clusterId)]);
    const { after, documents } = recovered(before, last.documents, args);
    const changes = changesOf([before, last.documents], [after, documents]);
    if (changes.length === 0 && !args.spare) return;
    await db().$transaction(async (tx) => {
      const actor = requesterOf(
        await tx.run.findUniqueOrThrow({ where: { id: runId }, omit: { plan: true } }),
      );
      const number = await nextNumber(tx, clusterId);
      await noteRemovedNodes(tx, before, after);
      await moveCopies(tx, before, after);
      await storeCluster(tx, after);
      await storeRevision(
        tx,
        {
          clusterId,
          number,
          kind: 'setup',
          note: '',
          runId,
          appliedAt: new Date(),
          documents,
          changes,
          restart: [],
        },
        actor,
      );
      const moved = changeFor(before, args.spare).remove;
      await writeAudit(tx, actor, {
        action: 'cluster.change-nodes',
        ...about('cluster', clusterId, after.name),
        details: { added: moved, removed: moved, revision: number, runId },
      });
    });
    forgetView(clusterId);
    await inventoryChanged();
  },
};
