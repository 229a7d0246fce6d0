import 'server-only';
import { closeAfter } from '@/lib/core/async/closing';
import { EVICT_FILES, flush } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { formatBytes } from '@/lib/core/format/units';
import { differingHostTime } from '@/lib/inventory/hosts/clocks';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Action, ActionContext } from '@/lib/runs/action';
import { columnsFrom } from '@/lib/table-backups/restore-points/columns';
import { readWhole } from '@/lib/table-backups/restore-points/files';
import { FILE_LIST, MANIFEST_FILE, pointDir, SETTINGS_FILE } from '@/lib/table-backups/restore-points/layout';
import { type LeftOut, Manifest } from '@/lib/table-backups/restore-points/manifest';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { CompletePointArgs, stagingDir } from './args';
import type { CheckedDatabase } from './check';
import { onBackupHost, writeOnBackupHost } from './disk';
import { nothingLeft, superseded } from './errors';
import { serverVersion } from './inventory';
import { leftOutFile } from './left-out';
import { markReplacedTables } from './replaced-tables';
import { partsOf } from './stage-files';
import { type ClusterSurroundings, clusterSurroundings } from './surroundings';

/** Prints the hash of the file list, its number of files, their bytes, and 1 if it has the settings. */
const listScript = (
  args: CompletePointArgs,
) => shell`cd ${stagingDir(args)}; cat parts/*.tsv > ${FILE_LIST}; settings=0
if [ -f ${SETTINGS_FILE} ]; then settings=1; printf '%s\\t%s\\t%s\\n' "$(sha256sum ${SETTINGS_FILE} | cut -c1-64)" "$(stat -c %s ${SETTINGS_FILE})" ${SETTINGS_FILE} >> ${FILE_LIST}; fi
echo "$(sha256sum ${FILE_LIST} | cut -c1-64) $(awk -F '\\t' '{ bytes += $2 } END { printf "%d %.0f", NR, bytes }' ${FILE_LIST}) $settings"`;

/** The files are flushed to disk before the rename, so a power failure cannot leave a restore point that only looks complete. */
const renameScript = (args: CompletePointArgs) =>
  [
    shell`cd ${stagingDir(args)}; chmod a-w ${[MANIFEST_FILE, FILE_LIST]}`,
    'sums=$(find . -maxdepth 1 -type f -exec sha256sum {} +)',
    flush('.'),
    `find . -maxdepth 1 -type f -exec ${EVICT_FILES} {} +`,
    'echo "$sums" | sha256sum -c --quiet --strict >&2',
    shell`mv -T ${stagingDir(args)} ${pointDir(args.root, args.pointId)}`,
  ].join('\n');

async function read(
  ctx: ActionContext,
  { node }: CompletePointArgs,
  path: string,
): Promise<string | undefined> {
  try {
    const options = { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal };
    return (await readWhole(await ctx.connect(node.hostId), path, options)).toString('utf8');
  } catch (error) {
    if (isAppError(error) && error.code === 'RESTORE-POINT-DAMAGED') return undefined;
    throw error;
  }
}

const runOf = ({ runId }: ActionContext) =>
  db().run.findUniqueOrThrow({
    where: { id: runId },
    select: { requestedBy: true, requestedById: true, cluster: { select: { id: true, name: true } } },
  });

