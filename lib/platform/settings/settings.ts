import 'server-only';
import { z } from 'zod';
import { env } from '@/lib/core/env';
import { expecting } from '@/lib/core/input/rule';
import type { Actor } from '@/lib/platform/audit/write';
import { type ConfigurationSettings, configurationSettings } from './configuration';
import { storedSetting, storeSetting } from './store';

/** An http(s) URL that ends in a slash and contains nothing a shell could interpret. */
export const DownloadBase = z
  .url({ protocol: /^https?$/ })
  .max(300)
  .regex(
    /^[A-Za-z0-9:/._~-]+$/,
    expecting(
      { en: 'a web address without spaces or parameters', zh: '不含空格和参数的网址' },
      'https://mirror.example.com/dolphindb/',
    ),
  )
  .transform((base) => (base.endsWith('/') ? base : `${base}/`));

/** An image name without a tag, containing nothing a shell could interpret. */
export const ImageRepository = z
  .string()
  .trim()
  .max(200)
  .regex(
    /^[a-z0-9][a-z0-9._/:-]*[a-z0-9]$/,
    expecting(
      { en: 'an image name in lower case, without a tag', zh: '不带标签的小写镜像名' },
      'dolphindb/dolphindb',
    ),
  )
  .refine((name) => !/:[^/]*$/.test(name));

const key = 'download-base';
const imagesKey = 'image-repository';

/** Returns the base URL for package downloads, DolphinDB's by default. */
export async function downloadBase(): Promise<string> {
  return DownloadBase.catch(env().DECK_DOWNLOAD_BASE).parse(await storedSetting(key));
}

/** Returns the repository for images added by tag, DolphinDB's by default. */
export async function imageRepository(): Promise<string> {
  return ImageRepository.catch('dolphindb/dolphindb').parse(await storedSetting(imagesKey));
}

/** Stores the repository from which hosts pull images. */
export async function saveImageRepository(repository: string, actor: Actor): Promise<void> {
  await storeSetting(imagesKey, repository, actor, {
    before: { imageRepository: await imageRepository() },
    after: { imageRepository: repository },
  });
}

/** Stores the address from which hosts download packages. */
export async function saveDownloadBase(base: string, actor: Actor): Promise<void> {
  await storeSetting(key, base, actor, {
    before: { downloadBase: await downloadBase() },
    after: { downloadBase: base },
  });
}

export interface GeneralSettings extends ConfigurationSettings {
  downloadBase: string;
  imageRepository: string;
}

export const generalSettings = async (): Promise<GeneralSettings> => ({
  downloadBase: await downloadBase(),
  imageRepository: await imageRepository(),
  ...(await configurationSettings()),
});
