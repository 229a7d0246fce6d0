import 'server-only';
import { isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { parseLicence } from '@/lib/inventory/licences/parse';
import { parseImageName } from '@/lib/inventory/packages/image-name';
import { parsePackageName, versionName } from '@/lib/inventory/packages/name';
import { registerDownload, registerImage } from '@/lib/inventory/packages/packages';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Package } from '@/lib/platform/db/generated/client';
import { type FoundCluster, imageOf, type NamedInstallation } from './clusters';
import { IMAGE_LICENCE, throughProcess } from './foreign-containers';

const READ_MS = 10_000;

/** Returns the package, adding it first if Deck does not have it; null if it cannot be added. */
async function known(
  find: () => Promise<Package | null>,
  add: () => Promise<unknown>,
): Promise<Package | null> {
  const there = await find();
  if (there) return there;
  try {
    await add();
  } catch (error) {
    if (!isAppError(error)) throw error;
  }
  return find();
}

/**
 * Returns the package or image of the version that a cluster runs, so that it can be upgraded and more hosts can
 * join. It is one that Deck has, or one that hosts download. Returns null if no package can have that version.
 */
export async function packageOf(
  cluster: FoundCluster,
  { version, variant }: { version: string; variant: string },
  actor: Actor,
): Promise<Package | null> {
  const image = imageOf(cluster);
  if (image)
    return known(
      () => db().package.findFirst({ where: { fileName: image, image: true }, orderBy: { source: 'desc' } }),
      () => registerImage({ image }, actor),
    );
  const arch = cluster.installations[0]?.host.arch === 'aarch64' ? 'aarch64' : 'x86_64';
  const where = { version, variant, arch, image: false };
  return known(
    () => db().package.findFirst({ where, orderBy: { source: 'desc' } }),
    () => registerDownload({ version: versionName({ version, variant }), arch }, actor),
  );
}

/** Returns the path of an installation's licence; undefined if it uses the image's. */
function licenceOf({ host, at }: NamedInstallation): string | undefined {
  if (!at.apart) return `${at.programs}/dolphindb.lic`;
  const given = host.processes.find(
    ({ pid, apart }) => apart?.licence && at.started.some((each) => each.pid === pid),
  );
  return given && throughProcess(given.pid, IMAGE_LICENCE);
}

/** Reads the cluster's licence file. Returns a finding instead if it is missing, unreadable or not a licence. */
export async function readLicence({
  installations: [first],
}: FoundCluster): Promise<{ bytes?: Buffer; findings: Finding[] }> {
  const path = first && licenceOf(first);
  if (!first || !path) return { findings: [] };
  const failed = (why: Text) => ({
    findings: [
      finding.warning('TAKE-LICENCE', {
        en: `Deck cannot save a copy of the cluster’s licence file (${path}).`,
        zh: `Deck 无法保存授权许可 ${path} 的副本。`,
        host: first.host.address,
        why,
        remedy: {
          en: 'Install a licence on the cluster’s Maintenance → Licence page before you add hosts.',
          zh: '添加主机之前，请先在集群的“运维 → 授权许可”页安装授权许可。',
          targets: ['page licence'],
        },
      }),
    ],
  });
  try {
    const bytes = await withHost(first.host.id, (conn) => conn.readFile(path, { timeoutMs: READ_MS }));
    if (!bytes) return failed({ en: 'The file does not exist.', zh: '该文件不存在。' });
    parseLicence(bytes);
    return { bytes, findings: [] };
  } catch (error) {
    if (!isAppError(error)) throw error;
    return failed(error.text);
  }
}

/** Reports a version or image that `packageOf` cannot register. Pure. */
export function unknownPackage(
  cluster: FoundCluster,
  found: { version: string; variant: string },
): Finding[] {
  const image = imageOf(cluster);
  try {
    if (image) parseImageName(image);
    else parsePackageName(`DolphinDB_Linux64_V${versionName(found)}.zip`);
    return [];
  } catch (error) {
    if (!isAppError(error)) throw error;
    const name = image ?? versionName(found);
    return [
      finding.warning('TAKE-PACKAGE', {
        en: `No package in Deck matches ${name}, so Deck cannot install this version on new hosts.`,
        zh: `Deck 没有与 ${name} 对应的安装包，无法在新主机上安装该版本。`,
        why: error.text,
      }),
    ];
  }
}
