import type { Text } from '@/lib/core/text';
import type { Plan } from './plan';

export interface ResultLink {
  label: Text;
  /** Below the cluster's address. */
  path: string;
}

/** The input of one `table-restore`. */
export interface RestoreOffer {
  pointId: string;
  database: string;
  table: string;
  partitions: string[];
}

export interface WayBack {
  text: Text;
  restores: RestoreOffer[];
  /** Copies of partitions in `notHeld`, which may lack their last changes. */
  older: RestoreOffer[];
  /** The dropped partitions that no restore point is known to hold as they were. */
  notHeld: { table: string; partitions: string[] }[];
}

/** What a run that succeeded has achieved, and what to do next. */
export interface RunResult {
  text: Text;
  advice?: Text | undefined;
  /** What it has left for later, such as restarts. */
  pending?: Text | undefined;
  /** The tables that it restored. `rows` is absent if the run did not record them. */
  tables?: { database: string; name: string; rows?: number | undefined }[];
  /** Where the partitions that it dropped are now. */
  dropped?: WayBack | undefined;
  /** Clients must connect to other addresses than before. */
  addressesChanged?: boolean;
  /** The first is the next step. */
  links: [ResultLink, ...ResultLink[]];
}

/** Returns what a run's stored facts add to the plain result of its kind. Older runs may have stored none. */
export type DescribeResult = (run: {
  id: string;
  clusterId: string;
  plan: Plan;
}) => Promise<Partial<RunResult> | undefined>;

const link = (path: string, en: string, zh: string): ResultLink => ({ path, label: { en, zh } });

/** The pages to which a result leads. */
export const to = {
  overview: link('', 'Go to Overview', '前往概览'),
  wizard: link('', 'Continue in the wizard', '返回部署向导'),
  remains: link('', 'See what is left', '查看遗留内容'),
  health: link('/health', 'Go to Health', '前往健康检查'),
  tables: link('/data', 'Go to Tables', '前往库表'),
  query: link('/query', 'Open the query workspace', '打开查询工作区'),
  replicas: link('/data/replicas', 'Go to Replicas', '前往副本页面'),
  protection: link('/backups/tables', 'Go to Protection', '前往保护状态'),
  points: link('/backups/points', 'Go to Restore points', '前往恢复点'),
  drills: link('/backups/drills', 'Go to Drills', '前往恢复演练'),
  offsite: link('/backups/offsite', 'Go to Off-site', '前往异地副本'),
  metadata: link('/backups', 'Go to Metadata', '前往元数据备份'),
  revisions: link('/config/revisions', 'Go to Revisions', '前往修订记录'),
  plugins: link('/plugins', 'Go to Plugins', '前往插件'),
  scaling: link('/config/setup', 'Go to Scaling', '前往扩缩容'),
  upgrade: link('/upgrade', 'Go to the upgrade', '前往升级页面'),
  compatibility: link('/upgrade/compatibility', 'See the results', '查看结果'),
  licence: link('/licence', 'Go to Licence', '前往授权许可'),
  services: link('/services', 'Go to Services', '前往系统服务'),
  move: link('/move', 'Continue the move', '继续迁移'),
} satisfies Record<string, ResultLink>;
