import 'server-only';
import { z } from 'zod';
import { runLong } from '@/lib/cluster/installations/on-host';
import { hostOf } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted, joinTexts, type Text } from '@/lib/core/text';
import { clockHold } from '@/lib/inventory/hosts/clocks';
import type { Operation } from '@/lib/operations/operation';
import { permanent } from '@/lib/operations/review/words';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { deletionHeld, isHeld } from '@/lib/platform/settings/restore-hold';
import type { Action, ActionContext } from '@/lib/runs/action';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { examine, placeKey, placeOf } from '@/lib/table-backups/restore-points/examine';
import { policyRoot } from '@/lib/table-backups/restore-points/layout';
import { PointId } from '@/lib/table-backups/restore-points/manifest';
import { droppedData, hasDropPin, pinReason } from '@/lib/table-backups/restore-points/pin-note';
import { keepReasons } from '@/lib/table-backups/restore-points/retention';
import {
  getPoint,
  type Point,
  pointsInUse,
  pointsOf,
  policiesOf,
} from '@/lib/table-backups/restore-points/store';
import { POINT_NOTE } from '@/lib/table-backups/restore-points/words';

/** True if no policy and no other restore point uses the directory, so that its working copy can go too. */
async function isLastIn(root: string, { id, clusterId, hostId }: Point): Promise<boolean> {
  const others = await db().restorePoint.count({
    where: { id: { not: id }, hostId, path: { startsWith: `${root}/` } },
  });
  return others === 0 && !(await policiesOf(clusterId)).some((policy) => policyRoot(policy) === root);
}

/** The row is marked first, so that a partly deleted restore point is never offered. Returns false if it has been pinned since. */
async function removePoint(ctx: ActionContext, point: Point): Promise<boolean> {
  const { id, path } = point;
  const root = path.slice(0, -`/points/${id}`.length);
  if (path !== `${root}/points/${PointId.parse(id)}`) throw new Error(`not a restore point: ${path}`);
  // Nothing can be deleted on a host that has been removed from Deck.
  const host =
    (await db().host.count({ where: { id: point.hostId } })) > 0 && (await hostOf(ctx, point.hostId));
  const marked = await db().restorePoint.updateMany({
    where: { id, pinned: false },
    data: { status: 'deleting' },
  });
  if (marked.count === 0) return false;
  const work = (await isLastIn(root, point)) ? [`${root}/work`] : [];
  if (host)
    await runLong(
      host,
      shell`rm -f ${path}/manifest.json && rm -rf ${[path, ...work]}`,
      'delete a restore point',
    );
  await db().$transaction(async (tx) => {
    const { requestedBy, cluster } = await tx.run.findUniqueOrThrow({
      where: { id: ctx.runId },
      select: { requestedBy: true, cluster: { select: { id: true, name: true } } },
    });
    await tx.restorePoint.delete({ where: { id } });
    const entry = { ...about('cluster', cluster.id, cluster.name), details: { point: id, runId: ctx.runId } };
    await writeAudit(tx, { userName: requestedBy }, { action: 'restore-point.delete', ...entry });
  });
  ctx.log({ en: `Deleted restore point ${id}.`, zh: `已删除恢复点 ${id}。` });
  return true;
}

/**
 * Checks that the restore points are still on their disks, so that a lost one never takes the place of a good one.
 * Returns the keys of the places that it could not check.
 */
async function confirmPresent(ctx: ActionContext, points: Point[]): Promise<Set<string>> {
  const unchecked = new Set<string>();
  for (const place of new Map(points.map(placeOf).map((each) => [placeKey(each), each])).values()) {
    try {
      const options = { timeoutMs: 30 * MINUTE, signal: ctx.signal };
      const { bad, unusable, repaired } = await examine(
        await ctx.connect(place.hostId),
        place,
        { repair: true },
        options,
      );
      const ids = [...bad.keys(), ...unusable.keys()].join(', ');
      if (repaired > 0)
        ctx.log({
          en: `Repaired ${counted(repaired, 'file')} in earlier restore points.`,
          zh: `已修复较早恢复点中的 ${repaired} 个文件。`,
        });
      if (ids)
        ctx.log(
          {
            en: `These restore points are damaged or missing: ${ids}.`,
            zh: `以下恢复点已损坏或丢失：${ids}。`,
          },
          'err',
        );
    } catch (error) {
      if (!isAppError(error) || ctx.signal.aborted) throw error;
      const { en, zh } = error.text;
      ctx.log({ en: `Could not check ${place.dir}. ${en}`, zh: `无法检查 ${place.dir}。${zh}` }, 'err');
      unchecked.add(placeKey(place));
    }
  }
  return unchecked;
}

