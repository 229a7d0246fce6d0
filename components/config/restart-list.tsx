import type { RestartNeed } from '@/lib/cluster/revisions/types';

/** Nodes that need a restart, each with the parameters that require it. */
export function RestartList({ nodes }: { nodes: RestartNeed[] }) {
  return (
    <ul className="max-h-40 overflow-auto text-[13px]">
      {nodes.map(({ alias, names }) => (
        <li key={alias}>
          <span className="font-mono">{alias}</span>{' '}
          <span className="break-all text-muted">{names.join(', ')}</span>
        </li>
      ))}
    </ul>
  );
}
