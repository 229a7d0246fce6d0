import type { RestartNeed } from '@/lib/cluster/revisions/types';
import { groupBy } from '@/lib/core/group-by';

/** Nodes that need a restart, grouped by the parameters that require it. */
export function RestartList({ nodes }: { nodes: RestartNeed[] }) {
  return (
    <ul className="text-sm">
      {[...groupBy(nodes, ({ names }) => names.join(', '))].map(([names, own]) => (
        <li key={names} className="flex flex-wrap gap-x-3">
          {own.map(({ alias }) => (
            <span key={alias} className="font-mono">
              {alias}{' '}
            </span>
          ))}
          <span className="wrap-anywhere text-muted">({names})</span>
        </li>
      ))}
    </ul>
  );
}
