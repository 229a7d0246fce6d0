import { parseKey } from '@/lib/platform/secrets/cipher';
import { readSecret } from './client/secret-source';
import { UsageError } from './usage-error';

/** Returns the key in the file of `--key-file`. */
export async function keyIn(file: string): Promise<Buffer> {
  const key = parseKey(await readSecret({ file }, '--key-file'));
  if (key) return key;
  throw new UsageError({
    en: '--key-file: the file is not a key of Deck, which is one line of 44 characters that ends in "="',
    zh: '--key-file：该文件不是 Deck 的密钥。密钥只有一行，共 44 个字符，以“=”结尾',
  });
}
