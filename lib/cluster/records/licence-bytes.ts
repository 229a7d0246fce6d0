import { AppError } from '@/lib/core/errors/errors';
import { sha256 as hashOf } from '@/lib/core/hashes/sha256';
import { sources } from './sources';

/** Returns the content of a stored licence. Throws LICENCE-CHANGED if it differs from the planned one. */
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
    zh: '生成本次操作的计划后，Deck 中保存的授权许可文件已发生变化。',
    seen: `expected ${sha256}, seen ${found}`,
    remedy: { en: 'Start the operation again.', zh: '请重新发起操作。' },
  });
}
