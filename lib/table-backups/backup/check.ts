import 'server-only';
import pMap from 'p-map';
import { closeAfter } from '@/lib/core/async/closing';
import { oneLine } from '@/lib/core/commands/quote';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { type CannotTell, callAndReply, waivableChecks } from '@/lib/core/findings/cannot-tell';
import { formatBytes } from '@/lib/core/format/units';
import { groupBy } from '@/lib/core/group-by';
import { counted } from '@/lib/core/text';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { ifUntold } from '@/lib/protocols/dolphindb/if-untold';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { backupList, batchCall, checkBackupCall, renewCall } from '@/lib/protocols/dolphindb/table-backups';
import type { Action, ActionContext, Wait } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { skippable } from '@/lib/runs/wait';
import { examineSoon } from '@/lib/table-backups/restore-points/examine';
import { backupDirOf, databaseFolder, workDir } from '@/lib/table-backups/restore-points/layout';
import { type ManifestDatabase, partitionPath } from '@/lib/table-backups/restore-points/manifest';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { DatabaseArgs, stagingDir } from './args';
import { BATCH_PARTITIONS } from './batches';
import { DatabaseCopy } from './copy';
import { writeOnBackupHost } from './disk';
import { cannotVerify, incomplete, superseded } from './errors';
import { orLeaveOut } from './left-out';
import { type Final, type Listing, type Problem, proveTable, type TableProof } from './proof';
import { hasEmptyMetadata, partsOf, removeLocks, stageFiles, stageFilesCommands } from './stage-files';
import { readWorkState, type WorkState, writeWorkState } from './work-state';

const lacksAccess = (text: string): boolean => text.includes('S01068') || mentionsError(text, 'denied');
const DAMAGED = 'bad checksum';

/** What this step leaves for the manifest. `database` is null if its tables were dropped during the backup. */
export interface CheckedDatabase {
  database: ManifestDatabase | null;
  newBytes: number;
}

/** With more, a batch of lists could outlast the time limit of one. */
const FEW_CHUNKS = 10_000;

const hasRows = (listing: Listing): boolean => Array.isArray(listing) && listing.some(({ rows }) => rows > 0);

async function listingsOf(
  ctx: ActionContext,
  link: NodeLink,
  args: DatabaseArgs,
  final: Final,
): Promise<Listing[]> {
  const { database } = args;
  const dir = backupDirOf(stagingDir(args), database);
  const list = (session: DdbSession, { name }: { name: string }): Promise<Listing> =>
    backupList(session, dir, { database, name }, { timeoutMs: 10 * MINUTE })
      .catch(ifUntold((untold) => untold))
      .catch((error: unknown) => {
        // Copying again would not help a server that cannot open or lock the directory.
        if (!isDdbError(error, 'DDB-ERROR') || lacksAccess(error.text.en)) throw error;
        // The server may have nothing to list. That is a fault only if the table has rows, which the comparison finds.
        if (final.chunks.some(({ table }) => table === name)) ctx.log(error.text, 'err');
        return [];
      });
  return link.ask((session) =>
    final.chunks.length > FEW_CHUNKS
      ? pMap(final.tables, (table) => list(session, table), { concurrency: 1 })
      : readEach(session, final.tables, list),
  );
}

async function stageAndVerify(
  ctx: ActionContext,
  link: NodeLink,
  args: DatabaseArgs,
  final: Final,
  versions: WorkState['copied'],
) {
  const { database: path } = args;
  const dir = backupDirOf(stagingDir(args), path);
  const { newBytes, chunkBytes } = await stageFiles(ctx, args);
  const tables: ManifestDatabase['tables'] = [];
  const listings = await listingsOf(ctx, link, args, final);
  const canList = listings.some(hasRows);
  const proofs: TableProof[] = [];
  for (const [at, table] of final.tables.entries()) {
    const listing = listings[at] ?? [];
    const isSuspect = !hasRows(listing) && final.chunks.some((chunk) => chunk.table === table.name);
    // Then the fault is in the backup, not in how the server lists it.
    const isBroken = isSuspect && (canList || (await hasEmptyMetadata(ctx, args, table.name)));
    const proof = isBroken
      ? proveTable(table, final, Array.isArray(listing) ? listing : [], new Map())
      : proveTable(table, final, listing, chunkBytes);
    proofs.push(proof);
    const partitions = proof.saved.map((chunk) => ({
      ...chunk,
      path: partitionPath(path, chunk.chunkPath, table.partitionedBy.length),
      version: versions[table.name]?.[chunk.chunkId],
      bytes: chunkBytes.get(chunk.chunkId) ?? 0,
    }));
    tables.push({ ...table, partitions });
  }
  const listed = tables.flatMap(({ partitions }) => partitions);
  let untold = proofs.find((proof) => proof.untold)?.untold;
  const noted = ifUntold((reply) => {
    untold ??= reply;
    return [];
  });
  const bad = listed.length > 0 ? await link.checkBackup(dir, path, args.root).catch(noted) : [];
  const { takenAt, lockMs, whole } = final;
  // Unchanged files are links into earlier restore points, so those may be damaged too.
  const place = { clusterId: ctx.clusterId, hostId: args.node.hostId, dir: `${args.root}/points` };
  const rejected = listed.filter(({ chunkPath }) => bad.some((chunk) => chunk.chunkPath === chunkPath));
  if (bad.length > 0)
    await examineSoon(
      place,
      rejected.length === bad.length ? rejected.map(({ chunkId }) => chunkId) : [databaseFolder(path)],
    );
  return {
    problems: [
      ...proofs.flatMap(({ problems }) => problems),
      ...bad.map((chunk) => ({ ...chunk, text: DAMAGED })),
    ],
    checked: {
      newBytes,
      database: {
        path,
        dir: `data/${databaseFolder(path)}`,
        whole,
        takenAt,
        lockMs,
        tables,
        ...final.definition,
      },
    },
    partitions: listed.length,
    untold,
  };
}

