import { dirname } from 'node:path/posix';
import { copyFailed } from '@/lib/cluster/backup-files/errors';
import { entriesNow, requireSpace, requireStopped } from '@/lib/cluster/backup-files/files';
import { type BackupEntry, differences } from '@/lib/cluster/backup-files/manifest';
import { runLong } from '@/lib/cluster/installations/on-host';
import { hostOf, longRunning } from '@/lib/cluster/installations/remote';
import { CarryNodeArgs, ReturnNodeArgs } from '@/lib/cluster/rollout/node-change-args';
import { flushAndEvict } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { BACKUP_PROGRAMS } from '@/lib/operations/metadata-backup/preflight';
import { copyTree } from '@/lib/protocols/ssh/copy-tree';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { deleteUnused } from '@/lib/safety/deletion/delete-unused';
import { requireDisks } from './move-disks';
import {
  asideOf,
  enter,
  type Handed,
  handedOf,
  leave,
  observeDirectory,
  settled,
} from './transfer-directories';

interface Ends {
  source: HostContext;
  target: HostContext;
}

/** Connects to both hosts. It checks their disks too, because the engine may repeat the step after a host's reboot. */
async function endsOf(ctx: ActionContext, { from, disks }: CarryNodeArgs): Promise<Ends> {
  const source = await hostOf(ctx, from.hostId);
  const target = await hostOf(ctx);
  await requireDisks(source, disks?.from);
  await requireDisks(target, disks?.to);
  return { source, target };
}

const sameAs = (wanted: BackupEntry, seen: Map<string, BackupEntry>) => {
  const found = seen.get(wanted.path);
  return found !== undefined && differences([wanted], [found]).length === 0;
};

/** Copies missing or different files, so an interrupted attempt resumes. */
async function copy(ctx: ActionContext, { source, target }: Ends, handed: Handed): Promise<number> {
  const { path } = handed;
  const to = asideOf(handed, 'half');
  const wanted = (await entriesNow(source, handed)) ?? [];
  const known = new Set(wanted.map((each) => each.path));
  let there = (await entriesNow(target, { path: to })) ?? [];
  if (there.some((each) => !known.has(each.path))) {
    await deleteUnused(target, { hostId: ctx.step.hostId ?? '', dirs: [to] });
    there = [];
  }
  const seen = new Map(there.map((each) => [each.path, each]));
  const missing = wanted.filter((each) => !sameAs(each, seen));
  await requireSpace(target, to, missing);
  // tar gives the copy its mode only at the end.
  await runLong(target, shell`chmod 700 ${to}`, `close ${to}`);
  const total = missing.reduce((sum, { size }) => sum + size, 0);
  const list = ['.', ...missing.map((each) => `./${each.path}`)].map((name) => `${name}\0`).join('');
  const route = await copyTree(
    { conn: source.conn, dir: path, list, tarFlags: ['--no-recursion'] },
    { conn: target.conn, dir: to },
    { ...longRunning(ctx, `copy ${path}`), bytes: total, tryDirect: true, progress: ctx.progress },
  );
  if (route === 'direct')
    ctx.log({
      en: `${path}: copied directly from ${source.conn.address}`,
      zh: `${path}：直接从 ${source.conn.address} 传输`,
    });
  await runLong(target, flushAndEvict(quote(to)), `write ${to} to disk`);
  const wrong = differences(wanted, (await entriesNow(target, { path: to })) ?? []);
  if (wrong.length > 0) throw copyFailed(target.conn.address, to, wrong.slice(0, 10).join('\n'));
  return total;
}

