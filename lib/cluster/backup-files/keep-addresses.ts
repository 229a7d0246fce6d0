// A backup from before a rescan has the nodes' old addresses in its config files.
import 'server-only';
import { z } from 'zod';
import { readConfigText, writeConfigText } from '@/lib/cluster/installations/config-text';
import { hostAction } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { fileLocations } from '@/lib/cluster/revisions/file-locations';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { isRescannedSince, lastApplied, revisionAt } from '@/lib/cluster/revisions/store';
import { readdress } from '@/lib/core/config/readdress';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { PlanStage } from '@/lib/runs/plan';
import { MINUTE, stageOf, stepOn } from '@/lib/runs/steps';
import { copyOf, readManifest } from './files';
import type { BackupLocation, BackupView } from './types';

const Args = z.object({
  files: z.array(z.object({ path: z.string().startsWith('/'), content: z.string() })),
});
type Args = z.infer<typeof Args>;

export const keepAddresses = hostAction<Args>({
  name: 'keep-addresses',
  impact: 'disruptive',
  args: Args,
  effects: ({ files }) => ({ puts: files.map(({ path, content }) => ({ path, text: content })) }),
  describe: ({ files }) => ({ commands: [], files }),
  async apply(ctx, { files }) {
    for (const { path, content } of files) await writeConfigText(ctx, path, content);
  },
});

/** A backup's config files with the present addresses, for each installation in turn. */
export type Readdressed = Args['files'][];

function savedTexts({ hostId, path: place }: BackupLocation, paths: string[]): Promise<Args['files']> {
  return onHost(hostId, async (conn) => {
    const ctx = { conn, signal: AbortSignal.timeout(MINUTE), step: { timeoutMs: MINUTE } };
    const items = (await readManifest(ctx, place))?.manifest?.items ?? [];
    const files: Args['files'] = [];
    for (const path of paths) {
      const real =
        items.flatMap(({ links = [], path: dir }) =>
          links.filter((link) => `${dir}/${link.path}` === path),
        )[0]?.real ?? path;
      const item = items.find(
        (each) =>
          each.kind === 'configuration' &&
          isWithin(real, each.path) &&
          each.entries.some((entry) => `${each.path}/${entry.path}` === real),
      );
      const content = item && (await readConfigText(ctx, copyOf(place, item) + real.slice(item.path.length)));
      if (content) files.push({ path, content });
    }
    return files;
  });
}

/** Returns undefined unless a rescan has found other addresses since the backup. Throws SSH errors. */
export async function readdressed(
  { id: clusterId, installations }: ResolvedCluster,
  backup: BackupView,
): Promise<Readdressed | undefined> {
  const taken = new Date(backup.createdAt);
  if (!(await isRescannedSince(clusterId, taken))) return undefined;
  const [then, now] = await Promise.all([revisionAt(clusterId, taken), lastApplied(clusterId)]);
  const current = (text: string): string => readdress(text, then.documents, now.documents);
  if (then.documents.every(({ text }) => current(text) === text)) return undefined;
  return Promise.all(
    installations.map(async (at) => {
      const place = backup.places.find(({ hostId, dir }) => hostId === at.hostId && dir === at.dir);
      const saved = place
        ? await savedTexts(
            place,
            fileLocations([at]).map(({ path }) => path),
          )
        : [];
      return saved
        .filter(({ content }) => current(content) !== content)
        .map(({ path, content }) => ({ path, content: current(content) }));
    }),
  );
}

export function keepAddressesStage({ installations }: ResolvedCluster, all: Readdressed = []): PlanStage[] {
  const title = { en: 'Keep the nodes’ current addresses', zh: '保留节点当前的地址' };
  const steps = installations.flatMap((at, index) => {
    const files = all[index] ?? [];
    return files.length > 0 ? [stepOn(at, keepAddresses, title, { files }, 2 * MINUTE)] : [];
  });
  return stageOf('keep-addresses', title, steps);
}

export const oldRaftAddresses: Finding = finding.error('RESTORE-ADDRESSES', {
  en: 'The nodes’ addresses have changed since this backup. Its Raft log would bring the old ones back, and Deck cannot edit that log.',
  zh: '该备份之后节点地址已变更。备份中的 Raft 日志会带回旧地址，而 Deck 无法修改该日志。',
  remedy: {
    en: 'Choose a newer backup, restore only the configuration, or restore from table backups. To use this metadata, first give the nodes their old addresses and scan the cluster again.',
    zh: '请选择较新的备份、仅恢复配置，或从库表备份恢复。如需使用这份元数据，请先将节点改回原地址并重新扫描集群。',
  },
});