/** An incremental call skips a damaged partition, so these are copied with `force`. */
async function copyAgain(
  copy: DatabaseCopy,
  args: DatabaseArgs,
  final: Final,
  problems: Problem[],
): Promise<void> {
  const { database } = args;
  const dir = workDir(args.root, database);
  for (const [table, bad] of groupBy(problems, (problem) => problem.table)) {
    const levels = final.tables.find(({ name }) => name === table)?.partitionedBy.length ?? 0;
    const paths = [...new Set(bad.map(({ chunkPath }) => partitionPath(database, chunkPath, levels)))];
    const isWhole = levels === 0 || bad.some(({ chunkPath }) => chunkPath === table);
    if (isWhole) await copy.job(renewCall(dir, database, table));
    for (let at = 0; !isWhole && at < paths.length; at += BATCH_PARTITIONS)
      await copy.job(batchCall(dir, database, table, paths.slice(at, at + BATCH_PARTITIONS), true));
  }
}

const describeAll = (problems: Problem[]) => problems.map(({ chunkPath, text }) => `${chunkPath}: ${text}`);

const proofOf = (database: string): Wait => ({
  name: 'listed',
  what: {
    en: `proof that the backup of ${database} has all partitions and rows`,
    zh: `确认 ${database} 的备份包含全部分区和数据`,
  },
  risk: waivableChecks['table-backup'].givesUp,
});

/** Only a difference between two listings can be confirmed. Among several databases, this one is left out instead. */
async function rejectUnlessConfirmed(
  ctx: ActionContext,
  { database, databaseCount = 1 }: DatabaseArgs,
  problems: Problem[],
): Promise<void> {
  const error = incomplete(database, describeAll(problems));
  if (databaseCount > 1 || problems.some(({ text }) => text === DAMAGED)) throw error;
  await skippable(ctx, proofOf(database), () => Promise.reject(error));
}

/** Returns if an administrator lets the run keep a backup that Deck cannot verify. */
async function keepUnverified(
  ctx: ActionContext,
  { database }: DatabaseArgs,
  untold: CannotTell,
): Promise<void> {
  const wait: Wait = { ...proofOf(database), name: 'verified', checks: ['table-backup'] };
  await skippable(ctx, wait, () => Promise.reject(cannotVerify(database, untold)));
}

async function verified(ctx: ActionContext, link: NodeLink, args: DatabaseArgs): Promise<CheckedDatabase> {
  const state = await readWorkState(ctx, args);
  if (state.pointId !== args.pointId) throw superseded();
  const copy = new DatabaseCopy(ctx, link, args, state);
  for (let repaired = false; ; repaired = true) {
    if (!state.final) await copy.finish();
    const { final } = state;
    if (!final || final.tables.length === 0) {
      ctx.log({
        en: `${args.database} was dropped during the backup.`,
        zh: `${args.database} 已在备份期间被删除。`,
      });
      return { database: null, newBytes: 0 };
    }
    const { problems, checked, partitions, untold } = await stageAndVerify(
      ctx,
      link,
      args,
      final,
      state.copied,
    );
    const keptAs = (unverified: string): CheckedDatabase => ({
      ...checked,
      database: { ...checked.database, unverified },
    });
    if (problems.length === 0 && untold) {
      if (!args.isScratch) await keepUnverified(ctx, args, untold);
      return keptAs(callAndReply(untold));
    }
    if (problems.length === 0) {
      ctx.log({
        en: `Verified ${counted(partitions, 'partition')}. This backup added ${formatBytes(checked.newBytes)} to the disk space in use.`,
        zh: `已校验 ${partitions} 个分区，新占用空间 ${formatBytes(checked.newBytes)}。`,
      });
      return checked;
    }
    if (repaired) {
      await rejectUnlessConfirmed(ctx, args, problems);
      return keptAs(describeAll(problems.slice(0, 3)).join('\n'));
    }
    ctx.log(describeAll(problems.slice(0, 20)).join('\n'), 'err');
    ctx.log({
      en: 'Some partitions in the backup are damaged or missing, so Deck is backing them up again.',
      zh: 'Deck 正在重新复制损坏或缺失的分区。',
    });
    // From here on, the working copy no longer represents a single point in time.
    delete state.final;
    await writeWorkState(ctx, args, state);
    await copyAgain(copy, args, final, problems);
  }
}

/** Moves one database from the working copy into the unfinished restore point, and verifies it there. */
export const checkDatabase: Action<DatabaseArgs> = {
  name: 'table-backup-check',
  impact: 'routine',
  args: DatabaseArgs,
  describe: (args) => ({
    commands: [
      ...stageFilesCommands(args),
      `# ${oneLine(`on ${args.node.alias}: ${checkBackupCall(backupDirOf(stagingDir(args), args.database), args.database)}`)}`,
    ],
  }),
  apply: (ctx, args) =>
    orLeaveOut(ctx, args, async () => {
      const checked = await closeAfter(new NodeLink(ctx, args.node), (link) => verified(ctx, link, args));
      await removeLocks(ctx, args);
      await writeOnBackupHost(ctx, args, `${partsOf(args, args.database)}.json`, JSON.stringify(checked));
    }),
};
