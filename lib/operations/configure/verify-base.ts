import { readText } from '@/lib/cluster/installations/on-host';
import { hostOf } from '@/lib/cluster/installations/remote';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { Action, ActionContext } from '@/lib/runs/action';
import { type FileArgs, TouchedArgs } from './args';
import { editConflict } from './edit-conflict';
import { compareWithChange, loadText, nameOf } from './group-documents';

/** Returns the text of one file; throws CONFIG-NO-FILE when it is not there. */
export async function fileText(ctx: ActionContext, { hostId, host, path }: FileArgs): Promise<string> {
  const text = await readText(await hostOf(ctx, hostId), path);
  if (text !== undefined) return text;
  throw new AppError('CONFIG-NO-FILE', {
    en: `${path} does not exist on ${host}.`,
    zh: `${host} 上不存在 ${path}。`,
  });
}

async function verifyGroup(
  ctx: ActionContext,
  { clusterId, controllers, group }: TouchedArgs,
): Promise<void> {
  if (group.length === 0) return;
  await onLeaderInRun(ctx, clusterId, controllers, async (session, leader) => {
    for (const document of group) {
      const now = await loadText(document.key, session, ctx.signal);
      if (compareWithChange(document.key, now, document) === 'other')
        throw await editConflict(clusterId, document.key, nameOf(leader), now, document.text);
      ctx.log({
        en: `checked that no one else has changed ${document.key} on ${nameOf(leader)} since you reviewed your edits`,
        zh: `自您预览以来，${nameOf(leader)} 上的 ${document.key} 没有变化`,
      });
    }
  });
}

async function verifyFile(ctx: ActionContext, clusterId: string, file: FileArgs): Promise<void> {
  const now = await fileText(ctx, file);
  const hash = sha256(now);
  if (hash !== file.baseHash && hash !== file.textHash) {
    const { textByHash } = await import('@/lib/cluster/revisions/known-texts');
    // The new content is in this run's pending revision.
    const wanted = await textByHash(clusterId, file.key, file.textHash);
    throw await editConflict(clusterId, file.key, `${file.host}:${file.path}`, now, wanted ?? now);
  }
  ctx.log({
    en: `${file.host}:${file.path}: unchanged since the review`,
    zh: `${file.host}:${file.path}：与预览时一致`,
  });
}

/** Rereads everything before the first write. If anything changed since the review, nothing is written. */
export const verifyBase: Action<TouchedArgs> = {
  name: 'verify-base',
  impact: 'routine',
  args: TouchedArgs,
  describe: ({ group, files }) => ({
    commands: [
      ...group.map(
        ({ key }) => shell`# on the leader: check that ${key} is unchanged since you reviewed your edits`,
      ),
      ...files.map(
        ({ host, path, baseHash }) => shell`echo ${`${baseHash}  ${path}`} | sha256sum -c   # on ${host}`,
      ),
    ],
  }),
  async apply(ctx, args) {
    await verifyGroup(ctx, args);
    await Promise.all(args.files.map((file) => verifyFile(ctx, args.clusterId, file)));
  },
};
