// Keeps other Linux users from reading a cluster.cfg that holds a secret.
import 'server-only';
import { fileOf } from '@/lib/cluster/installations/paths';
import { closeFile, closeIfSecret, hasSecret } from '@/lib/cluster/permissions/secret-files';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { toAppError } from '@/lib/core/errors/errors';
import type { ActionContext } from '@/lib/runs/action';

/** A host that is down must not block a save, so only a file that stays open is an error. */
async function closeAll(
  ctx: ActionContext,
  controllers: NodeArgs[],
  close: typeof closeFile,
): Promise<unknown[]> {
  const failures: unknown[] = [];
  const closeOne = (node: NodeArgs): Promise<void> =>
    onHost(node.hostId, (conn) => close({ ...ctx, conn }, [node], fileOf(node, 'cluster.cfg'))).catch(
      (error: unknown) => {
        const { code, text } = toAppError(error);
        if (code === 'CONFIG-OPEN') failures.push(error);
        ctx.log(text, 'err');
      },
    );
  await Promise.all(controllers.map(closeOne));
  return failures;
}

/** Restricts the file's permissions before a secret is saved in it. Throws CONFIG-OPEN if that fails. */
export async function closeBeforeSave(
  ctx: ActionContext,
  controllers: NodeArgs[],
  saves: readonly { text: string }[],
): Promise<void> {
  if (!saves.some(({ text }) => hasSecret(text))) return;
  const [failure] = await closeAll(ctx, controllers, closeFile);
  if (failure) throw failure;
}

/** Restricts the file's permissions again, because a controller may have replaced it during the save. Never throws. */
export async function closeSaved(ctx: ActionContext, controllers: NodeArgs[]): Promise<void> {
  if (!ctx.signal.aborted) await closeAll(ctx, controllers, closeIfSecret);
}
