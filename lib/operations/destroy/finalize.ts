import 'server-only';
import { posix } from 'node:path';
import { readMarker } from '@/lib/cluster/installations/marker';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { hostAction, longRunning, runCheck } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { digestOf } from '@/lib/core/hashes/digest';
import { permanent } from '@/lib/operations/review/words';
import type { HostContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import { MINUTE, stageOf, stepOn } from '@/lib/runs/steps';
import { type Deletion, deleteCommand, deleteUnused, proveUnused } from '@/lib/safety/deletion/delete-unused';
import { attemptFiles } from '../deploy/attempts/files';
import { requireSeen, unseenCopies } from '../disks/unseen-copies';
import type { Operation } from '../operation';
import { asideInUse, notDeleted, nothingAside } from './findings';
import {
  AsideArgs,
  asidePaths,
  DestroyInput,
  type Inspected,
  inspectAside,
  isSeen,
  listedOf,
} from './inspect';
import { type Listed, listText, totalOf } from './listed';
import { asideIn } from './on-host';
import { destroyPolicy } from './policy';
import { changeRoots, destroyedRecord, noteDeleting, recordStage } from './record';

const deletionOf = (args: AsideArgs): Deletion => ({
  hostId: args.hostId,
  dirs: asidePaths(args),
  asRoot: true,
  inUse: (seen) => asideInUse(args.address, seen),
});

/** Returns the installation directories that Deck created, with the parents that it created for them, deepest first. */
async function createdDirectories(ctx: HostContext, args: AsideArgs): Promise<string[]> {
  const created: string[] = [];
  for (const root of args.roots) {
    const aside = asideIn(root, args.asideId ?? args.clusterId);
    const marker = await runCheck(
      ctx,
      shell`cat ${ownPathsOf(aside).marker} 2>/dev/null; true`,
      'read the marker',
    );
    const below = readMarker(marker)?.createdBelow;
    for (let dir = root; below && dir !== below && dir.startsWith(below); dir = posix.dirname(dir))
      created.push(dir);
  }
  return created.sort().reverse();
}

/** Deletes only directories that are named after the destroyed cluster's id. */
export const deleteAside = hostAction<AsideArgs>({
  name: 'delete-aside',
  impact: 'disruptive',
  args: AsideArgs,
  describe: (args) => ({ commands: [deleteCommand(asidePaths(args))] }),
  async apply(ctx, args) {
    const { clusterId, hostId, address, asideId } = args;
    // The review saw these files, but a run can be resumed much later.
    requireSeen(await unseenCopies(ctx, asidePaths(args), []));
    const created = await createdDirectories(ctx, args);
    await deleteUnused(ctx, deletionOf(args), asideId ? undefined : () => noteDeleting(clusterId));
    for (const path of asidePaths(args)) ctx.log({ en: `${path}: deleted`, zh: `${path}：已删除` });
    if (created.length > 0)
      await runCheck(
        ctx,
        shell`rmdir -- ${created} 2>/dev/null; true`,
        'remove empty directories',
        longRunning(ctx),
      );
    if (asideId) return;
    await changeRoots(clusterId, { hostId, address }, (known) =>
      known.filter((root) => !args.roots.includes(root)),
    );
  },
});

export const finalizeDestroy: Operation<DestroyInput, Inspected<AsideArgs>, Listed> = {
  kind: 'destroy-finalize',
  policy: destroyPolicy,
  help: {
    summary: { en: 'Delete the files of a destroyed cluster', zh: '删除已销毁集群的文件' },
    notes: 'Needs the administrator role.',
  },
  example: {},
  outcome: {
    changes: { en: 'The files that were set aside are deleted.', zh: '删除已移开的文件。' },
    back: permanent,
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The files that were set aside are deleted.', zh: '移走的文件已删除。' },
    links: [to.remains],
  },
  family: 'destroy',
  actions: [deleteAside],
  input: DestroyInput,
  title: ({ cluster: { name } }) => ({ en: `Delete the files of ${name}`, zh: `删除 ${name} 的文件` }),
  async gatherFacts({ id }, input) {
    const was = await destroyedRecord(id);
    const isDue = was?.state === 'aside' || (was?.state === 'deleted' && was.roots.length > 0);
    return isDue
      ? inspectAside(
          input,
          was,
          (ctx, args) => proveUnused(ctx, deletionOf(args)),
          notDeleted,
          await attemptFiles(id),
        )
      : { hosts: [], paths: [], findings: [nothingAside] };
  },
  show: ({ facts }) => listedOf(facts),
  validate({ facts: { findings, paths } }) {
    if (findings.some(forbids)) return findings;
    const loss = finding.warning('DESTROY-DELETE', {
      en: `Deck permanently deletes ${totalOf(paths)} of files, including all tables of this cluster. Its backups stay.`,
      zh: `Deck 将永久删除 ${totalOf(paths)} 文件，包括该集群的全部库表。备份会保留。`,
      accept: 'word',
      // With their sizes, because another destroy of this cluster sets aside the same paths.
      covers: [digestOf(paths)],
      deletes: 'rows',
      seen: listText(paths),
    });
    return [...findings, loss];
  },
  plan({ facts }) {
    const stepsOn = (hosts: AsideArgs[]): PlanStep[] =>
      hosts.flatMap((host) => {
        const roots = host.roots.filter((root) =>
          isSeen(facts.paths, host.asideId ?? host.clusterId, host.address, root),
        );
        if (roots.length === 0) return [];
        const args = { ...host, roots };
        const title = { en: `Delete the files on ${args.address}`, zh: `删除 ${args.address} 上的文件` };
        const step = stepOn(args, deleteAside, title, args, 30 * MINUTE);
        return args.asideId ? { ...step, key: `${step.key}/${args.asideId}` } : step;
      });
    return [
      ...stageOf(
        'delete',
        { en: 'Delete the files', zh: '删除文件' },
        stepsOn(facts.hosts.filter(({ asideId }) => !asideId)),
      ),
      ...stageOf(
        'delete-attempts',
        { en: 'Delete the files of earlier attempts', zh: '删除此前部署的文件' },
        stepsOn(facts.hosts.filter(({ asideId }) => asideId).reverse()),
        1,
      ),
      recordStage({ change: 'close' }),
    ];
  },
};
