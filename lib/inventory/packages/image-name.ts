import { AppError } from '@/lib/core/errors/errors';
import { isImage } from '@/lib/core/topology/compose';
import { isVersion, type PackageVariant } from './name';

/** The fields of an image name. */
export interface ImageName {
  version: string;
  /** null = the ordinary build. */
  variant: PackageVariant | null;
}

const TAG = /:([\w.-]+)(?:@sha256:[0-9a-f]{64})?$/;
const VERSION = /^v?(\d+(?:\.\d+)+)(?:[-_.]([a-z].*))?$/i;

/** Parses an image name whose tag gives the version, as in `dolphindb/dolphindb:v3.00.5`. Throws IMAGE-NAME. */
export function parseImageName(name: string): ImageName {
  const [, version = '', build = ''] = VERSION.exec(TAG.exec(name)?.[1] ?? '') ?? [];
  if (isImage(name) && isVersion(version)) {
    const variant = /^(ABI|JIT)\b/i.exec(build)?.[1]?.toUpperCase() as PackageVariant | undefined;
    return { version, variant: variant ?? null };
  }
  throw new AppError('IMAGE-NAME', {
    en: 'Deck cannot read a version from the image tag.',
    zh: '无法从镜像标签识别版本。',
    seen: name.slice(0, 300),
    remedy: {
      en: 'Use an image tag like v3.00.5. If you built the image yourself, add such a tag with the docker tag command.',
      zh: '请使用形如 v3.00.5 的标签；自有镜像可用 docker tag 添加标签。',
    },
  });
}

/** Returns the full image name when the user typed only a tag or version. */
export function imageIn(repository: string, typed: string): string {
  if (/[:/]/.test(typed)) return typed;
  return `${repository}:${/^\d/.test(typed) ? 'v' : ''}${typed}`;
}
