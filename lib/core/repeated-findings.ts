import type { Finding } from './finding';
import { groupBy } from './group-by';

/** Returns a key that two findings share only if they differ in nothing but their node and host. */
function sameness(finding: Finding, at: number): string {
  const { alias, host, severity, accept, fix } = finding;
  if (!alias || severity === 'error' || accept || fix) return String(at);
  const masked = JSON.stringify(finding).replaceAll(alias, '\0');
  return host ? masked.replaceAll(host, '\0') : masked;
}

/** Merges findings that repeat for several nodes into one that lists them. Those that need a response stay separate. */
export function mergeRepeats(findings: Finding[]): Finding[] {
  const keyed = findings.map((finding, at) => ({ finding, key: sameness(finding, at) }));
  return [...groupBy(keyed, ({ key }) => key).values()].map(([first, ...others]) => {
    if (others.length === 0) return first.finding;
    const nodes = others.map(({ finding: { alias, host } }) => (host ? `${alias} (${host})` : alias));
    const { why } = first.finding;
    const en = `The same applies to ${nodes.join(', ')}. ${why?.en ?? ''}`.trim();
    return { ...first.finding, why: { en, zh: `以下节点同样如此：${nodes.join('、')}。${why?.zh ?? ''}` } };
  });
}
