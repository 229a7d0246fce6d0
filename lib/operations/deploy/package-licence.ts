import 'server-only';
import { existsSync } from 'node:fs';
import { isAppError } from '@/lib/core/errors/errors';
import { licenceDaysLeft } from '@/lib/core/time/licence-days';
import { addLicence, listLicences } from '@/lib/inventory/licences/licences';
import { licenceInZip, noPackageLicence } from '@/lib/inventory/packages/own-licence';
import { uploadedFile } from '@/lib/inventory/packages/receive';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';

/** Returns the licence file in a stored package. Throws LICENCE-NOT-IN-PACKAGE. */
export async function packageLicence(id: string | null | undefined): Promise<Buffer> {
  const found = id ? await db().package.findUnique({ where: { id } }) : null;
  if (!found) throw noPackageLicence({ en: 'No package is chosen yet.', zh: '尚未选择安装包。' });
  const { fileName, image, source, sha256 } = found;
  const path = !image && source === 'upload' && sha256 && (await uploadedFile(sha256));
  if (path && existsSync(path)) return licenceInZip(path, fileName);
  throw noPackageLicence({
    en: `Deck has no copy of ${fileName}, so it cannot read the licence inside.`,
    zh: `Deck 中没有 ${fileName} 的文件，无法读取其中的授权许可。`,
  });
}

/** Stores a package's licence and returns its id. Throws LICENCE-NOT-IN-PACKAGE. */
export async function addPackageLicence(packageId: string | null | undefined, actor: Actor): Promise<string> {
  return addLicence(
    { fileName: 'dolphindb.lic', bytes: await packageLicence(packageId), bundled: true },
    actor,
  );
}

/**
 * Returns the licence for a wizard draft with this package. The package's own is the default, unless Deck has a
 * valid uploaded one: then the user chooses, because the community licence would shrink the cluster.
 */
export async function defaultLicence(
  packageId: string | null | undefined,
  current: string | null,
  actor: Actor,
): Promise<string | null> {
  const uploaded = (await listLicences()).filter(({ bundled }) => !bundled);
  const hasOther = uploaded.some(({ id, expiration }) =>
    current ? id === current : (licenceDaysLeft(expiration, new Date()) ?? 0) >= 0,
  );
  if (hasOther) return current;
  return addPackageLicence(packageId, actor).catch((error: unknown) => {
    // The Licence step shows the reason.
    if (isAppError(error)) return null;
    throw error;
  });
}
