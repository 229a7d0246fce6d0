import { expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import type { Context } from '../context';
import { EXIT, failure } from '../failure';
import { query } from './main';

const unknown = failure(new AppError('NOT-FOUND', { en: 'No cluster.', zh: '无集群。' }), EXIT.usage);
const ask = (word: string): Promise<number> =>
  query(word, {
    api: { cluster: () => Promise.reject(unknown) },
    flags: {},
    args: [word],
  } as unknown as Context);

test('a script without a cluster is not called missing', async () => {
  await expect(ask('select * from t')).rejects.toThrow('give the cluster before the script');
  await expect(ask('prdo')).rejects.toBe(unknown);
});
