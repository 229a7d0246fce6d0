import { posix } from 'node:path';
import { z } from 'zod';
import { runLong, succeeds } from '@/lib/cluster/installations/on-host';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { hostOf } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { nearestExisting } from '@/lib/core/commands/directories';
import { EVICT_FILES, flush } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import { copyTree } from '@/lib/protocols/ssh/copy-tree';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { type Entry, FileSet, hashFiles, listSet, pathList, pathText, type Remote } from './listing';

export const CopyFilesArgs = z.object({
  /** The installation that receives the files. */
  dir: z.string().startsWith('/'),
  /** This run unpacked the installation, so its files may be replaced. No other file ever is. */
  fresh: z.boolean(),
  /**
   * Configuration, data and log paths on the receiving host. Files from the executable's directory are never copied
   * there.
   */
  protect: z.array(z.string().startsWith('/')),
  sets: z.array(FileSet).min(1),
  /** As counted in the review. */
  bytes: z.number().int().nonnegative(),
});
export type CopyFilesArgs = z.infer<typeof CopyFilesArgs>;

const TOOLS = ['tar', 'find', 'xargs', 'base64', 'sha256sum'];
const LIBRARY = /^lib[^/]*\.so[^/]*$/;
const BINARY: Entry = { path: 'dolphindb', type: 'file', size: 0 };

const remoteOf = ({ conn, signal, step }: HostContext): Remote => ({
  conn,
  signal,
  timeoutMs: step.timeoutMs,
});

/** Returns where an entry goes on the receiving host. */
export const destinationOf = (set: FileSet, { path }: Entry): string => posix.join(set.to, pathText(path));

/** Returns whether an entry would land in the receiving installation's configuration, data or logs. */
export const isProtected = (
  { protect }: Pick<CopyFilesArgs, 'protect'>,
  set: FileSet,
  entry: Entry,
): boolean => !set.only && protect.some((path) => isWithin(destinationOf(set, entry), path));

/** Returns whether the set's files replace those that exist. */
export const replaces = ({ fresh, dir }: Pick<CopyFilesArgs, 'fresh' | 'dir'>, set: FileSet): boolean =>
  fresh && isWithin(set.to, dir);

/** Returns a test that succeeds if the SSH user can create files in a directory, or create the directory. */
export const writableTest = (dir: string): string =>
  `${nearestExisting(quote(dir), 'directory')}; [ -w "$d" ]`;

interface Due {
  set: FileSet;
  /** Missing or to be replaced, with their hashes. */
  files: Entry[];
  directories: Entry[];
  /** Files that exist with different content and are kept. */
  kept: Entry[];
}

async function compare(ctx: ActionContext, args: CopyFilesArgs, set: FileSet, taken: Set<string>) {
  const source = remoteOf(await hostOf(ctx, set.hostId));
  const target = remoteOf(await hostOf(ctx));
  const { entries, cut } = await listSet(source, set);
  if (cut.length > 0) throw failed(set, cut.map((name) => `${pathText(name)}: too many files`).join('\n'));
  const own = entries.filter((entry) => !isProtected(args, set, entry));
  const all = own.filter((entry) => entry.type === 'file' && !taken.has(destinationOf(set, entry)));
  for (const entry of all) taken.add(destinationOf(set, entry));
  const asked = set.only ? all : [...all, BINARY];
  const [wanted, found] = await Promise.all([
    hashFiles(source, set.from, asked),
    hashFiles(target, set.to, asked),
  ]);
  const unread = all.filter(({ path }) => !wanted.has(path)).slice(0, 10);
  if (unread.length > 0)
    throw failed(set, unread.map(({ path }) => `${pathText(path)}: could not be read`).join('\n'));
  // Libraries must stay with the executable that they were built for.
  const isOtherBuild = wanted.get(BINARY.path) !== found.get(BINARY.path);
  const stays = ({ path }: Entry) =>
    found.has(path) && (!replaces(args, set) || (isOtherBuild && LIBRARY.test(path)));
  const differing = all
    .map((entry) => ({ ...entry, sha256: wanted.get(entry.path) }))
    .filter(({ path, sha256 }) => sha256 !== found.get(path));
  const directories = own.filter(({ type }) => type === 'directory');
  return { set, directories, files: differing.filter((each) => !stays(each)), kept: differing.filter(stays) };
}

/** If two sets have a file with the same path, the first one wins. */
async function compareAll(ctx: ActionContext, args: CopyFilesArgs): Promise<Due[]> {
  const taken = new Set<string>();
  const all: Due[] = [];
  for (const set of args.sets) all.push(await compare(ctx, args, set, taken));
  return all;
}

function failed({ address, from, only = '', to }: FileSet, seen: string): AppError {
  const source = `${address}:${posix.join(from, only)}`;
  return new AppError('SETUP-FILES-COPY', {
    en: `Could not copy the files in ${source} to ${to}.`,
    zh: `无法将 ${source} 中的文件复制到 ${to}。`,
    seen,
    remedy: {
      en: 'Check permissions and disk space on both hosts. Make sure that nothing is writing to these files, then resume.',
      zh: '请检查两台主机的权限和磁盘空间，确认这些文件没有正在被写入，然后继续执行。',
    },
  });
}

