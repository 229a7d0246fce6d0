import 'server-only';
import { createHmac } from 'node:crypto';
import type { Started } from '@/lib/change-control/schemas';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { canonicalJson } from '@/lib/core/changes/differences';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { db, type Tx } from '@/lib/platform/db/client';
import { invalidField } from './parse';

const KEPT_MS = 30 * 86_400_000;
export const KEY_PATTERN = /^[ -~]{1,200}$/;

type Start = (also?: (tx: Tx, started: Started) => Promise<void>) => Promise<Started>;

/** Calls `start`, unless the key has already started `request`. `start` must call `also` inside the transaction that stores the run. */
export type Once = (request: unknown, start: Start) => Promise<Started>;

const reused = () =>
  new AppError('IDEMPOTENCY-KEY-REUSED', {
    en: 'This idempotency key was already used for a different request.',
    zh: '该幂等键已用于另一个不同的请求。',
    remedy: {
      en: 'Use a different idempotency key for each new request.',
      zh: '每个新请求请使用新的幂等键。',
    },
  });

interface Keyed {
  key: string | null;
  path: string;
  tokenId: string;
  /** Keys the fingerprint. A request may hold a password, and Deck does not store the token. */
  secret: string;
  onReplay(): void;
}

/** Returns the `once` of one request. A request that starts nothing does not use up its key. */
export function onceFor({ key, path, tokenId, secret, onReplay }: Keyed): Once {
  return async (request, start) => {
    if (key === null) return start();
    if (!KEY_PATTERN.test(key))
      invalidField(['Idempotency-Key'], {
        en: 'Use 1 to 200 ASCII characters, such as deploy-42.',
        zh: '请使用 1 到 200 个 ASCII 字符，例如 deploy-42。',
      });
    const fingerprint = createHmac('sha256', secret)
      .update(canonicalJson([path, request]))
      .digest('hex');
    // A retry waits for the first attempt. The primary key is the guarantee, also between processes.
    return singleton('api-idempotency', keyedMutex)(`${tokenId} ${key}`, async () => {
      const earlier = await db().idempotencyKey.findUnique({ where: { tokenId_key: { tokenId, key } } });
      if (earlier) {
        if (earlier.fingerprint !== fingerprint) throw reused();
        onReplay();
        return earlier.started as Started;
      }
      return start(async (tx, started) => {
        await tx.idempotencyKey.deleteMany({ where: { createdAt: { lt: new Date(Date.now() - KEPT_MS) } } });
        await tx.idempotencyKey.create({ data: { tokenId, key, fingerprint, started } });
      });
    });
  };
}
