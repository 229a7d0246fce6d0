import { RecordRevisionArgs } from '@/lib/cluster/revisions/args';
import { shell } from '@/lib/core/commands/quote';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import { type DescribeResult, to } from '@/lib/runs/result';

/** Makes a revision the cluster's current one, and marks the nodes that need a restart. */
export const recordRevision: Action<RecordRevisionArgs> = {
  name: 'record-revision',
  impact: 'change',
  isRepeatable: true,
  args: RecordRevisionArgs,
  effects: () => ({ commits: true }),
  describe: ({ number, restart }) => ({
    commands: [
      shell`# in Deck: record revision ${number} as applied`,
      ...(restart.length > 0 ? [shell`# in Deck: mark for a restart: ${restart.join(', ')}`] : []),
    ],
  }),
  async apply(ctx, { revisionId, number, restart, online = [] }) {
    // Imported here, because actions do not open the database themselves.
    const { recordApplied } = await import('@/lib/cluster/revisions/record');
    const notes = await recordApplied(revisionId, restart);
    for (const note of notes) ctx.log(note, 'err');
    ctx.log({ en: `revision ${number} is stored`, zh: `修订 ${number} 已保存` });
    const waiting = restart.filter((alias) => !online.includes(alias));
    if (waiting.length > 0)
      ctx.log({
        en: `the change takes effect on ${waiting.join(', ')} after a restart`,
        zh: `本次修改将在 ${waiting.join('、')} 重启后生效`,
      });
  },
};

export const describeRevision: DescribeResult = async ({ id, clusterId }) => {
  const revision = await db().configRevision.findFirst({
    where: { clusterId, runId: id, status: 'applied' },
    select: { number: true },
  });
  if (!revision) return undefined;
  const { number } = revision;
  return {
    text: { en: `The change is saved as revision ${number}.`, zh: `变更已保存为修订 ${number}。` },
    links: [{ path: `${to.revisions.path}/${number}`, label: { en: 'Open the revision', zh: '查看修订' } }],
  };
};
