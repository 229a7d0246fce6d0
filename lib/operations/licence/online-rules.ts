import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { type LicenceTerms, limitOf } from '@/lib/inventory/licences/terms';

/** The licence types that a running node can load. */
const online = new Set(['commercial', 'free', 'community']);

const limits: { of: (terms: LicenceTerms) => number | null; what: Text }[] = [
  { of: ({ maxNodes }) => maxNodes, what: { en: 'nodes', zh: '节点数' } },
  {
    of: ({ maxMemoryPerNodeGb }) => maxMemoryPerNodeGb,
    what: { en: 'memory per node (GB)', zh: '每节点内存（GB）' },
  },
  { of: ({ maxCoresPerNode }) => maxCoresPerNode, what: { en: 'cores per node', zh: '每节点核数' } },
];

/** Returns the reasons why `updateLicense()` would reject this licence; empty if it needs no restart. */
export function onlineObstacles(loaded: LicenceTerms, candidate: LicenceTerms): Text[] {
  const found: Text[] = [];
  if (loaded.client !== candidate.client)
    found.push({
      en: `Different client: ${show(loaded.client)} → ${show(candidate.client)}`,
      zh: `客户名称不同：${show(loaded.client)} → ${show(candidate.client)}`,
    });
  if (loaded.authorization !== candidate.authorization)
    found.push({
      en: `Different licence type: ${show(loaded.authorization)} → ${show(candidate.authorization)}`,
      zh: `授权类型不同：${show(loaded.authorization)} → ${show(candidate.authorization)}`,
    });
  else if (!online.has(candidate.authorization))
    found.push({
      en: `Licences of type “${show(candidate.authorization)}” cannot be updated online (without a restart)`,
      zh: `“${show(candidate.authorization)}”类型的授权许可不支持在线更新`,
    });
  for (const { of, what } of limits) {
    const before = of(loaded);
    const after = of(candidate);
    if (limitOf(after) < limitOf(before))
      found.push({
        en: `The new licence lowers the limit on ${what.en} from ${before ?? '∞'} to ${after}`,
        zh: `新的授权许可降低了${what.zh}上限：${before ?? '∞'} → ${after}`,
      });
  }
  if (loaded.bindCpu !== null && candidate.bindCpu !== null && loaded.bindCpu !== candidate.bindCpu)
    found.push({
      en: 'The new licence changes the CPU binding (bindCPU), which takes effect only at startup',
      zh: '新的授权许可更改了 CPU 绑定（bindCPU），该项仅在节点启动时生效',
    });
  return found;
}