/** Writes the manifest, gives the restore point its name, and returns the manifest's text. */
export async function completePoint(
  ctx: ActionContext,
  args: CompletePointArgs,
  surroundings: ClusterSurroundings = {},
): Promise<string> {
  const parts: CheckedDatabase[] = [];
  const leftOut: LeftOut[] = [];
  for (const database of args.databases) {
    const text = await read(ctx, args, `${partsOf(args, database)}.json`);
    const failure = text ? undefined : await read(ctx, args, leftOutFile(args, database));
    if (text) parts.push(JSON.parse(text) as CheckedDatabase);
    else if (failure) leftOut.push(JSON.parse(failure) as LeftOut);
    else throw superseded();
  }
  const databases = parts.flatMap(({ database }) => database ?? []);
  if (databases.length === 0) throw nothingLeft();
  const [hash, count, bytes, settings] = (
    await onBackupHost(ctx, args, 'list files', listScript(args))
  ).split(/\s+/);
  const server = await closeAfter(new NodeLink(ctx, args.node), (link) =>
    link.ask((session) => serverVersion(session, ctx.clusterId)),
  );
  const { cluster, requestedBy } = await runOf(ctx);
  const hostTime = (await differingHostTime(ctx.clusterId))?.toISOString();
  const manifest = Manifest.parse({
    format: 'dolphindb-deck-restore-point',
    version: 1,
    id: args.pointId,
    takenAt: databases.map(({ takenAt }) => takenAt).sort()[0],
    createdBy: requestedBy,
    cluster,
    policy: args.policy,
    serverVersion: server,
    settingsFile: settings === '1' ? SETTINGS_FILE : null,
    ...surroundings,
    files: {
      count: Number(count),
      bytes: Number(bytes),
      sha256: hash,
      newBytes: parts.reduce((sum, { newBytes }) => sum + newBytes, 0),
    },
    databases: databases.map((database) => ({ ...database, hostTime })),
    ...(leftOut.length > 0 && { leftOut }),
  });
  await markReplacedTables(ctx, manifest);
  const text = `${JSON.stringify(manifest)}\n`;
  await writeOnBackupHost(ctx, args, `${stagingDir(args)}/${MANIFEST_FILE}`, text);
  await onBackupHost(ctx, args, 'finish the restore point', renameScript(args));
  return text;
}

async function record(ctx: ActionContext, args: CompletePointArgs, text: string): Promise<void> {
  const columns = columnsFrom(text);
  const { sizeBytes: bytes, newBytes } = columns;
  const { cluster, requestedBy, requestedById } = await runOf(ctx);
  await db().$transaction(async (tx) => {
    const policy = await tx.backupPolicy.findUnique({ where: { id: args.policy.id }, select: { id: true } });
    await tx.restorePoint.create({
      data: {
        id: args.pointId,
        clusterId: cluster.id,
        policyId: policy?.id ?? null,
        runId: ctx.runId,
        hostId: args.node.hostId,
        nodeAlias: args.node.alias,
        path: pointDir(args.root, args.pointId),
        ...columns,
      },
    });
    await writeAudit(
      tx,
      { userName: requestedBy, ...(requestedById && { userId: requestedById }) },
      {
        action: 'restore-point.create',
        ...about('cluster', cluster.id, cluster.name),
        details: { point: args.pointId, runId: ctx.runId },
      },
    );
  });
  ctx.log({
    en: `Restore point ${args.pointId} holds ${formatBytes(bytes)}, of which ${formatBytes(newBytes)} was added by this backup.`,
    zh: `恢复点 ${args.pointId} 共 ${formatBytes(bytes)}，其中新增 ${formatBytes(newBytes)}。`,
  });
}

export const completePointAction: Action<CompletePointArgs> = {
  name: 'table-backup-seal',
  impact: 'routine',
  args: CompletePointArgs,
  describe: (args) => ({
    commands: [listScript(args), `# Deck writes ${MANIFEST_FILE}`, renameScript(args)],
  }),
  check: async (_ctx, { pointId }) =>
    (await db().restorePoint.count({ where: { id: pointId } })) > 0 ? 'done' : 'needed',
  async apply(ctx, args) {
    const path = pointDir(args.root, args.pointId);
    // An earlier attempt may have stopped after the rename but before recording it.
    const text =
      (await read(ctx, args, `${path}/${MANIFEST_FILE}`)) ??
      (await completePoint(ctx, args, await clusterSurroundings(ctx)));
    await onBackupHost(
      ctx,
      args,
      'flush the restore point',
      `${shell`rm -rf ${path}/parts`}\n${flush(quote(path))}`,
    );
    await record(ctx, args, text);
  },
};
