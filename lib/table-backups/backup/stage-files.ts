import 'server-only';
import { EVICT_FILES, flush } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { latestCredible } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import { UNDAMAGED } from '@/lib/table-backups/restore-points/evidence';
import { readWhole } from '@/lib/table-backups/restore-points/files';
import { backupDirOf, databaseFolder, FILE_LIST, workDir } from '@/lib/table-backups/restore-points/layout';
import { type DatabaseArgs, type NewRestorePoint, stagingDir } from './args';
import { onBackupHost, requireSpace } from './disk';

/** Returns the path prefix of the list files kept for one database until the restore point is finalized. */
export const partsOf = (target: NewRestorePoint, database: string): string =>
  `${stagingDir(target)}/parts/${databaseFolder(database)}`;

/** Sorts the working files into unchanged and new ones. A file is unchanged if size and modification time match. Metadata is always copied. */
const COMPARE = `FILENAME == ARGV[1] { if (index($3, prefix) == 1) hash[substr($3, length(prefix) + 1)] = $1; next }
FILENAME == ARGV[2] { old[$0] = 1; next }
($0 in old) && ($3 in hash) && $3 !~ "/(domain|_meta[Dd]ata)[^/]*$" { print $3 > (t ".same"); print hash[$3] FS $1 FS prefix $3 > (t ".tsv"); next }
{ print $3 > (t ".new"); print $1 FS prefix $3 > (t ".sizes"); bytes += $1 }
END { printf "%.0f", bytes }`;

/** Adds up file sizes by the chunk id in their path. */
const BY_CHUNK = `{ n = split($3, part, "/"); for (i = n - 1; i > 2; i--) if (length(part[i]) == 36 && part[i] ~ /^[0-9a-f]+-[0-9a-f-]+$/) { sum[part[i]] += $2; break } }
END { for (id in sum) printf "%s %.0f\\n", id, sum[id] }`;

/** The server locks a directory through this file when it reads `domain`. It is no part of the backup. */
const LOCK_FILE = 'dolphindb.lock';

const LIST = `find . -type f ! -name ${LOCK_FILE} -printf '%s\\t%T@\\t%P\\n'`;

function variables(args: DatabaseArgs, base: string | undefined): string {
  const { root, database } = args;
  const prefix = `data/${databaseFolder(database)}/`;
  const src = workDir(root, database);
  const dst = backupDirOf(stagingDir(args), database);
  return shell`src=${src}; dst=${dst}; t=${partsOf(args, database)}; base=${base ?? ''}; prefix=${prefix}`;
}

const compareScript = `rm -rf "$dst" "$t".*; mkdir -p "$dst" "\${t%/*}"
for list in old same new sizes tsv; do : > "$t.$list"; done
hashes=/dev/null
if [ -n "$base" ] && [ -d "$base/$prefix" ] && [ -f "$base/${FILE_LIST}" ]; then hashes="$base/${FILE_LIST}"; (cd "$base/$prefix"; ${LIST}) > "$t.old"; fi
cd "$src"; ${LIST} > "$t.now"
awk -F '\\t' -v t="$t" -v prefix="$prefix" ${quote(COMPARE)} "$hashes" "$t.old" "$t.now"`;

/**
 * Hard links point to the previous restore point, never to the working copy, because the server may write to its
 * files. The node's user gets the directories, because the server creates its lock file in them. New files are
 * hashed at their source, and read back from the disk.
 */
const copyScript = `each() { xargs -d '\\n' -r "$@"; }
cd "$src"; find . -mindepth 1 -type d -printf '%P\\n' > "$t.dirs"
cd "$dst"; each mkdir -p -- < "$t.dirs"
if [ -s "$t.same" ]; then cd "$base/$prefix"; each cp -l --parents -t "$dst" -- < "$t.same"; fi
cd "$src"; each cp -p --reflink=auto --parents -t "$dst" -- < "$t.new"
each sha256sum -- < "$t.new" > "$t.sums"
cd "$dst"; ${flush('.')}
each ${EVICT_FILES} < "$t.new"
[ ! -s "$t.sums" ] || sha256sum -c --quiet --strict "$t.sums" >&2
grep -Ev '/(domain|_meta[Dd]ata)[^/]*$' "$t.new" | each chmod a-w --
[ "$(id -u)" != 0 ] || find . -type d -exec chown -h --reference="$src" {} +
sed 's/^\\\\//' "$t.sums" | cut -c1-64 | paste - "$t.sizes" >> "$t.tsv"
awk -F '\\t' ${quote(BY_CHUNK)} "$t.tsv" > "$t.chunks"`;

export const stageFilesCommands = (args: DatabaseArgs): string[] => [
  variables(args, '<previous restore point>'),
  compareScript,
  copyScript,
];

/** Returns the directory of the newest intact restore point that has this database, on the same host and in the same location. */
async function linkBase(
  clusterId: string,
  { root, node, database }: DatabaseArgs,
): Promise<string | undefined> {
  const points = await db().restorePoint.findMany({
    where: {
      clusterId,
      hostId: node.hostId,
      status: { in: UNDAMAGED },
      takenAt: { lte: latestCredible() },
      path: { startsWith: `${root}/` },
    },
    orderBy: { takenAt: 'desc' },
    select: { path: true, databases: true },
    take: 5,
  });
  return points.find(({ databases }) =>
    (databases as { path: string }[]).some(({ path }) => path === database),
  )?.path;
}

/** Copies the working copy of a database into the unfinished restore point, linking unchanged files. Returns the bytes copied and the size of each chunk. */
export async function stageFiles(
  ctx: ActionContext,
  args: DatabaseArgs,
): Promise<{ newBytes: number; chunkBytes: Map<string, number> }> {
  const names = variables(args, args.base ?? (await linkBase(ctx.clusterId, args)));
  try {
    const newBytes = Number(await onBackupHost(ctx, args, 'compare files', `${names}\n${compareScript}`));
    await requireSpace(ctx, args, newBytes);
    await onBackupHost(ctx, args, 'copy and link files', `${names}\n${copyScript}`);
    const options = { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal };
    const conn = await ctx.connect(args.node.hostId);
    const lines = (await readWhole(conn, `${partsOf(args, args.database)}.chunks`, options))
      .toString()
      .split('\n');
    return {
      newBytes,
      chunkBytes: new Map(lines.map((line) => [line.slice(0, 36), Number(line.slice(37))])),
    };
  } catch (error) {
    // Frees the disk space. If this fails too, the next backup removes the files.
    await onBackupHost(ctx, args, 'remove a partial copy', `${names}; rm -rf "$dst" "$t".*`).catch(() => {});
    throw error;
  }
}

/** Removes the lock files that the server left while it verified a database. */
export async function removeLocks(ctx: ActionContext, args: DatabaseArgs): Promise<void> {
  const dir = backupDirOf(stagingDir(args), args.database);
  await onBackupHost(
    ctx,
    args,
    'remove lock files',
    shell`[ ! -d ${dir} ] || find ${dir} -type f -name ${LOCK_FILE} -delete`,
  );
}

export async function hasEmptyMetadata(
  ctx: ActionContext,
  args: DatabaseArgs,
  table: string,
): Promise<boolean> {
  const dir = backupDirOf(stagingDir(args), args.database);
  const command = shell`find ${dir} -type f -empty -ipath ${`*/${table}/_metadata*`}`;
  return (await onBackupHost(ctx, args, 'look for empty metadata', command)).trim() !== '';
}
