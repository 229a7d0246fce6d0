import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';

/** The default remedies of these rules name a cluster's files or pages. */
const REMEDIES: Record<string, Text> = {
  'V-NET-04': {
    en: 'Set enableHTTPS=true, or remove enableRpcSSL.',
    zh: '请设置 enableHTTPS=true，或删除 enableRpcSSL。',
  },
  'V-PTH-14': {
    en: 'Before you start the server, point tempResultsSpillDir to an empty directory that nothing else uses.',
    zh: '启动节点之前，请将 tempResultsSpillDir 指向专用的空目录。',
  },
  'V-RES-04': {
    en: 'In dolphindb.cfg, set dataSync=1, and set OLAPCacheEngineSize and TSDBCacheEngineSize to at least 1.',
    zh: '请在 dolphindb.cfg 中设置 dataSync=1，并将 OLAPCacheEngineSize 和 TSDBCacheEngineSize 设为至少 1。',
  },
  'V-STR-07': {
    en: 'In dolphindb.cfg, set maxPubConnections above 0, such as 64.',
    zh: '请在 dolphindb.cfg 中将 maxPubConnections 设为大于 0 的值，例如 64。',
  },
  'V-TOP-05': {
    en: 'Write the address as host:port:alias, such as localSite=localhost:8848:local8848.',
    zh: '请按 host:port:alias 的格式填写，例如 localSite=localhost:8848:local8848。',
  },
};

/** Returns the finding with a remedy that fits a standalone server. */
export function withServerRemedy(found: Finding): Finding {
  const remedy = found.remedy ?? REMEDIES[found.rule];
  return remedy ? { ...found, remedy } : found;
}
