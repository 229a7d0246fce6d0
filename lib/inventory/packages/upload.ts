import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { parsePackageName } from './name';
import { acceptUpload } from './packages';
import { receiveFile } from './receive';
import { isSavedImage } from './saved-image';

/** Streams a request's body to disk and stores it as a package. Returns its id, and throws like `acceptUpload`. */
export async function uploadPackage(request: Request, name: string, actor: Actor): Promise<string> {
  if (!isSavedImage(name)) parsePackageName(name);
  if (!request.body) throw new AppError('UPLOAD-EMPTY', { en: 'The upload is empty.', zh: '上传内容为空。' });
  const length = request.headers.get('content-length');
  const received = await receiveFile(request.body, length ? Number(length) : undefined);
  return acceptUpload(received, name, actor);
}
