import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { licenceDaysLeft } from '@/lib/core/time/licence-days';
import { parseLicence } from '@/lib/inventory/licences/parse';
import { withZip } from './zip-entries';

/** Larger than any licence, so that the parser rejects a longer file. */
const MAX_BYTES = 100_000;

/** Returns the error for a package whose licence Deck cannot use. */
export const noPackageLicence = (why: Text): AppError =>
  new AppError('LICENCE-NOT-IN-PACKAGE', {
    ...why,
    remedy: {
      en: 'Upload a dolphindb.lic, or the zip of a current DolphinDB release.',
      zh: '请上传 dolphindb.lic，或上传 DolphinDB 当前版本的 ZIP 安装包。',
    },
  });

/** Returns the licence file in a package. Throws LICENCE-NOT-IN-PACKAGE if it is missing, damaged or expired. */
export async function licenceInZip(path: string, name: string): Promise<Buffer> {
  const bytes = await withZip(path, async ({ entries, head }) => {
    const entry = entries.get('server/dolphindb.lic');
    return entry && head(entry, MAX_BYTES);
  });
  if (!bytes) throw noPackageLicence({ en: `${name} contains no licence.`, zh: `${name} 中没有授权许可。` });
  const expiration = expirationOf(bytes, name);
  if ((licenceDaysLeft(expiration, new Date()) ?? 0) >= 0) return bytes;
  throw noPackageLicence({
    en: `The licence in ${name} expired on ${expiration}.`,
    zh: `${name} 中的授权许可已于 ${expiration} 过期。`,
  });
}

function expirationOf(bytes: Buffer, name: string): string {
  try {
    return parseLicence(bytes).expiration;
  } catch {
    throw noPackageLicence({ en: `The licence in ${name} is damaged.`, zh: `${name} 中的授权许可已损坏。` });
  }
}
