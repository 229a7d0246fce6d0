import { isIP } from 'node:net';
import { canBeOwn } from '@/lib/cluster/records/layout';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { Location } from './schemas';

export const directoryRule: Text = {
  en: 'Enter the absolute path of a dedicated directory, such as /data/backups. Use only ASCII characters and no spaces.',
  zh: '请填写独立目录的绝对路径，不含空格和非 ASCII 字符，例如 /data/backups。',
};

/** As for an installation, but hidden directories such as `.deck` are allowed. */
export const isBackupDirectory = (path: string): boolean => canBeOwn(path.replace(/\/\.(?=\w)/g, '/_'));

function demand(field: string, condition: unknown, text: Text): asserts condition {
  if (!condition)
    throw new AppError('OFFSITE-LOCATION', { ...text, fields: { [`location.${field}`]: text } });
}

/** Returns a location in normalized form. Throws OFFSITE-LOCATION. */
export function checkLocation(location: Location): Location {
  if (location.kind === 'host') {
    const directory = location.directory.replace(/\/+$/, '');
    demand('directory', isBackupDirectory(directory), directoryRule);
    return { ...location, directory };
  }
  const address = location.endpoint.includes('://') ? location.endpoint : `https://${location.endpoint}`;
  const url = URL.canParse(address) ? new URL(address) : undefined;
  demand('endpoint', url && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/`, {
    en: 'Enter the endpoint without a path. Example: https://s3.example.com:9000.',
    zh: '请填写不带路径的 Endpoint，例如 https://s3.example.com:9000。',
  });
  demand('bucket', /^[a-z0-9][a-z0-9._-]{2,}$/i.test(location.bucket), {
    en: 'Enter only the name of the bucket, such as dolphindb-backups.',
    zh: '请只填写存储桶名称，例如 dolphindb-backups。',
  });
  const folders = location.prefix.split('/').filter(Boolean);
  demand(
    'prefix',
    folders.every((name) => /^[\w-][\w.-]*$/.test(name)),
    {
      en: 'Use only ASCII letters, digits and _ - . / in the prefix. A folder name cannot start with a full stop.',
      zh: '前缀只能包含英文字母、数字和 _ - . /，且目录名不能以点开头。',
    },
  );
  const isRegion = /^[\w-]*$/.test(location.region);
  demand(isRegion ? 'accessKey' : 'region', isRegion && /^[!-~]+$/.test(location.accessKey), {
    en: 'Enter the region and the access key without spaces or non-ASCII characters.',
    zh: '请填写区域和 Access Key，其中不能包含空格或非 ASCII 字符。',
  });
  // An IP address has no subdomains.
  const pathStyle = location.pathStyle || isIP(url.hostname.replace(/[[\]]/g, '')) > 0;
  const region = location.region || 'us-east-1';
  return { ...location, endpoint: url.origin, prefix: folders.join('/'), region, pathStyle };
}
