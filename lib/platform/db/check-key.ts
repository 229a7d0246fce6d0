import 'server-only';
import { env } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { finishRotation, keyIdOf, KEY_MARK as MARK } from '@/lib/platform/secrets/key-file';
import { derivedKey, keyExists, keyFile } from '@/lib/platform/secrets/seal';
import { db } from './client';
import { Prisma } from './generated/client';
import { writeSetting } from './write-setting';

/** The schema names every encrypted column `…Sealed`. */
const sealedColumns = Object.values(Prisma.ModelName).flatMap((model) =>
  Object.keys(Prisma[`${model}ScalarFieldEnum`])
    .filter((column) => column.endsWith('Sealed'))
    .map((column) => ({ model, column })),
);

type Countable = { count(args: { where: object }): Promise<number> };

async function holdsSecrets(): Promise<boolean> {
  // A cluster's specs, config files and plans may hold encrypted values too.
  if ((await db().cluster.count()) > 0) return true;
  for (const { model, column } of sealedColumns) {
    const table = Reflect.get(db(), model.charAt(0).toLowerCase() + model.slice(1)) as Countable;
    if ((await table.count({ where: { [column]: { not: '' } } })) > 0) return true;
  }
  return false;
}

/**
 * Throws SECRET-KEY, SECRET-KEY-MISSING or SECRET-KEY-OTHER if the database has secrets that the key file, or a
 * newly generated one, could not decrypt. DECK_NEW_KEY=1 allows the mismatch.
 */
export async function refuseOtherKey(): Promise<void> {
  const known = await db().setting.findUnique({ where: { key: MARK } });
  finishRotation(keyFile(), known?.value);
  const mayDiffer = env().DECK_NEW_KEY === '1' || !(await holdsSecrets());
  const id = known ? ` ${keyIdOf(String(known.value))}` : '';
  if (!keyExists() && !mayDiffer)
    throw new AppError('SECRET-KEY-MISSING', {
      en: `Deck’s own database contains encrypted secrets, but the encryption key file is missing. Put your copy of the key${id} at ${keyFile()}.`,
      zh: `数据库中有加密保存的机密信息，但密钥文件不存在。请将密钥${id} 的副本放到 ${keyFile()}。`,
    });
  const value = derivedKey('mark');
  if (known?.value === value) return;
  if (known && !mayDiffer)
    throw new AppError('SECRET-KEY-OTHER', {
      en: `The key file does not match the secrets in the database. Put your copy of the key${id} at ${keyFile()}. If that key is lost, restore a backup of Deck whose key you have. As a last resort, start Deck once with DECK_NEW_KEY=1 and enter all stored passwords and SSH keys again.`,
      zh: `密钥文件与数据库中加密的机密信息不匹配。请将密钥${id} 的副本放到 ${keyFile()}；如已丢失，请恢复一份密钥仍在的 Deck 备份。别无他法时，再以 DECK_NEW_KEY=1 启动一次 Deck，并重新录入所有已保存的密码和 SSH 密钥。`,
    });
  await writeSetting(db(), MARK, value);
}
