import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { ITEM_BYTES } from './items';
import type { Survey } from './survey';

const SHOWN = 40;

/** Returns distinct lines as the details of a finding, at most forty. */
export function listed(lines: readonly string[]): string {
  const all = [...new Set(lines)];
  return [...all.slice(0, SHOWN), ...(all.length > SHOWN ? [`… +${all.length - SHOWN}`] : [])].join('\n');
}

function copiedFinding(host: string, surveys: Survey[]): Finding[] {
  const lines = surveys.flatMap(({ copied }) =>
    copied.map(({ path, bytes }) => `${path} (${formatBytes(bytes)})`),
  );
  if (lines.length === 0) return [];
  const message = surveys.some(({ isUncompared }) => isUncompared)
    ? {
        en: `Deck will copy the listed files to ${host}, except for files that are identical to those in the downloaded DolphinDB package`,
        zh: `以下文件将复制到 ${host}；与下载的 DolphinDB 安装包中内容相同的文件除外`,
      }
    : {
        en: `Deck will copy these plugins, modules, scripts and other files to ${host}`,
        zh: `以下插件、模块、脚本等文件将复制到 ${host}`,
      };
  const why = {
    en: 'Deck does not copy system libraries (such as ODBC drivers) or files that your scripts load from other directories.',
    zh: '脚本从其他目录加载的文件以及 ODBC 驱动等系统库不会被复制。',
  };
  return [finding.info('SETUP-FILES', { ...message, host, seen: listed(lines), why })];
}

function hostFindings(host: string, surveys: Survey[]): Finding[] {
  const about = (key: 'leftOut' | 'kept' | 'missing' | 'closed', item: Finding): Finding[] => {
    const lines = surveys.flatMap((each) => each[key]);
    return lines.length > 0 ? [{ ...item, host, seen: listed(lines) }] : [];
  };
  const limit = formatBytes(ITEM_BYTES);
  const certificate = finding.warning('SETUP-FILES-CERTIFICATE', {
    en: `New nodes on ${host} get the HTTPS certificate and private key of an existing node`,
    zh: `${host} 上的新节点将使用现有节点的 HTTPS 证书和私钥`,
    host,
    remedy: {
      en: 'If the copied HTTPS certificate does not cover the new host’s name, replace the certificate after this operation. Then restart the new nodes.',
      zh: '若证书不包含新主机的域名，请在完成后更换证书并重启这些节点。',
    },
  });
  return [
    ...about(
      'closed',
      finding.error('SETUP-FILES-CLOSED', {
        en: `The cluster’s configuration refers to files that Deck must copy to ${host}, but Deck has no permission to create them there`,
        zh: `集群配置引用了以下文件，需要复制到 ${host}，但 Deck 无权在该主机上创建这些文件`,
        remedy: {
          en: 'Do one of the following: copy the listed files to the new host yourself, make their directories writable for the SSH user, or allow that user to use sudo.',
          zh: '请手动复制这些文件，或授予 SSH 用户对其所在目录的写权限，或允许使用 sudo。',
        },
      }),
    ),
    ...about(
      'leftOut',
      finding.warning('SETUP-FILES-LEFT', {
        en: `Deck will not copy the listed paths to ${host}. Deck skips paths that are unreadable or larger than ${limit}. It also skips directories that contain node data, another DolphinDB installation or too many files`,
        zh: `以下路径不会复制到 ${host}。Deck 会跳过无法读取或超过 ${limit} 的路径，以及含有节点数据、另一套 DolphinDB 或文件过多的目录`,
        accept: 'read',
        remedy: {
          en: 'If the nodes need the skipped files or directories, copy them to the new host yourself.',
          zh: '如节点需要这些内容，请手动复制。',
        },
      }),
    ),
    ...about(
      'kept',
      finding.warning('SETUP-FILES-DIFFER', {
        en: `These files already exist on ${host}, but differ from the files that Deck would copy there. Deck will not overwrite them, so nodes added or moved to that host will use the existing files`,
        zh: `${host} 上已存在以下文件，但内容与待复制的文件不同。Deck 不会覆盖，迁入或新增的节点将使用该主机上已有的文件`,
        accept: 'read',
      }),
    ),
    ...about(
      'missing',
      finding.warning('SETUP-FILES-MISSING', {
        en: `The configuration refers to files that Deck could not find. These files will not be copied to ${host}`,
        zh: `未找到配置中引用的以下文件，无法复制到 ${host}`,
      }),
    ),
    ...(surveys.some(({ sharesCertificate }) => sharesCertificate) ? [certificate] : []),
    ...copiedFinding(host, surveys),
  ];
}

/** Returns the review's findings about the files that hosts receive. */
export function surveyFindings(surveys: readonly Survey[]): Finding[] {
  return [...new Set(surveys.map(({ address }) => address))].flatMap((host) =>
    hostFindings(
      host,
      surveys.filter(({ address }) => address === host),
    ),
  );
}
