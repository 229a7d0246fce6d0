import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { groupLines } from '@/lib/cluster/revisions/documents';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { Action, ActionContext } from '@/lib/runs/action';
import { type GroupDocumentArgs, SaveGroupArgs } from './args';
import { editConflict } from './edit-conflict';
import {
  type ContentMatch,
  compareWithChange,
  loadText,
  nameOf,
  saveDocument,
  savedBy,
} from './group-documents';

const FUNCTION = { 'cluster.cfg': 'saveClusterNodesConfigs', 'cluster.nodes': 'saveClusterNodes' } as const;
/** Errors after which it is unknown whether the leader executed the call. */
const UNCERTAIN = ['DDB-CLOSED', 'DDB-TIMEOUT', 'DDB-UNREACHABLE'] as const;

interface Found {
  standing: ContentMatch;
  now: string;
  by: string;
}

async function inspect(ctx: ActionContext, args: SaveGroupArgs): Promise<Found[]> {
  return onLeaderInRun(ctx, args.clusterId, args.controllers, async (session, leader) => {
    const found: Found[] = [];
    for (const document of args.documents) {
      const now = await loadText(document.key, session, ctx.signal);
      found.push({ now, standing: compareWithChange(document.key, now, document), by: nameOf(leader) });
    }
    return found;
  });
}

function unknownOutcome(keys: string, cause: unknown): AppError {
  return new AppError('CONFIG-UNKNOWN', {
    en: `Deck lost the connection to the leader controller while saving ${keys} and has not reached any leader since then. The change may or may not have been saved.`,
    zh: `保存 ${keys} 时，Deck 与 leader 的连接中断，此后一直未能连上任何 leader，因此无法确定修改是否已保存。`,
    remedy: {
      en: 'Start a majority of the controllers, then resume the run. Deck checks which of your changes were already saved and saves only the rest.',
      zh: '请启动半数以上的控制节点，然后继续执行。Deck 会核对哪些修改已保存，只保存其余部分。',
    },
    cause,
  });
}

/** Queries the current leader for the outcome of a save that got no response, and logs it. */
async function checkLostSave(ctx: ActionContext, args: SaveGroupArgs, cause: unknown): Promise<void> {
  const keys = args.documents.map(({ key }) => key).join(', ');
  const why = isDdbError(cause) ? cause.code : 'error';
  ctx.log(
    {
      en: `the leader controller did not respond (${why}), so Deck is checking whether the change was saved`,
      zh: `leader 未响应（${why}），Deck 正在确认修改是否已保存`,
    },
    'err',
  );
  let found: Found[];
  try {
    found = await inspect(ctx, args);
  } catch (error) {
    ctx.signal.throwIfAborted();
    throw unknownOutcome(keys, error);
  }
  for (const [at, document] of args.documents.entries()) {
    const { standing, by, now } = found[at] as Found;
    if (standing === 'other') throw await editConflict(args.clusterId, document.key, by, now, document.text);
    if (standing === 'target') ctx.log(savedBy(document.key, by));
    else {
      ctx.log({
        en: `The leader controller ${by} confirms that the previous attempt did not save ${document.key}. Deck is trying again`,
        zh: `leader ${by} 确认上次未能保存 ${document.key}，Deck 正在重试`,
      });
    }
  }
}

async function saveAll(ctx: ActionContext, args: SaveGroupArgs): Promise<void> {
  await onLeaderInRun(ctx, args.clusterId, args.controllers, async (session, leader) => {
    for (const document of args.documents)
      await saveDocument(ctx, session, leader, document, (now) =>
        editConflict(args.clusterId, document.key, nameOf(leader), now, document.text),
      );
  });
}

/**
 * Saves cluster.cfg and cluster.nodes through the leader, which distributes them to all controllers. If the
 * response is lost, checks the outcome on the next leader.
 */
export const saveGroupConfig: Action<SaveGroupArgs> = {
  name: 'save-group-config',
  impact: 'change',
  isRepeatable: true,
  args: SaveGroupArgs,
  effects: ({ documents }) => ({ saves: documents }),
  describe: ({ documents }) => ({
    commands: documents.flatMap(({ key, text }) => [
      shell`# on the leader: ${FUNCTION[key]} with ${groupLines(key, text).length} lines`,
      ...(key === 'cluster.cfg' ? ['# on the leader: reloadClusterConfig(), if the server supports it'] : []),
    ]),
  }),
  async check(ctx, args) {
    const found = await inspect(ctx, args);
    for (const [at, { standing, now, by }] of found.entries()) {
      const document = args.documents[at] as GroupDocumentArgs;
      if (standing === 'other')
        throw await editConflict(args.clusterId, document.key, by, now, document.text);
    }
    // The group may have the content even though its leader has not validated it.
    const unchecked = args.documents.some(({ key }) => key === 'cluster.cfg');
    return !unchecked && found.every(({ standing }) => standing === 'target') ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    try {
      await saveAll(ctx, args);
    } catch (error) {
      if (!isDdbError(error, ...UNCERTAIN)) throw error;
      await checkLostSave(ctx, args, error);
      // Saved content is skipped, but a leader still has to validate it.
      await saveAll(ctx, args);
    }
  },
};
