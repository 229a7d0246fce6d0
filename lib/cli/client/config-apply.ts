import { hideSecrets } from '@/lib/core/config/secret-values';
import { BOM } from '@/lib/core/encoding/bom';
import { AppError } from '@/lib/core/errors/errors';
import { UsageError } from '../usage-error';
import { writeFiles } from '../write-files';
import { reportDifferences } from './config-diff';
import {
  type Comparison,
  type ConfigFile,
  compare,
  holdsSecret,
  plain,
  readLocal,
  writeLock,
} from './config-files';
import type { Context } from './context';
import { EXIT, Failure, failure } from './failure';
import { finish } from './follow';
import { startOperation } from './start';

/** With --base, the files there are the cluster's expected current state. A pipeline then need not commit the lock file. */
async function withBase(comparison: Comparison, base: string | undefined): Promise<Comparison> {
  if (base === undefined) return comparison;
  const files = await Promise.all(
    comparison.files.map(async (each) => {
      const before = await readLocal(base, each.file);
      const expected =
        before !== undefined && each.normalise(hideSecrets(before)) === each.normalise(each.live.text);
      return { ...each, moved: !expected };
    }),
  );
  return { ...comparison, files };
}

function refuseStale({ files, extra }: Comparison): void {
  const stale = files.filter(({ same, moved, local }) => !same && (moved || local === undefined));
  if (stale.length + extra.length === 0) return;
  const error = new AppError('CLIENT-STALE', {
    en: 'Deck applied no changes, because the files below are out of sync. Each one either changed in the cluster after your last "deck config pull", exists only in the cluster, or exists only locally.',
    zh: '未应用任何修改，因为下列文件未同步：它们在上次执行“deck config pull”后已在集群中变更，或仅存在于本地或集群中的一方。',
    seen: [...stale, ...extra].map(({ file }) => file).join('\n'),
    remedy: {
      en: 'Delete any local config files that the cluster does not have. Then run "deck config pull", check the result, and apply your changes again.',
      zh: '请先删除集群中没有的本地配置文件，再执行“deck config pull”，核对后重新应用您的修改。',
    },
  });
  throw failure(error, EXIT.rejected);
}

/** The file on the host keeps its line endings and byte order mark. */
function documentOf({ live: { key, text, hash }, local = '' }: ConfigFile) {
  const lines = text.includes('\r\n') ? plain(local).replaceAll('\n', '\r\n') : plain(local);
  return { key, text: (text.startsWith(BOM) ? BOM : '') + lines, baseHash: hash };
}

/** Records the files that the cluster now has. A run can write them and then fail to restart a node. */
async function recordApplied(directory: string, context: Context, succeeded: boolean): Promise<void> {
  const { lock, files } = await compare(directory, context);
  const applied = files.filter(
    ({ local, live, normalise }) =>
      local !== undefined && normalise(hideSecrets(local)) === normalise(live.text),
  );
  const masked = succeeded ? applied.filter(holdsSecret) : [];
  await writeFiles(
    directory,
    Object.fromEntries(masked.map(({ file, local = '' }) => [file, hideSecrets(local)])),
  );
  for (const { file } of masked)
    context.out.progress({
      en: `Deck rewrote your local file ${file}, replacing the secrets in it with ***.`,
      zh: `已将 ${file} 中的机密信息替换为 ***。`,
    });
  const hashes = Object.fromEntries(applied.map(({ file, liveHash }) => [file, liveHash]));
  await writeLock(directory, { ...lock, files: { ...lock.files, ...hashes } });
}

/** Makes the cluster's files equal to the directory's, or changes nothing. */
export async function apply(directory: string, context: Context): Promise<number> {
  const { out, flags } = context;
  const { restart = 'later', online } = flags;
  if (restart !== 'later' && restart !== 'rolling')
    throw new UsageError({
      en: '--restart must be later or rolling',
      zh: '--restart 只能是 later 或 rolling',
    });
  const comparison = await withBase(await compare(directory, context), flags.base);
  reportDifferences(comparison, context);
  refuseStale(comparison);
  const documents = comparison.files.filter(({ same }) => !same).map(documentOf);
  const input = { documents, restart, online };
  const outcome =
    documents.length === 0
      ? { exitCode: EXIT.ok }
      : await startOperation(
          { clusterId: comparison.clusterId, name: 'configure', input, follow: true },
          context,
        );
  if (!flags['dry-run'])
    await recordApplied(directory, context, outcome.exitCode === EXIT.ok).catch((error: unknown) => {
      // The exit code reports the run. The next pull brings the lock file up to date.
      if (!(error instanceof Failure)) throw error;
      out.problem(error.problem);
    });
  return finish(outcome, context);
}
