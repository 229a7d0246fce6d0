// The ports and addresses that a file gives to existing nodes. They change first, in a run of their own.
import { nextSpec } from '@/lib/cluster/revisions/next-spec';
import { finding } from '@/lib/core/findings/make-finding';
import { changedSpec } from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import { completedSites, isInPlace, specWithSites } from '@/lib/core/topology/change-sites';
import { aligned } from '../deploy/file/align';
import { specDifferences } from '../deploy/file/fields';
import type { Present } from './desired-changes';
import type { Change, ChangesInput, FieldFinding } from './schemas';

const mayBeStale = finding.warning('APPLY-SITES', {
  en: 'The file gives existing nodes other ports or addresses. All nodes would stop, and clients would have to follow.',
  zh: '文件修改了已有节点的端口或地址。所有节点都将停止，客户端也须随之修改。',
  accept: 'read',
  remedy: {
    en: 'If the file is out of date, correct it: "deck export" shows the cluster as it is. Otherwise accept this hazard.',
    zh: '如果文件已过时，请参照“deck export”的输出修正。否则请接受此风险。',
  },
});

/** Returns the change in place that the file needs, if any, and the cluster after it. Pure. */
export function sitesOf(
  { spec: wanted, numbered, addresses, note = '' }: ChangesInput,
  present: Present,
): { change: Change; finding: FieldFinding; after: Present } | undefined {
  const { spec } = present;
  const moved = specWithSites(spec, { hosts: [], add: [], remove: [], addresses });
  const add = aligned(wanted, moved, numbered).nodes.flatMap(({ alias, role, host, port }) =>
    moved.nodes.some(
      (node) => node.alias === alias && node.role === role && node.host === host && node.port !== port,
    )
      ? [{ alias, role, host, port }]
      : [],
  );
  const nodes = completedSites(spec, { hosts: [], add, remove: add.map(({ alias }) => alias), addresses });
  if (!isInPlace(nodes)) return undefined;
  const documents = changedDocuments(present.documents, spec, nodes);
  const made = changedSpec(spec, nodes);
  const after = { ...present, documents, spec: nextSpec(made, documents)?.spec ?? made };
  const differences = specDifferences(after.spec, spec);
  // A file names the SSH address of such a host itself.
  const ssh = nodes.addresses?.length ? { keepSsh: true } : {};
  const title = { en: 'Change ports or addresses', zh: '修改端口或地址' };
  return {
    change: { operation: 'setup', title, input: { ...nodes, ...ssh, note }, differences },
    finding: { ...mayBeStale, seen: nodes.remove.join(', '), field: `nodes.${nodes.remove[0]}` },
    after,
  };
}