/** Each file is moved into place by a rename. Existing directories keep their owner and mode. */
const PLACE = `for f; do t="$0/$f"
if [ -d "$f" ]; then [ -d "$t" ] || { mkdir "$t" && chmod --reference="$f" "$t" && chown --reference="$f" "$t"; }
elif [ -n "$REPLACE" ] || [ ! -e "$t" ]; then cp -p "$f" "$t.deck-part" && mv -fT "$t.deck-part" "$t"
fi || exit 1; done`;

async function copy(ctx: HostContext, args: CopyFilesArgs, due: Due): Promise<void> {
  const { set, files, directories } = due;
  const staging = `${ownPathsOf(args.dir).staging}/files`;
  const clear = shell`[ ! -d ${staging} ] || { chmod -R u+rwX ${staging} && rm -rf ${staging}; }`;
  await runLong(ctx, `${clear} && ${shell`mkdir -p -m 700 ${staging}`}`, 'prepare the copy');
  const { conn, ...options } = remoteOf(ctx);
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  await copyTree(
    {
      conn: await ctx.connect(set.hostId),
      dir: set.from,
      list: pathList([...directories, ...files]),
      isBase64: true,
      tarFlags: ['-h', '--hard-dereference', '--no-recursion'],
    },
    { conn, dir: staging, tarFlags: ['--no-same-owner'] },
    { ...options, label: `copy ${set.from}`, bytes, tryDirect: true, progress: ctx.progress },
  );
  const root = !(await succeeds(ctx, writableTest(posix.join(set.to, set.only ?? ''))));
  const location = [
    shell`cd ${staging} && find . -type d -exec chmod u+rwx {} + && umask 022 && mkdir -p ${set.to} || exit 1`,
    shell`REPLACE=${replaces(args, set) ? 'yes' : ''} find . -mindepth 1 -exec sh -c ${PLACE} ${set.to} {} + || exit 1`,
    `${flush(quote(set.to))} || exit 1`,
    `find . -type f -print0 | (cd ${quote(set.to)} && xargs -0 -r ${EVICT_FILES})`,
  ].join('\n');
  const { exitCode, stderr } = await conn.exec(location, {
    ...options,
    root,
    check: false,
    label: `write ${set.to}`,
  });
  ctx.signal.throwIfAborted();
  await runLong(ctx, clear, 'remove the temporary copy');
  const found = await hashFiles(remoteOf(ctx), set.to, files);
  const wrong = files.filter(({ path, sha256 }) => found.get(path) !== sha256).slice(0, 10);
  if (wrong.length > 0 || exitCode !== 0)
    throw failed(
      set,
      [...wrong.map((each) => destinationOf(set, each)), stderr.slice(-600)].join('\n').trim(),
    );
}

const LOGGED_FILES = 50;

function logFiles(ctx: ActionContext, { set, files, kept }: Due): void {
  if (files.length > 0)
    ctx.log({
      en: `${counted(files.length, 'file')} copied from ${set.address}:${set.from} and verified with SHA-256`,
      zh: `已从 ${set.address}:${set.from} 复制 ${files.length} 个文件并校验 SHA-256`,
    });
  for (const each of files.slice(0, LOGGED_FILES)) ctx.log(destinationOf(set, each));
  for (const path of kept.slice(0, LOGGED_FILES).map((each) => destinationOf(set, each)))
    ctx.log({
      en: `${path} already exists and differs from the source file on ${set.address}. Deck kept the existing file`,
      zh: `${path} 与 ${set.address} 上的文件不同，未替换`,
    });
}

/** Copies plugins, modules, scripts and the files that the configuration names to an installation that receives nodes. */
export const copyFiles: Action<CopyFilesArgs> = {
  name: 'copy-files',
  impact: 'disruptive',
  args: CopyFilesArgs,
  describe: ({ sets }) => ({
    commands: sets.map(
      ({ address, from, only = '.', to }) =>
        shell`ssh ${address} tar -h -C ${from} -cf - ${only} | tar -C ${to} -xpf -   # only files that differ; no configuration, data or logs; compare SHA-256`,
    ),
  }),
  needs: ({ dir, sets, bytes }) => [
    { programs: TOOLS, space: [{ dir, bytes: 2 * bytes }] },
    ...[...new Set(sets.map(({ hostId }) => hostId))].map((hostId) => ({ hostId, programs: TOOLS })),
  ],
  async check(ctx, args) {
    return (await compareAll(ctx, args)).some(({ files }) => files.length > 0) ? 'needed' : 'done';
  },
  async apply(ctx, args) {
    const target = await hostOf(ctx);
    for (const due of await compareAll(ctx, args)) {
      if (due.files.length > 0) await copy(target, args, due);
      logFiles(ctx, due);
    }
  },
};