/** `hosts` lets the run connect to wherever the policy's restore points are. */
const RetentionArgs = z.object({ policyId: z.string(), hosts: z.array(z.object({ hostId: z.string() })) });

export const applyRetention: Action<z.infer<typeof RetentionArgs>> = {
  name: 'table-backup-retention',
  impact: 'change',
  args: RetentionArgs,
  describe: () => ({ commands: ['# rm -rf of each restore point that the policy no longer keeps'] }),
  async apply(ctx, { policyId }) {
    const policy = (await policiesOf(ctx.clusterId)).find(({ id }) => id === policyId);
    if (!policy) return;
    const unchecked = await confirmPresent(ctx, await pointsOf({ clusterId: ctx.clusterId, policyId }));
    if (await isHeld('retention', policyId)) return ctx.log(deletionHeld, 'err');
    const hold = await clockHold(ctx.clusterId);
    if (hold) return ctx.log(hold, 'err');
    const now = new Date();
    const points = await pointsOf({ clusterId: ctx.clusterId, policyId });
    for (const point of points) point.isUnreachable ||= unchecked.has(placeKey(placeOf(point)));
    const kept = keepReasons(points, policy, now);
    for (const point of points.filter(({ id }) => !kept.has(id))) {
      if ((await pointsInUse([point.id], true)).size > 0) continue;
      await removePoint(ctx, point).catch((error: unknown) => {
        // The backup itself has succeeded, and the next one retries this.
        if (!isAppError(error) || ctx.signal.aborted) throw error;
        const { en, zh } = error.text;
        ctx.log({ en: `Could not delete ${point.id}. ${en}`, zh: `无法删除 ${point.id}。${zh}` }, 'err');
      });
    }
  },
};

const sentences = (...all: (Text | undefined)[]): Text =>
  all.filter((each) => each !== undefined).reduce((text, next) => joinTexts(text, next));

const pinned = (point: Point): Text =>
  sentences(
    { en: 'This restore point is pinned.', zh: '该恢复点已锁定。' },
    pinReason(point),
    hasDropPin(point)
      ? { en: 'An administrator must unpin it before you delete it.', zh: '须由管理员先解除锁定，才能删除。' }
      : { en: 'Unpin it before you delete it.', zh: '请先解除锁定再删除。' },
  );

function lastCopy({ pinNote }: Point): Text | undefined {
  if (!pinNote?.drops.length) return undefined;
  const { en, zh } = droppedData(pinNote.drops);
  return { en: `It holds ${en}, and may be the last copy.`, zh: `它保存着${zh}，且可能是最后一份。` };
}

const DeleteArgs = z.object({ pointId: PointId, path: z.string(), hostId: z.string().optional() });

export const deletePointAction: Action<z.infer<typeof DeleteArgs>> = {
  name: 'delete-restore-point',
  impact: 'change',
  args: DeleteArgs,
  describe: ({ path }) => ({ commands: [shell`rm -rf ${path}`] }),
  check: async (_ctx, { pointId }) =>
    (await db().restorePoint.count({ where: { id: pointId } })) > 0 ? 'needed' : 'done',
  async apply(ctx, { pointId }) {
    if (!(await removePoint(ctx, await getPoint(ctx.clusterId, pointId))))
      throw new AppError('RESTORE-POINT-PINNED', pinned(await getPoint(ctx.clusterId, pointId)));
  },
};

const Input = z.object({ clusterId: z.string().max(64), pointId: z.string().max(64) });

