import { posix } from 'node:path';
import { copyOf, entriesNow } from '@/lib/cluster/backup-files/files';
import { keepAddresses } from '@/lib/cluster/backup-files/keep-addresses';
import type { BackupEntry, ManifestItem } from '@/lib/cluster/backup-files/manifest';
import { withoutProject } from '@/lib/cluster/backup-files/project-files';
import { readConfigText } from '@/lib/cluster/installations/config-text';
import { fileOf } from '@/lib/cluster/installations/paths';
import { hostOf } from '@/lib/cluster/installations/remote';
import { ReplaceFilesArgs } from '@/lib/cluster/rollout/node-change-args';
import type { ActionContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import { planSteps } from '@/lib/runs/plan-schema';
import { settingChanges, settingsIn } from './compare';
import type { Difference } from './difference';
import type { Copy, RewindPoint } from './rewind-point';
import { Unknowns } from './unknown';

/** Returns the texts that the reverted run wrote on a host, by path. */
function plannedOn({ origin }: RewindPoint, hostId: string): Map<string, string> {
  const steps = origin ? planSteps(origin).filter((step) => step.hostId === hostId) : [];
  return new Map(
    steps
      .flatMap(({ args }) => ReplaceFilesArgs.safeParse(args).data ?? [])
      .flatMap((args) => args.files.map(({ name, content }) => [fileOf(args, name), content] as const)),
  );
}

/** With `stays`, only a copy that nobody reads goes back. */
type Edit = Difference & { stays?: boolean };

/** A Raft group ignores the hosts' shared files, so their settings go back only with its metadata. */
function groupStays({ restores, copies }: RewindPoint): boolean {
  const hasRaft = (items: { kind: string }[] = []): boolean => items.some(({ kind }) => kind === 'raft');
  return (
    restores &&
    copies.some(({ manifest }) => hasRaft(manifest?.items)) &&
    !copies.some(({ items }) => hasRaft(items))
  );
}

async function editsOf(
  ctx: ActionContext,
  target: RewindPoint,
  copy: Copy,
  item: ManifestItem,
): Promise<Edit[]> {
  const remote = await hostOf(ctx, copy.hostId);
  const planned = plannedOn(target, copy.hostId);
  const readdressed = stepsOf(target.plan, keepAddresses).flatMap(({ hostId, args }) =>
    hostId === copy.hostId ? args.files : [],
  );
  const saved = new Map(item.entries.map(({ path, sha256 }) => [path, sha256]));
  const compare = async ({ path }: BackupEntry): Promise<Edit[]> => {
    const file = posix.join(item.path, path);
    const subject = `${remote.conn.address}:${file}`;
    const own = planned.get(file);
    if (target.reverts && file === fileOf(copy, 'cluster.nodes')) return [];
    if (!target.restores && own === undefined) return [];
    if (own === undefined && !/\.(cfg|nodes)$/.test(path))
      return [{ subject, detail: saved.has(path) ? 'edited' : 'added' }];
    const kept = readdressed.find((each) => each.path === file)?.content;
    const old = kept ?? (await readConfigText(remote, `${copyOf(copy.place, item)}/${path}`)) ?? '';
    const now = (await readConfigText(remote, file)) ?? '';
    if (kept === now) return [];
    const found = settingChanges(
      subject,
      settingsIn(path, old),
      settingsIn(path, now),
      settingsIn(path, own ?? old),
    );
    if (groupStays(target) && [fileOf(copy, 'cluster.cfg'), fileOf(copy, 'cluster.nodes')].includes(file))
      return found.map((each) => ({ ...each, stays: true }));
    // Even a blank line can decide whether a node starts.
    return found.length > 0 || own !== undefined
      ? found
      : [{ subject, detail: 'comments, order or spacing edited' }];
  };
  const changed = ((await entriesNow(remote, item)) ?? []).filter(
    ({ type, path, sha256 }) => type === 'file' && sha256 !== saved.get(path),
  );
  return (await Promise.all(changed.map(compare))).flat();
}

/** Returns the edits of the hosts' config files that the plan would undo. */
export async function fileEdits(ctx: ActionContext, target: RewindPoint): Promise<Edit[]> {
  if (!target.configuration) return [];
  const unknowns = new Unknowns(ctx);
  const found = target.copies.flatMap((copy) =>
    withoutProject(copy.manifest?.items ?? [])
      .filter(({ kind }) => kind === 'configuration')
      .map((item) =>
        unknowns.attempt(`${copy.manifest?.host}:${item.path}`, editsOf(ctx, target, copy, item)),
      ),
  );
  const edits = (await Promise.all(found)).flatMap((each) => each ?? []);
  const unread = [...unknowns.reasons, ...target.copies.flatMap((copy) => copy.unread)];
  return [
    ...edits,
    ...unread.map(({ subject, detail }) => ({ subject, detail: `could not be compared. ${detail}` })),
  ];
}
