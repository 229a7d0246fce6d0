import type { Locale, Text } from '@/lib/core/text';

/** The manual page of each console page, and the anchor of its section. The first pattern that matches wins. */
const PAGES: [pattern: RegExp, page: string, anchor?: Text][] = [
  [/\/(backups|settings)\/offsite/, 'offsite-backups'],
  [/^\/clusters\/take-over/, 'take-over'],
  [/^\/(clusters\/new|packages)/, 'getting-started'],
  [/^\/clusters\/[^/]+\/health\/reports/, 'health', { en: 'health-reports', zh: '健康报告' }],
  [
    /^\/clusters\/[^/]+\/health\/support/,
    'troubleshooting',
    { en: 'support-bundle-and-stack-traces', zh: '诊断包与堆栈' },
  ],
  [/^\/clusters\/[^/]+\/health/, 'health'],
  [/^\/clusters\/[^/]+\/config\/setup/, 'scaling'],
  [/^\/clusters\/[^/]+\/config/, 'configuration'],
  [/^\/clusters\/[^/]+\/data\/replicas/, 'scaling', { en: 'replicas', zh: '副本' }],
  [/^\/clusters\/[^/]+\/(query|accounts|data)/, 'query-and-accounts'],
  [/^\/clusters\/[^/]+\/services/, 'start-stop'],
  [/^\/clusters\/[^/]+\/logs/, 'monitoring', { en: 'logs-and-diagnosis', zh: '日志与诊断' }],
  [/^\/clusters\/[^/]+\/backups\/(tables|points)/, 'backups', { en: 'table-backups', zh: '库表备份' }],
  [/^\/clusters\/[^/]+\/backups\/drills/, 'table-restore'],
  [/^\/clusters\/[^/]+\/backups/, 'metadata-backups'],
  [/^\/clusters\/[^/]+\/licence/, 'plugins', { en: 'replace-a-licence', zh: '更换授权许可' }],
  [/^\/clusters\/[^/]+\/plugins/, 'plugins'],
  [/^\/clusters\/[^/]+\/streams/, 'monitoring', { en: 'streams', zh: '流数据' }],
  [/^\/clusters\/[^/]+\/move/, 'standalone', { en: 'move-to-a-cluster', zh: '迁移到集群' }],
  [/^\/clusters\/[^/]+\/(upgrade\/)?compatibility/, 'compatibility'],
  [/^\/clusters\/[^/]+\/upgrade/, 'upgrade'],
  [/\/runs\/(change-control|requests)/, 'change-control'],
  [/^(\/clusters\/[^/]+)?\/runs/, 'concepts'],
  [/^\/clusters/, 'monitoring'],
  [/^\/hosts/, 'hosts'],
  [/^\/alerts/, 'alerts'],
  [/^\/settings\/tokens/, 'api'],
  [/^\/(forbidden|settings\/users)/, 'security', { en: 'roles-and-access', zh: '角色与访问控制' }],
  [/^(\/settings)?\/audit/, 'security'],
  [/^\/settings\/(sign-in|two-factor|account)/, 'security', { en: 'sign-in', zh: '登录' }],
  [/^\/settings/, 'running-deck'],
];

/** Returns the address in the manual that explains the console page with this path. */
export function manualPageFor(path: string, locale: Locale): string | undefined {
  const [, page, anchor] = PAGES.find(([pattern]) => pattern.test(path)) ?? [];
  return page && `/manual/${page}${anchor ? `#${encodeURIComponent(anchor[locale])}` : ''}`;
}
