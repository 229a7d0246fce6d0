import { configKeyOf } from '@/lib/cluster/revisions/documents';
import { writtenBy } from '@/lib/core/config/data-directories';
import type { ConfigDocument } from '@/lib/core/config/document';
import { entriesIn, removeEntry, setEntry } from '@/lib/core/config/edit';
import { expandForNode } from '@/lib/core/config/expand';
import { finding } from '@/lib/core/findings/make-finding';
import { isWorker } from '@/lib/core/topology/nodes';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { type Difference, entryDifferences } from '../deploy/file/fields';
import type { FieldFinding } from './schemas';

/** One line to set or delete in one config file. */
export interface Edit {
  document: string;
  key: string;
  name: string;
  value: string | undefined;
  difference: Difference;
}

/** Returns the edits that give the cluster the file's settings. The lines of nodes that join or leave go with them. */
export function editsOf(wanted: ClusterSpec, actual: ClusterSpec, fit: string[]): Edit[] {
  const nodeIn = ({ nodes }: ClusterSpec, alias = '') => nodes.find((node) => node.alias === alias);
  return entryDifferences(wanted, actual, fit).flatMap(({ id, value, difference }): Edit[] => {
    const [section, ...rest] = id.split('.');
    const edit = { name: rest.at(-1) ?? '', value, difference };
    const node = nodeIn(actual, rest[0]);
    if (section === 'nodeSettings')
      return rest.length > 1 && !node !== !nodeIn(wanted, rest[0])
        ? []
        : [{ ...edit, document: 'cluster.cfg', key: rest.join('.') }];
    return node && rest.length > 2
      ? [{ ...edit, document: configKeyOf(node), key: rest.slice(2).join('.') }]
      : [];
  });
}

/** Changes only the edited lines, so that comments and ignored drift stay. */
export function edited<D extends ConfigDocument>(document: D, edits: Edit[]): D {
  const { kind } = document;
  let { text } = document;
  for (const { key, value } of edits.filter((edit) => edit.document === document.key)) {
    if (value === undefined) text = removeEntry(kind, text, key);
    else {
      text = setEntry(kind, text, key, value);
      for (const { line } of entriesIn(kind, text).filter((entry) => entry.key === key))
        text = setEntry(kind, text, key, value, line);
    }
  }
  return { ...document, text };
}

/** A lower value of these makes the server delete logs, or keep fewer replicas. */
function keepsLess({ name, difference: { wanted, actual } }: Edit): boolean {
  if (actual === undefined) return false;
  const amount = (value?: string): number => (Number(value) > 0 ? Number(value) : Infinity);
  return /RetentionTime$|^dfsReplicationFactor$/.test(name) && amount(wanted) < amount(actual);
}

export const removedBy = (edits: Edit[]): string[] => [
  ...new Set(
    edits
      .filter((edit) => edit.value === undefined || keepsLess(edit))
      .map(({ difference }) => difference.field),
  ),
];

function valueFor(spec: ClusterSpec, node: NodeSpec, name: string): string | undefined {
  if (isWorker(node)) return expandForNode(spec.nodeSettings, node.alias).get(name)?.value;
  return (node.settings?.[name] ?? spec.controllerSettings[name])?.replaceAll('<ALIAS>', () => node.alias);
}

const DISPOSABLE =
  /^(logFile|jobLogFile|traceLogDir|resourceSamplingLogDir|tempResultsSpillDir|computeNodeCache.*)$/;

const keepsData = ({ role }: NodeSpec, name: string): boolean =>
  role === 'computenode' ? /^(persist|streaming)/.test(name) : role !== 'agent' && !DISPOSABLE.test(name);

/** No flag lets a file take a data directory from a node: after a move, the old path may hold an outdated copy. */
export function pathFindings(wanted: ClusterSpec, actual: ClusterSpec, edits: Edit[]): FieldFinding[] {
  const found = edits.flatMap(({ name, document, key, difference: { field } }) => {
    const paths = (value?: string): string[] => (value ? writtenBy({ name, value }, '/~') : []);
    const node = actual.nodes.find((now) => {
      const next = wanted.nodes.find(({ alias }) => alias === now.alias);
      if (!next || configKeyOf(now) !== document || !keepsData(now, name)) return false;
      if (actual.nodes.some(({ alias }) => alias !== now.alias && key === `${alias}.${name}`)) return false;
      const kept = paths(valueFor(wanted, next, name));
      return paths(valueFor(actual, now, name)).some((path) => !kept.includes(path));
    });
    if (!node) return [];
    const line = `${name}=${valueFor(actual, node, name)}`;
    const refusal = finding.error('APPLY-PATH', {
      en: `${node.alias} has ${line}. With the file’s value, it would not find its data.`,
      zh: `${node.alias} 当前配置为 ${line}。改用文件中的值后，该节点将找不到其数据。`,
      remedy: {
        en: 'Write the cluster’s value in the file. To move the data, first use the operation move-directory.',
        zh: '请将集群当前的值写入文件。如需迁移数据，请先使用 move-directory 操作。',
        targets: ['operation move-directory'],
      },
    });
    return [{ ...refusal, field }];
  });
  return [...new Map(found.map((each) => [each.field, each])).values()];
}
