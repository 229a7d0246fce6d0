import { AppError } from '@/lib/errors';
import { sha256 as hashOf } from '@/lib/sha256';
import { sources } from './sources';

/** Returns the content of a stored licence; throws LICENCE-CHANGED when it is not the one that was planned. */
export async function licenceBytes({
  licenceId,
  sha256,
}: {
  licenceId: string;
  sha256: string;
}): Promise<Buffer> {
  const content = await sources().licenceContent(licenceId);
  const found = hashOf(content);
  if (found === sha256) return content;
  throw new AppError('LICENCE-CHANGED', {
    en: 'The licence file stored in Deck has changed since this operation was planned.',
    zh: '已存储的授权许可与计划中的不一致。',
    seen: `expected ${sha256}, seen ${found}`,
    remedy: { en: 'Start the operation again.', zh: '请重新发起操作。' },
  });
}
