import { UnpackArgs } from '@/lib/cluster/installations/args';
import { claim } from '@/lib/cluster/installations/claim';
import { hashesOf, hashOf } from '@/lib/cluster/installations/hash';
import { isUnpacked, type Marker, writeMarker } from '@/lib/cluster/installations/marker';
import { ownMarkerIn, run, succeeds, tryLong } from '@/lib/cluster/installations/on-host';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { hostAction } from '@/lib/cluster/installations/remote';
import { otherPackage, replaceable } from '@/lib/cluster/installations/replace';
import { VACATED_FILE } from '@/lib/core/commands/contents';
import { mergeFunction } from '@/lib/core/commands/merge';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import type { HostContext } from '@/lib/runs/action';

/** The files that identify a zip as a DolphinDB package. */
const LAYOUT = ['dolphindb', 'dolphindb.dos', 'clusterDemo/startController.sh', 'clusterDemo/startAgent.sh'];

function unzipCommand(zip: string, temporary: string): string {
  const at = (name: string) => quote(`${temporary}/server/${name}`);
  return [
    `rm -rf ${quote(temporary)}`,
    // 1 = warnings only, such as a time stamp that cannot be kept
    `unzip -q -o ${quote(zip)} -d ${quote(temporary)} >&2; [ $? -le 1 ] || exit 4`,
    ...LAYOUT.map((name) => `[ -s ${at(name)} ] || { echo ${quote(`server/${name}`)}; exit 5; }`),
    `chmod +x ${at('dolphindb')}`,
    `mkdir -p ${at('clusterDemo/config')} ${at('clusterDemo/data')} ${at('clusterDemo/log')}`,
  ].join('\n');
}

const wasVacated = (dir: string): string => shell`[ -f ${`${dir}/${VACATED_FILE}`} ]`;

/** The server directory is created by a single rename, so it is either complete or absent. One that a destroyed cluster left keeps its files. */
function pathsCommand(dir: string, temporary: string): string {
  const { programs: server } = pathsOf({ dir });
  const { staging } = ownPathsOf(dir);
  const old = quote(`${staging}/server.old`);
  return [
    `set -e; rm -rf ${old}`,
    mergeFunction('mv -fT "$1" "$2"'),
    `[ ! -e ${quote(server)} ] || ${wasVacated(dir)} || mv -T ${quote(server)} ${old}`,
    shell`merge ${`${temporary}/server`} ${server}; rm -rf ${`${temporary}/server`}`,
    `cd ${quote(temporary)}; for f in * .[!.]*; do [ ! -e "$f" ] || cp -rf "$f" ${quote(dir)}/; done`,
    `rm -rf ${quote(temporary)} ${old}`,
    // leftovers of an interrupted transfer
    `rm -f ${quote(dir)}/..deck.json.deck-* ${quote(staging)}/.*.deck-* ${quote(staging)}/*.part`,
  ].join('\n');
}

function badPackage(address: string, zip: string, en: string, zh: string, seen: string): AppError {
  return new AppError('DEPLOY-BAD-PACKAGE', {
    en: `${zip} on ${address} ${en}.`,
    zh: `${address} 上的 ${zip} ${zh}。`,
    seen,
    remedy: {
      en: 'Upload DolphinDB’s original zip file again, then start the operation again.',
      zh: '请重新上传官方原始的 zip 安装包，然后重新发起操作。',
    },
  });
}

export async function unzip(ctx: HostContext, zip: string, temporary: string): Promise<void> {
  const { exitCode, stdout, seen } = await tryLong(ctx, unzipCommand(zip, temporary), `unzip ${zip}`);
  if (exitCode === 0) return;
  await run(ctx, `rm -rf ${quote(temporary)}`);
  if (mentionsError(seen, 'full')) throw diskFull(ctx.conn.address, temporary, seen);
  if (exitCode === 5)
    throw badPackage(
      ctx.conn.address,
      zip,
      'does not contain a DolphinDB server',
      '不是 DolphinDB server 安装包',
      `missing: ${stdout.trim()}`,
    );
  throw badPackage(ctx.conn.address, zip, 'cannot be unpacked', '无法解压', seen || `exit ${exitCode}`);
}

function diskFull(address: string, path: string, seen: string): AppError {
  return new AppError('DEPLOY-NO-SPACE', {
    en: `${address} ran out of disk space while Deck was writing ${path}.`,
    zh: `写入 ${path} 时，${address} 的磁盘已满。`,
    seen,
    remedy: { en: 'Free up disk space, then resume.', zh: '请清理磁盘后继续执行。' },
  });
}

async function stillUnpacked(ctx: HostContext, marker: Marker, args: UnpackArgs): Promise<boolean> {
  if (!isUnpacked(marker, args.package)) return false;
  const { binary } = pathsOf({ dir: args.dir });
  if ((await hashOf(ctx, binary)) !== marker.package?.binarySha256) return false;
  return succeeds(ctx, `[ -x ${quote(binary)} ]`);
}

async function mayReplace(ctx: HostContext, args: UnpackArgs, marker: Marker): Promise<void> {
  if (await replaceable(ctx, args)) return;
  if (!marker.package && (await succeeds(ctx, wasVacated(args.dir)))) return;
  const found = marker.package ?? {
    fileName: 'an unknown package',
    version: '',
    variant: '',
    sha256: '',
    binarySha256: '',
  };
  throw otherPackage(ctx.conn.address, args.dir, found, args.package);
}

/** Unpacks the package into a temporary directory, checks the result and renames it into place. */
export const unpackPackage = hostAction<UnpackArgs>({
  name: 'unpack-package',
  impact: 'disruptive',
  args: UnpackArgs,
  needs: () => [{ programs: ['unzip'] }],
  describe({ dir, zip }) {
    const temporary = `${ownPathsOf(dir).staging}/unpack`;
    return {
      commands: [
        shell`unzip -q -o ${zip} -d ${temporary}`,
        shell`chmod +x ${temporary}/server/dolphindb`,
        shell`mv -T ${temporary}/server ${pathsOf({ dir }).programs}`,
        shell`# record package and SHA-256 of dolphindb in ${ownPathsOf(dir).marker}`,
      ],
    };
  },
  async check(ctx, args) {
    const marker = await ownMarkerIn(ctx, args.dir, args);
    return marker && (await stillUnpacked(ctx, marker, args)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { dir, zip, package: pkg } = args;
    const { binary } = pathsOf({ dir });
    const marker = await claim(ctx, dir, args);
    await mayReplace(ctx, args, marker);
    const temporary = `${ownPathsOf(dir).staging}/unpack`;
    await unzip(ctx, zip, temporary);
    const fresh = `${temporary}/server/dolphindb`;
    const hashes = await hashesOf(ctx, [zip, fresh]);
    const sha256 = hashes.get(zip) ?? '';
    const binarySha256 = hashes.get(fresh) ?? '';
    if (pkg.sha256 && sha256 !== pkg.sha256)
      throw badPackage(ctx.conn.address, zip, 'has changed on the host', '在主机上已被改动', sha256);
    await run(ctx, pathsCommand(dir, temporary), 'move into place');
    const { fileName, version, variant } = pkg;
    await writeMarker(ctx, dir, {
      ...marker,
      package: { fileName, version, variant, sha256, binarySha256 },
    });
    ctx.log(`${binary}: SHA-256 ${binarySha256}`);
  },
});
