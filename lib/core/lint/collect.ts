import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { some } from './finding-parts';
import type { Process } from './model';

/**
 * Checks each node. If one line causes the same problem for several nodes, returns a single finding that names them
 * all.
 */
export function collect(nodes: readonly Process[], check: (node: Process) => Iterable<Finding>): Finding[] {
  const notes = nodes.flatMap((node) => [...check(node)].map((finding) => ({ ...finding, node })));
  const groups = groupBy(
    notes,
    ({ rule, file, line, message }) => `${rule}\n${file}\n${line}\n${message.en}`,
  );
  return [...groups.values()].map((group) => {
    const [{ node, ...first }] = group;
    const names = some(group.map((each) => each.node.alias));
    const message = { en: `${first.message.en} (${names.en})`, zh: `${first.message.zh}（${names.zh}）` };
    // An error stays the same one when nodes are added or removed.
    const same = first.severity === 'error' && { matchKey: first.message.en };
    return { ...first, ...same, message, ...(group.length === 1 && { alias: node.alias, host: node.host }) };
  });
}
