import 'server-only';
import { posix } from 'node:path';
import type { ControllersArgs } from '@/lib/cluster/installations/args';
import { readConfigText, writeConfigText } from '@/lib/cluster/installations/config-text';
import { fileOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { poll } from '@/lib/cluster/installations/wait';
import { copyFolderCommand } from '@/lib/cluster/permissions/secret-files';
import { GROUP_KEYS, type GroupKey } from '@/lib/cluster/revisions/documents';
import type { FileLocation } from '@/lib/cluster/revisions/file-locations';
import { onHost, readFiles } from '@/lib/cluster/revisions/read-files';
import { groupTexts } from '@/lib/cluster/revisions/read-group';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { withEntriesOf } from '@/lib/core/config/layout';
import { hasComments } from '@/lib/core/config/lines';
import { entryChanges } from '@/lib/core/config/merge';
import { decodeConfig } from '@/lib/core/encoding/decode';
import { toAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Action, ActionContext } from '@/lib/runs/action';
import { closeBeforeSave, closeSaved } from './close-saved';

/** How long a follower gets to rewrite its files after the leader has committed a change. */
const REWRITE_MS = 15_000;

type Copy = FileLocation & { key: GroupKey };

const copiesOf = ({ controllers }: ControllersArgs): Copy[] =>
  controllers.flatMap((node) =>
    GROUP_KEYS.map((key) => ({
      key,
      hostId: node.hostId,
      host: node.address,
      dir: node.dir,
      path: fileOf(node, key),
    })),
  );

const savedDir = ({ path }: Copy): string => `${posix.dirname(path)}/.deck-comments`;
const savedPath = (copy: Copy, runId: string): string =>
  `${savedDir(copy)}/${posix.basename(copy.path)}.${runId}`;

/** Copies a file that has comments. A resumed run finds the copy of its first attempt, whose original may be gone. */
function saveCommand(copy: Copy, runId: string): string {
  const file = quote(copy.path);
  const saved = quote(savedPath(copy, runId));
  const comment = `LC_ALL=C grep -aqE '^[^A-Za-z0-9%?]*(#|//)' ${file}`;
  const keep = `${copyFolderCommand(savedDir(copy))} && cp -p ${file} ${saved}`;
  return [
    `if [ ! -e ${saved} ] && ! ${absentTest(file)}; then`,
    `  ${comment}`,
    `  case $? in 0) ${keep} || exit 1 ;; 1) ;; *) echo unread ;; esac`,
    'fi',
    `[ ! -e ${saved} ] || echo saved`,
  ].join('\n');
}

/** Returns the files that have comments, after copying them. Throws if a copy fails; skips a host that is down. */
async function saveCopies(ctx: ActionContext, args: ControllersArgs): Promise<Copy[]> {
  const saveOne = async (copy: Copy): Promise<Copy[]> => {
    let connected = false;
    try {
      return await onHost(copy.hostId, async (conn) => {
        connected = true;
        const options = { timeoutMs: CHECK_MS, signal: ctx.signal, label: `copy ${copy.path}` };
        const { stdout, stderr } = await conn.exec(saveCommand(copy, ctx.runId), options);
        if (stdout.includes('unread'))
          ctx.log(
            {
              en: `Deck could not read ${copy.host}:${copy.path}, so any comments in it may be lost: ${stderr.trim()}`,
              zh: `Deck 无法读取 ${copy.host}:${copy.path}，其中的注释可能丢失：${stderr.trim()}`,
            },
            'err',
          );
        return stdout.includes('saved') ? [copy] : [];
      });
    } catch (error) {
      if (connected) throw error;
      const { text } = toAppError(error);
      const where = `${copy.host}:${copy.path}`;
      ctx.log(
        {
          en: `Deck could not connect to the host to back up the config file ${where}. The comments in that file may be lost, because DolphinDB removes comments when it saves a config file. ${text.en}`,
          zh: `Deck 无法连接主机，未能备份配置文件 ${where}。DolphinDB 保存配置文件时会删除注释，因此该文件的注释可能丢失。${text.zh}`,
        },
        'err',
      );
      return [];
    }
  };
  return (await Promise.all(copiesOf(args).map(saveOne))).flat();
}

async function restore(ctx: ActionContext, copy: Copy, committed: string): Promise<void> {
  const saved = savedPath(copy, ctx.runId);
  const where = `${copy.host}:${copy.path}`;
  await onHost(copy.hostId, async (conn) => {
    const remote = { conn, signal: ctx.signal };
    const rewritten = await poll(ctx, performance.now() + REWRITE_MS, async () => {
      const text = await readConfigText(remote, copy.path);
      return text !== undefined && entryChanges(copy.key, text, committed).length === 0 ? text : undefined;
    });
    const now = rewritten ?? (await readConfigText(remote, copy.path));
    const original = await conn.readFile(saved, { timeoutMs: CHECK_MS, signal: ctx.signal });
    if (original && now !== undefined && !hasComments(now)) {
      // Only the layout is restored: the entries stay what the controller wrote.
      const layout = decodeConfig(original, `${copy.host}:${saved}`).text;
      await writeConfigText(remote, copy.path, withEntriesOf(copy.key, layout, now), { like: original });
      ctx.log({ en: `${where}: comments restored from ${saved}`, zh: `${where}：已从 ${saved} 恢复注释` });
    } else if (rewritten === undefined) {
      const en = `${where}: the controller may remove this config file’s comments when it next saves the file. A copy with the comments is in ${saved}`;
      ctx.log({ en, zh: `${where}：尚未被重写。若控制节点之后清除了注释，可从 ${saved} 找回` }, 'err');
    }
  });
}

/** Never throws: the change itself is saved by now, and the copies remain. */
async function restoreAll(ctx: ActionContext, args: ControllersArgs, copies: Copy[]): Promise<void> {
  if (copies.length === 0 || ctx.signal.aborted) return;
  const committed = onLeaderInRun(ctx, args.clusterId, args.controllers, (session) => groupTexts(session));
  const restoreOne = async (copy: Copy): Promise<void> => {
    try {
      await restore(ctx, copy, (await committed)[copy.key]);
    } catch (error) {
      const { text } = toAppError(error);
      const where = `${copy.host}:${copy.path}`;
      const saved = savedPath(copy, ctx.runId);
      const en = `${where}: Deck could not restore the comments in this config file. A copy with the comments is in ${saved}. ${text.en}`;
      ctx.log({ en, zh: `${where}：未能恢复注释，可从 ${saved} 找回。${text.zh}` }, 'err');
    }
  };
  await Promise.all(copies.map(restoreOne));
}

async function notices(args: ControllersArgs): Promise<Finding[]> {
  const files = await readFiles(copiesOf(args));
  const commented = files.filter(({ text }) => text !== undefined && hasComments(text));
  if (commented.length === 0) return [];
  return [
    finding.info('CONFIG-COMMENTS', {
      en: 'DolphinDB removes comments when it rewrites these config files. To keep your comments, Deck copies each file before the rewrite and restores the comments afterwards. Each copy is saved in a .deck-comments directory next to the original file.',
      zh: 'DolphinDB 重写以下配置文件时会删除注释。为保留注释，Deck 会先将各文件复制到其所在目录下的 .deck-comments 目录，重写后再恢复注释。',
      seen: commented.map(({ host, path }) => `${host}:${path}`).join('\n'),
    }),
  ];
}

/**
 * Wraps an action that makes a controller save cluster.cfg or cluster.nodes. Controllers write both files from
 * their entries alone, so the wrapper copies the files first and restores comments, spacing and encoding
 * afterwards.
 */
export function keepingComments<A extends ControllersArgs>(action: Action<A>): Action<A> {
  return {
    ...action,
    effects: (args) => ({ ...action.effects?.(args), resaves: true }),
    describe(args, step) {
      const preview = action.describe(args, step);
      const note = shell`# on each controller: copy commented files to .deck-comments first, then restore their comments`;
      return { ...preview, commands: [...preview.commands, note] };
    },
    preflight: async (ctx, args) => [
      ...((await action.preflight?.(ctx, args)) ?? []),
      ...(await notices(args)),
    ],
    async apply(ctx, args) {
      await closeBeforeSave(ctx, args.controllers, action.effects?.(args).saves ?? []);
      const copies = await saveCopies(ctx, args);
      try {
        await action.apply(ctx, args);
      } finally {
        await restoreAll(ctx, args, copies);
        await closeSaved(ctx, args.controllers);
      }
    },
  };
}
