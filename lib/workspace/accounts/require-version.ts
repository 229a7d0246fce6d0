import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { hasArrived, type Since } from '@/lib/protocols/dolphindb/releases';

/** Throws ACCOUNT-VERSION if this version of the server lacks a feature. */
export function requireVersion(version: string, since: Since | undefined, what: Text): void {
  if (!since || hasArrived(version, since)) return;
  const line = version.split('.').slice(0, 2).join('.');
  const first = since.find((release) => release >= line) ?? since.at(-1);
  throw new AppError('ACCOUNT-VERSION', {
    en: `${what.en} needs DolphinDB ${first} or later. This server runs ${version}.`,
    zh: `${what.zh}需要 DolphinDB ${first} 及以上版本，该服务器的版本为 ${version}。`,
    remedy: { en: 'Upgrade DolphinDB if you need this.', zh: '如需此功能，请升级 DolphinDB。' },
  });
}
