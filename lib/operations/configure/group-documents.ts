import { type GroupKey, groupLines, groupText } from '@/lib/cluster/revisions/documents';
import { isRefusal, refusedConfig } from '@/lib/cluster/rollout/refused-config';
import { reloadSaved } from '@/lib/cluster/rollout/reload-config';
import { entryChanges } from '@/lib/core/config/merge';
import { AppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import type { Text } from '@/lib/core/text';
import {
  getClusterNodesCfg,
  loadClusterNodesConfigs,
  saveClusterNodes,
  saveClusterNodesConfigs,
} from '@/lib/protocols/dolphindb/cluster-config';
import { isDdbError, type Site } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';
import type { GroupDocumentArgs } from './args';

const CALL_MS = 10_000;

/** Returns the log line for a config file that the Raft group has saved. */
export const savedBy = (key: string, by: string): Text => ({
  en: `${key}: saved, confirmed by ${by}`,
  zh: `${key}：已保存，由 ${by} 确认`,
});

/** Returns a controller's description for the log. */
export function nameOf({ alias, host, port }: Site): string {
  return `${alias ?? ''} ${host}:${port}`.trim();
}

function load(key: GroupKey, session: DdbSession, signal: AbortSignal): Promise<string[]> {
  const options = { timeoutMs: CALL_MS, signal };
  return key === 'cluster.cfg'
    ? loadClusterNodesConfigs(session, options)
    : getClusterNodesCfg(session, options);
}

function save(key: GroupKey, lines: string[], session: DdbSession, signal: AbortSignal): Promise<void> {
  const options = { timeoutMs: CALL_MS, signal };
  const write = key === 'cluster.cfg' ? saveClusterNodesConfigs : saveClusterNodes;
  return write(session, lines, options);
}

/** Whether a config file matches the change's target, its base, or neither. */
export type ContentMatch = 'target' | 'base' | 'other';

/** Compares a config file's current content with the change's base and target. Only entries count, not layout. */
export function compareWithChange(
  key: GroupKey,
  now: string,
  { base, text }: GroupDocumentArgs,
): ContentMatch {
  if (entryChanges(key, now, text).length === 0) return 'target';
  // A stored plan may hold an empty list as an empty text.
  return now === (base || groupText(key, [])) ? 'base' : 'other';
}

/** Returns the text of a config file as the Raft group has it. */
export async function loadText(key: GroupKey, session: DdbSession, signal: AbortSignal): Promise<string> {
  return groupText(key, await load(key, session, signal));
}

/** Makes the leader validate the saved list, if its version can. Restores the old list if the leader rejects it. */
async function reload(
  ctx: ActionContext,
  session: DdbSession,
  { key, base, text }: GroupDocumentArgs,
): Promise<void> {
  try {
    await reloadSaved(ctx, session);
  } catch (error) {
    if (!isRefusal(error)) throw error;
    await restorePrevious(ctx, session, { key, base }, error);
    throw cannotTellOf(error)
      ? error
      : refusedConfig({ key, text, cause: error, ha: true, isRestored: true });
  }
}

async function restorePrevious(
  ctx: ActionContext,
  session: DdbSession,
  { key, base }: Pick<GroupDocumentArgs, 'key' | 'base'>,
  refusal: unknown,
): Promise<void> {
  try {
    await save(key, groupLines(key, base), session, ctx.signal);
  } catch (error) {
    ctx.log(
      {
        en: `could not restore the previous version of ${key}: ${String(error)}`,
        zh: `无法恢复原来的 ${key}：${String(error)}`,
      },
      'err',
    );
    throw rejectedContentRemains(key, refusal);
  }
}

/**
 * The worst case: the Raft group still has content that its leader rejected. The step's next attempt restores the
 * old content.
 */
function rejectedContentRemains(key: GroupKey, cause: unknown): AppError {
  return new AppError('CONFIG-REFUSED-STANDS', {
    en: `Deck sent your change to the config file ${key}, and the leader controller reported an error. Deck then lost the connection, so it could not restore the file’s previous content.`,
    zh: `leader 拒绝了对 ${key} 的修改，随后连接中断，Deck 未能恢复该文件的原内容。`,
    ...(isDdbError(cause) ? { seen: cause.detail.seen ?? cause.text.en } : {}),
    remedy: {
      en: 'The config file may still contain the rejected change. Resume the run to restore the previous content.',
      zh: '配置文件中可能仍有被拒绝的修改。请继续执行该任务，以恢复原内容。',
    },
    cause,
  });
}

/**
 * Saves a config file on the leader unless it already has the new content. Throws CONFIG-CHANGED (through
 * `changed`) if the content is neither the base nor the target.
 */
export async function saveDocument(
  ctx: ActionContext,
  session: DdbSession,
  leader: Site,
  document: GroupDocumentArgs,
  changed: (now: string) => Promise<AppError>,
): Promise<void> {
  const { key, text } = document;
  const now = await loadText(key, session, ctx.signal);
  const standing = compareWithChange(key, now, document);
  if (standing === 'other') throw await changed(now);
  if (standing === 'target') {
    ctx.log({
      en: `${key}: already up to date on ${nameOf(leader)}`,
      zh: `${nameOf(leader)} 上的 ${key} 已是最新内容`,
    });
    if (key === 'cluster.cfg') await reload(ctx, session, document);
    return;
  }
  const lines = groupLines(key, text);
  try {
    await save(key, lines, session, ctx.signal);
  } catch (error) {
    throw isRefusal(error) ? refusedConfig({ key, text, cause: error, ha: true, isRestored: false }) : error;
  }
  ctx.log({
    en: `${key}: ${lines.length} lines saved on ${nameOf(leader)}`,
    zh: `${key}：已在 ${nameOf(leader)} 上保存 ${lines.length} 行`,
  });
  if (key === 'cluster.cfg') await reload(ctx, session, document);
}