/** Moves a directory to the new host. The copy under the real name is authoritative, so the old host renames its copy first. */
async function carry(ctx: ActionContext, { source, target }: Ends, handed: Handed): Promise<void> {
  const { path } = handed;
  const there = await settled(source, handed);
  const here = await settled(target, handed);
  if (there.here) {
    const bytes = await copy(ctx, { source, target }, handed);
    await leave(source, handed, 'moved');
    const aside = asideOf(handed, 'moved');
    ctx.log({
      en: `copied ${path} (${bytes} bytes) from ${source.conn.address}, then renamed the original directory to ${aside}`,
      zh: `已从 ${source.conn.address} 复制 ${path}（${bytes} 字节），并将原目录重命名为 ${aside}`,
    });
  } else if (here.here) return ctx.log({ en: `${path}: already on this host`, zh: `${path}：已在本机` });
  else if (!(there.moved && here.half))
    return ctx.log({ en: `${path}: no data to copy`, zh: `${path}：从未写入数据` });
  // If both hosts share the file system, the old host's rename has freed the name here too.
  if ((await observeDirectory(target, handed)).here) await leave(target, handed, 'moved');
  await enter(target, handed, 'half');
}

/** Copies a stopped node's directories to the same paths on its new host. The old copy is kept under another name. */
export const moveNodeData: Action<CarryNodeArgs> = {
  name: 'carry-node',
  impact: 'disruptive',
  isRepeatable: true,
  args: CarryNodeArgs,
  effects: ({ from, paths }) => ({
    puts: paths.flatMap((path) => [{ path }, { hostId: from.hostId, path }]),
  }),
  needs: ({ from, paths, mounts = [] }) => [
    { programs: BACKUP_PROGRAMS },
    {
      hostId: from.hostId,
      programs: BACKUP_PROGRAMS,
      writable: paths.map((path) => (mounts.includes(path) ? path : dirname(path))),
    },
  ],
  describe: (args) => ({
    commands: handedOf(args).flatMap((each) => {
      const half = asideOf(each, 'half');
      const moved = asideOf(each, 'moved');
      const [all, of] = each.byContent
        ? ['/*', '   # only the contents move, because the directory is a mount point or a link']
        : ['', ''];
      return [
        shell`ssh ${args.from.address} tar -C ${each.path} -cf - . | tar -C ${half} -xpf -   # directly or through Deck; compare SHA-256 of every file`,
        `${shell`ssh ${args.from.address} mv ${each.path}`}${all} ${quote(moved)}${of}`,
        `${shell`mv ${half}`}${all} ${quote(each.path)}`,
      ];
    }),
  }),
  async check(ctx, args) {
    const { source, target } = await endsOf(ctx, args);
    for (const each of handedOf(args)) {
      const there = await observeDirectory(source, each);
      const here = await observeDirectory(target, each);
      if (there.here || there.unsettled || here.unsettled || (!here.here && here.half)) return 'needed';
    }
    return 'done';
  },
  async apply(ctx, args) {
    const { source, target } = await endsOf(ctx, args);
    await requireStopped(source, args.from);
    for (const each of handedOf(args)) await carry(ctx, { source, target }, each);
  },
};

/** Restores a node's directories on its old host. Data already on the new host is kept there as a partial copy for a later move. */
export const returnNode: Action<ReturnNodeArgs> = {
  name: 'return-node',
  impact: 'disruptive',
  args: ReturnNodeArgs,
  effects: ({ paths }) => ({ rewinds: true, puts: paths.map((path) => ({ path })) }),
  describe: (args) => ({
    commands: handedOf(args).map((each) => shell`mv ${asideOf(each, 'moved')} ${each.path}`),
  }),
  async check(ctx, args) {
    const home = await hostOf(ctx);
    for (const each of handedOf(args)) {
      const { here, moved, unsettled } = await observeDirectory(home, each);
      if (unsettled || (!here && moved)) return 'needed';
    }
    return 'done';
  },
  async apply(ctx, { to, ...args }) {
    const home = await hostOf(ctx);
    const other = to && (await hostOf(ctx, to.hostId));
    if (to && other) await requireStopped(other, to);
    for (const each of handedOf(args)) {
      const { here, moved } = await settled(home, each);
      if (here || !moved) continue;
      if (other && (await settled(other, each)).here) await leave(other, each, 'half');
      await enter(home, each, 'moved');
      ctx.log({ en: `${each.path}: restored`, zh: `${each.path}：已恢复原状` });
    }
  },
};
