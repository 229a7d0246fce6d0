import { finding } from '@/lib/core/findings/make-finding';
import { configFileOf } from '@/lib/core/topology/roles';
import type { InspectedFinding, NodeName } from './types';

const NEARLY_FULL = 0.9;
const HIGHEST_LIMIT = 65_535;

export interface Connections extends NodeName {
  role: string;
  open: number;
  limit: number;
}

export function connectionFindings({ alias, host, role, open, limit }: Connections): InspectedFinding[] {
  if (open < limit * NEARLY_FULL) return [];
  const raised = Math.min(HIGHEST_LIMIT, Math.max(512, 2 * limit));
  const file = configFileOf({ role });
  const found = finding.warning('INSPECT-CONNECTIONS', {
    en: 'The node uses at least 90% of its connections.',
    zh: '节点的连接数已达到上限的 90% 以上。',
    alias,
    host,
    seen: `connectionNum=${open}, maxConnections=${limit}`,
    why: { en: 'At the limit, new clients cannot connect.', zh: '达到上限后，新的客户端无法连接。' },
    remedy: {
      en: `Set maxConnections=${raised} for this node in ${file}, or close idle sessions under Jobs & sessions.`,
      zh: `请在 ${file} 中为该节点设置 maxConnections=${raised}，或在“作业与会话”中关闭空闲会话。`,
    },
  });
  return [open >= limit ? { ...found, severity: 'error' } : found];
}
