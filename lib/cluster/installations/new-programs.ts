import type { InstalledAt } from '@/lib/cluster/records/node';
import { requireVisible } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { ownPathsOf, pathsOf } from './paths';
import { longRunning, runCheck } from './remote';

/** Where an upgrade stages the new binaries. */
export interface NewPaths {
  root: string;
  /** The unpacked `server`, without the entries that an upgrade keeps. */
  server: string;
  /** `sha256sum` lines of all its files, by paths relative to `server`. */
  manifest: string;
  /** Holds the package's SHA-256; written last. */
  ready: string;
  /** Deck's marker from before the binaries were replaced. */
  oldMarker: string;
}

/** The entries that DolphinDB's own upgrade script does not replace. */
export const KEPT = ['clusterDemo', 'dolphindb.cfg', 'dolphindb.lic', 'startSingle.sh', 'stopSingle.sh'];

/** Returns the paths that an upgrade uses inside an installation. */
export function newPathsOf(dir: string): NewPaths {
  const root = `${ownPathsOf(dir).staging}/upgrade`;
  return {
    root,
    server: `${root}/server`,
    manifest: `${root}/manifest`,
    ready: `${root}/ready`,
    oldMarker: `${root}/marker.old`,
  };
}

/** Returns shell lines that stage a package without `KEPT` and list every file's hash. Exit codes 4 to 6 identify the failure. */
export function unzipLines(dir: string, zip: string): string[] {
  const { root, server, manifest } = newPathsOf(dir);
  const at = (name: string) => quote(`${server}/${name}`);
  return [
    `unzip -q -o ${quote(zip)} 'server/*' -d ${quote(root)} >&2; [ $? -le 1 ] || exit 4`,
    `for f in dolphindb dolphindb.dos; do [ -s ${quote(server)}/$f ] || { echo server/$f; exit 5; }; done`,
    `rm -rf ${KEPT.map(at).join(' ')}`,
    `chmod +x ${at('dolphindb')}`,
    `cd ${quote(server)} && find . -type f -exec sha256sum {} + > ${quote(manifest)} || exit 6`,
    `LC_ALL=C sort -k 2 -o ${quote(manifest)} ${quote(manifest)} || exit 6`,
  ];
}

/** Returns the SHA-256 of the staged package, if there is one. */
export async function readyPackage(ctx: HostContext, dir: string): Promise<string | undefined> {
  const { ready } = newPathsOf(dir);
  const text = (
    await runCheck(
      ctx,
      `${requireVisible(quote(ready))}; [ ! -e ${quote(ready)} ] || cat ${quote(ready)}`,
      `read ${ready}`,
    )
  ).trim();
  return /^[0-9a-f]{64}$/.test(text) ? text : undefined;
}

/** Returns up to ten files that differ from the new package's list, or undefined if there is no list. */
export async function misplaced(ctx: HostContext, at: InstalledAt): Promise<string[] | undefined> {
  const { manifest } = newPathsOf(at.dir);
  const { programs } = pathsOf(at);
  const { exitCode, stdout, stderr } = await ctx.conn.exec(
    `${requireVisible(quote(manifest))}; [ -s ${quote(manifest)} ] || exit 3; cd ${quote(programs)} && LC_ALL=C sha256sum -c --strict --quiet ${quote(manifest)}`,
    { ...longRunning(ctx, 'compare the binaries'), check: false },
  );
  if (exitCode === 3) return undefined;
  const lines = stdout.split('\n').filter(Boolean).slice(0, 10);
  if (exitCode === 0 || lines.length > 0) return lines;
  return [`the comparison did not finish: ${stderr.trim().slice(-300) || `exit ${exitCode}`}`];
}

/** Returns the error for a full disk, with a remedy. */
export function upgradeNoSpace(address: string, seen: string): AppError {
  return new AppError('UPGRADE-NO-SPACE', {
    en: `${address} ran out of disk space.`,
    zh: `${address} 的磁盘已满。`,
    seen,
    remedy: {
      en: 'Free up disk space, then resume or roll back.',
      zh: '请清理磁盘后继续执行，或回退。',
    },
  });
}
