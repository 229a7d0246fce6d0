import { AppError, isAppError } from '@/lib/core/errors/errors';
import type { PointFile } from '@/lib/table-backups/restore-points/manifest';

export const hasCode = (error: unknown, ...codes: string[]): error is AppError =>
  isAppError(error) && codes.includes(error.code);

/** True for an error that concerns one file, while the storage itself works. */
export const isUnreadable = (error: unknown): error is AppError =>
  hasCode(error, 'RESTORE-POINT-DAMAGED', 'RESTORE-POINT-NEWER', 'OFFSITE-ARCHIVED');

/** True if the storage does not let Deck change or delete a file. */
export const isProtected = (error: unknown): error is AppError =>
  hasCode(error, 'OFFSITE-DENIED', 'OFFSITE-IMMUTABLE');

export const rejected = (seen: string): AppError =>
  new AppError('OFFSITE-REJECTED', {
    en: 'The object storage rejected a request.',
    zh: '对象存储拒绝了请求。',
    seen,
    remedy: {
      en: 'Check the off-site target’s endpoint, bucket, region and path-style addressing setting. Check that the storage has free space.',
      zh: '请检查该目标的 Endpoint、存储桶、区域和寻址方式，并确认存储还有剩余空间。',
    },
  });

export const denied = (seen: string): AppError =>
  new AppError('OFFSITE-DENIED', {
    en: 'The object storage denied access.',
    zh: '对象存储拒绝访问。',
    seen,
    remedy: {
      en: 'Check the access key, the secret key and their permissions on the bucket. Check that the clock of Deck’s host is correct.',
      zh: '请检查 Access Key、Secret Key 及其对存储桶的权限，并确认 Deck 所在主机的时间准确。',
    },
  });

export const unreachable = (seen: string): AppError =>
  new AppError('OFFSITE-UNREACHABLE', {
    en: 'The off-site storage did not respond, or it returned an unexpected response.',
    zh: '异地存储目标未正常响应。',
    seen,
    remedy: {
      en: 'Check that the storage is running and that Deck can reach it. If the storage uses a private certificate authority, set the NODE_EXTRA_CA_CERTS environment variable for Deck.',
      zh: '请确认存储服务正在运行，且 Deck 可以访问。若存储使用私有 CA，请为 Deck 设置环境变量 NODE_EXTRA_CA_CERTS。',
    },
  });

export const overloaded = (seen: string): AppError =>
  new AppError('OFFSITE-BUSY', {
    en: 'The object storage is overloaded and asked Deck to send fewer requests.',
    zh: '对象存储负载过高，要求 Deck 降低请求频率。',
    seen,
    remedy: {
      en: 'Try again later. If this happens often, set a rate limit on the off-site target or ask the provider for a higher request quota.',
      zh: '请稍后重试。如经常出现，请为该异地存储目标设置限速，或向服务商申请更高的请求配额。',
    },
  });

export const needsHostName = (seen: string): AppError =>
  new AppError('OFFSITE-PATH-STYLE', {
    en: 'This object storage does not accept path-style addressing.',
    zh: '该对象存储不支持路径式寻址。',
    seen,
    remedy: {
      en: 'In the off-site target, clear “Use path-style addressing”. Do not add the bucket to the endpoint.',
      zh: '请在异地存储目标中取消勾选“使用路径式寻址”，且不要把存储桶名称写进 Endpoint。',
      targets: ['field location.pathStyle'],
    },
  });

export const bucketTwice = (bucket: string, endpoint: string, seen: string): AppError =>
  new AppError('OFFSITE-BUCKET-TWICE', {
    en: `The request failed, and the bucket ${bucket} is in both the Bucket field and the endpoint.`,
    zh: `请求失败，且存储桶 ${bucket} 同时出现在“存储桶”和 Endpoint 中。`,
    seen,
    remedy: {
      en: `Enter the endpoint without the bucket, as ${endpoint}, and clear “Use path-style addressing”.`,
      zh: `请将 Endpoint 改为不含存储桶的 ${endpoint}，并取消勾选“使用路径式寻址”。`,
      targets: ['field location.pathStyle'],
    },
  });

export const archived = (seen: string): AppError =>
  new AppError('OFFSITE-ARCHIVED', {
    en: 'The object storage has moved files of this copy to an archive class, where Deck cannot read them.',
    zh: '对象存储已将该副本的文件转为归档存储，Deck 无法读取。',
    seen,
    remedy: {
      en: 'Restore the archived objects in the provider’s console, wait until they are readable, and try again. Remove the lifecycle rule that archives them.',
      zh: '请在服务商的控制台中解冻这些对象，待其可读后重试，并删除将其转为归档存储的生命周期规则。',
    },
  });

export const immutable = (seen: string): AppError =>
  new AppError('OFFSITE-IMMUTABLE', {
    en: 'The bucket’s retention policy does not allow Deck to replace a stored file.',
    zh: '存储桶的合规保留策略不允许 Deck 替换已存储的文件。',
    seen,
    remedy: {
      en: 'Add an off-site target with a different prefix, and choose it in the backup policy.',
      zh: '请添加一个使用其他前缀的异地存储目标，并在备份策略中选用。',
    },
  });

export const full = (where: string, seen: string): AppError =>
  new AppError('OFFSITE-FULL', {
    en: `There is no space left in ${where}.`,
    zh: `${where} 的空间已满。`,
    seen,
    remedy: {
      en: 'Free up or add space there, then resume the run. Do not delete single files of a backup, because backups share them.',
      zh: '请释放或扩充该处的空间，然后继续执行任务。请勿单独删除备份中的文件，各备份之间共用这些文件。',
    },
  });

export const notVerified = (files: PointFile[]): AppError =>
  new AppError('OFFSITE-VERIFY', {
    en: 'Files that Deck wrote to the off-site target were missing or damaged when Deck checked them.',
    zh: '从异地存储目标读回的数据与 Deck 写入的不一致。',
    seen: files
      .slice(0, 10)
      .map(({ path }) => path)
      .join('\n'),
    remedy: {
      en: 'Check the off-site storage and any proxy between Deck and that storage. Then try again.',
      zh: '请检查异地存储，以及 Deck 与该存储之间的代理服务器，然后重试。',
    },
  });
