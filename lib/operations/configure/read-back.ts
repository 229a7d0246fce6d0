import { askControllers, onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { shell } from '@/lib/core/commands/quote';
import { entryChanges } from '@/lib/core/config/merge';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { retryTimedOut } from '@/lib/protocols/dolphindb/retry';
import type { Action, ActionContext } from '@/lib/runs/action';
import { type FileArgs, type GroupDocumentArgs, TouchedArgs } from './args';
import { loadText, nameOf, savedBy } from './group-documents';
import { fileText } from './verify-base';

function readBackMismatch(where: string, key: string, seen: string): AppError {
  return new AppError('CONFIG-READ-BACK', {
    en: `Deck saved the config file ${key}, but the copy that it then read from ${where} has different content.`,
    zh: `${key} 已写入，但从 ${where} 读回的内容与写入的不一致。`,
    seen,
    remedy: {
      en: 'Someone else may be editing the same file. Review your change again.',
      zh: '可能有他人同时在修改，请重新预览。',
    },
  });
}

async function readGroup(ctx: ActionContext, args: TouchedArgs): Promise<void> {
  if (args.group.length === 0) return;
  await onLeaderInRun(ctx, args.clusterId, args.controllers, async (session, leader) => {
    for (const { key, text } of args.group as GroupDocumentArgs[]) {
      const differences = entryChanges(key, await loadText(key, session, ctx.signal), text);
      if (differences.length > 0)
        throw readBackMismatch(
          nameOf(leader),
          key,
          `differs: ${differences.map(({ name }) => name).join(', ')}`,
        );
      ctx.log(savedBy(key, nameOf(leader)));
    }
  });
  const { controllers } = await askControllers(args.controllers);
  for (const silent of controllers.filter(({ reachable }) => !reachable))
    ctx.log(
      {
        en: `Controller ${nameOf(silent)} is not responding. It will get the configuration change when it is back online`,
        zh: `控制节点 ${nameOf(silent)} 无响应，重新上线后会自动同步本次配置修改`,
      },
      'err',
    );
}

async function readFile(ctx: ActionContext, file: FileArgs): Promise<void> {
  const hash = sha256(await fileText(ctx, file));
  if (hash !== file.textHash)
    throw readBackMismatch(`${file.host}:${file.path}`, file.key, `SHA-256 ${hash}`);
  ctx.log({
    en: `${file.host}:${file.path}: written and read back`,
    zh: `${file.host}:${file.path}：已写入并读回`,
  });
}

/** Verifies that the current leader and the files on the hosts have the new content. */
export const readBack: Action<TouchedArgs> = {
  name: 'read-back',
  impact: 'routine',
  args: TouchedArgs,
  describe: ({ group, files }) => ({
    commands: [
      ...group.map(({ key }) => shell`# on the leader: check that ${key} was saved`),
      ...files.map(
        ({ host, path, textHash }) => shell`echo ${`${textHash}  ${path}`} | sha256sum -c   # on ${host}`,
      ),
    ],
  }),
  async apply(ctx, args) {
    await retryTimedOut(() => readGroup(ctx, args), ctx.signal);
    await Promise.all(args.files.map((file) => readFile(ctx, file)));
  },
};
