import { roleNames } from '@/lib/core/access/roles';
import { actorName } from '@/lib/core/format/actor-name';
import type { Text } from '@/lib/core/text';

/** Labels of the fixed values that Deck itself stores in details. */
const stored: Record<string, Text> = {
  manual: { en: 'manual', zh: '手动' },
  scheduled: { en: 'scheduled', zh: '定时' },
  upgrade: { en: 'before an upgrade', zh: '升级前' },
  restore: { en: 'before a restore', zh: '恢复前' },
  stopped: { en: 'nodes stopped', zh: '节点已停止' },
  quiet: { en: 'while running', zh: '运行中' },
  hashes: { en: 'hashes', zh: '校验哈希' },
  proof: { en: 'restored to a scratch directory', zh: '恢复到临时目录' },
};
const ofBackups = new Set(['kind', 'consistency', 'how']);

const roles: Record<string, Text> = {
  ...roleNames,
  none: { en: 'Selected clusters only', zh: '仅限指定集群' },
};

const people = new Set(['user', 'requester', 'approver']);

/** Translates the words that Deck itself put into a detail. Other values are returned unchanged. */
export function ownWord(action: string, key: string, value: unknown): unknown {
  if (people.has(key) && typeof value === 'string') return actorName(value);
  if (action.startsWith('user.') && key === 'role') return roles[String(value)] ?? value;
  return (action.startsWith('backup.') && ofBackups.has(key) && stored[String(value)]) || value;
}
