import { z } from 'zod';
import { AppError } from '@/lib/core/errors';
import { defineRoute } from '@/lib/identity/auth/route';
import { parsePackageName } from '@/lib/inventory/packages/name';
import { acceptUpload } from '@/lib/inventory/packages/packages';
import { receiveFile } from '@/lib/inventory/packages/receive';
import { isSavedImage } from '@/lib/inventory/packages/saved-image';

/** Receives a package as the raw request body, streamed to disk; the name comes in the query. */
export const POST = defineRoute(
  'operator',
  z.object({ name: z.string().max(300) }),
  async ({ name }, { request, actor }) => {
    if (!isSavedImage(name)) parsePackageName(name);
    if (!request.body)
      throw new AppError('UPLOAD-EMPTY', { en: 'The upload is empty.', zh: '上传内容为空。' });
    const length = request.headers.get('content-length');
    const received = await receiveFile(request.body, length ? Number(length) : undefined);
    return { id: await acceptUpload(received, name, actor) };
  },
  { raw: true, exempt: 'deck-only' },
);