interface Facts {
  point: Point;
  hostKnown: boolean;
  inUse: boolean;
  isOnlyOne: boolean;
}

function validate({ point, hostKnown, inUse, isOnlyOne }: Facts): Finding[] {
  if (point.pinned) return [finding.error('RESTORE-POINT-PINNED', pinned(point))];
  if (inUse) {
    return [
      finding.error('RESTORE-POINT-IN-USE', {
        en: 'A restore or another operation is reading this restore point. Wait for that operation to finish, or cancel it.',
        zh: '有任务正在读取该恢复点，请等待其结束或取消该任务。',
      }),
    ];
  }
  if (point.isUnreachable && hostKnown) {
    return [
      finding.error('RESTORE-POINT-UNREACHABLE', {
        en: 'Deck cannot reach the host or disk that holds this restore point.',
        zh: 'Deck 无法访问存放该恢复点的主机或磁盘。',
        remedy: {
          en: 'Try again when it is back. If the host is lost, replace it and remove it from the Hosts page first.',
          zh: '请在其恢复后重试。若主机已损毁，请先替换该主机，并将其从“主机”页移除。',
          targets: ['page hosts'],
        },
      }),
    ];
  }
  const only = finding.warning('RESTORE-POINT-LAST', {
    en: 'This is the only verified restore point of its backup policy.',
    zh: '这是该策略唯一通过校验的恢复点。',
    accept: 'answer',
  });
  const gone = finding.info('RESTORE-POINT-NO-HOST', {
    en: `The host that holds this restore point has been removed from Deck. Delete ${point.path} on that host yourself.`,
    zh: `存放该恢复点的主机已从 Deck 移除，请自行删除该主机上的 ${point.path}。`,
  });
  const typed = finding.warning('RESTORE-POINT-DELETE', {
    ...sentences(
      { en: 'The restore point is deleted permanently.', zh: '该恢复点将被永久删除。' },
      lastCopy(point),
      {
        en: 'Other restore points and off-site copies are not affected.',
        zh: '其他恢复点和异地副本不受影响。',
      },
    ),
    accept: 'word',
    ...(lastCopy(point) && { covers: [point.id], deletes: 'rows' }),
  });
  return [...(isOnlyOne ? [only] : []), ...(hostKnown ? [] : [gone]), typed];
}

const deleting: Text = { en: 'Delete the restore point', zh: '删除恢复点' };

export const deletePoint: Operation<z.infer<typeof Input>, Facts> = {
  kind: 'delete-restore-point',
  policy: {
    effect: 'none',
    resumeAfter: ['none', 'start-stop'],
  },
  help: { summary: { en: 'Delete a restore point', zh: '删除恢复点' }, notes: POINT_NOTE },
  example: { pointId: 'POINT_ID' },
  outcome: {
    changes: { en: 'The restore point’s files are deleted.', zh: '删除该恢复点的文件。' },
    back: permanent,
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The restore point is deleted.', zh: '恢复点已删除。' }, links: [to.points] },
  family: 'none',
  actions: [deletePointAction],
  input: Input,
  title: ({ input: { pointId } }) => ({ en: `Delete restore point ${pointId}`, zh: `删除恢复点 ${pointId}` }),
  async gatherFacts({ id: clusterId }, { pointId }) {
    const point = await getPoint(clusterId, pointId);
    const good = (await pointsOf({ clusterId })).filter(
      ({ id, policyId, status, isUnreachable }) =>
        policyId === point.policyId &&
        (status === 'verified' || (status === 'unverified' && id === pointId)) &&
        !isUnreachable,
    );
    return {
      point,
      hostKnown: (await db().host.count({ where: { id: point.hostId } })) > 0,
      inUse: (await pointsInUse([pointId], false)).size > 0,
      isOnlyOne: good.length === 1 && good[0]?.id === point.id,
    };
  },
  validate: ({ facts }) => validate(facts),
  plan: ({ facts: { point, hostKnown } }) => [
    clusterStage(
      deletePointAction,
      deleting,
      { pointId: point.id, path: point.path, ...(hostKnown && { hostId: point.hostId }) },
      120 * MINUTE,
    ),
  ],
};
