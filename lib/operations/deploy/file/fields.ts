// A field names a part of a spec whatever its position: `nodes.agent1.port`, `nodeSettings.dn1.workerNum`.

import { sameValue } from '@/lib/core/config/same-value';
import { secretsIn } from '@/lib/core/config/secret-values';
import type { Finding } from '@/lib/core/findings/finding';
import { advice } from '@/lib/core/lint/advice';
import type { HostFacts, LicenceFacts } from '@/lib/core/lint/facts';
import { oversized } from '@/lib/core/lint/limits';
import { RESTART, USUAL_RESTART_SETTINGS } from '@/lib/core/lint/restart-interval';
import { following, type SettingName } from '@/lib/core/lint/suggestion';
import { memoized } from '@/lib/core/memoized';
import { WEB_WORKERS } from '@/lib/core/topology/defaults';
import { isWorker } from '@/lib/core/topology/nodes';
import { clusterFiles } from '@/lib/core/topology/render';
import { configFileOf, isStandaloneNode } from '@/lib/core/topology/roles';
import type { ClusterSpec, NodeSetting } from '@/lib/core/topology/spec';
import { type DeployOptions, RETENTION_DAYS } from '../options/schema';
import { RETENTION } from '../options/settings';

/** An absent side has no such entry. Secrets are masked. */
export interface Difference {
  field: string;
  wanted?: string | undefined;
  actual?: string | undefined;
}

const SECTIONS: Record<string, string> = {
  'controller.cfg': 'controllerSettings',
  'agent.cfg': 'agentSettings',
  'cluster.cfg': 'nodeSettings',
  'dolphindb.cfg': 'settings',
};
/** Deck chooses these without measuring the hosts. */
export const UNMEASURED_SIZES = ['remoteExecutors', 'webWorkerNum'];
const SIZES = ['maxMemSize', 'workerNum', 'OLAPCacheEngineSize', 'TSDBCacheEngineSize', ...UNMEASURED_SIZES];

/** The settings that Deck can fit to the hosts and the licence. */
export const SIZED_FIELDS: string[] = Object.values(SECTIONS).flatMap((section) =>
  SIZES.map((name) => `${section}.${name}`),
);

export const settingKey = ({ qualifier, name }: Omit<NodeSetting, 'value'>): string =>
  qualifier === undefined ? name : `${qualifier}.${name}`;

export const holdsSecret = (key: string, value: string): boolean => secretsIn({ [key]: value }).length > 0;

/** Returns the spec with the advised values in the fields of `fit`. */
export function fitted(
  spec: ClusterSpec,
  fit: string[],
  hosts: HostFacts[],
  licence?: LicenceFacts,
): ClusterSpec {
  // The checks refuse files of that size.
  if (fit.length === 0 || oversized(clusterFiles(spec)).length > 0) return spec;
  // A line for a single node would be a difference from the file at the next deployment.
  const isOwn = ({ file, name, qualifier }: SettingName) =>
    qualifier !== undefined || !fit.includes(`${SECTIONS[file]}.${name}`);
  return following(spec, advice(spec, hosts, licence, isOwn));
}

interface Entry {
  field: string;
  value: string;
  /** The node that it belongs to. */
  alias?: string | undefined;
}

function ownEntries(spec: ClusterSpec, node: ClusterSpec['nodes'][number]): [string, Entry][] {
  const { alias, role, settings = {} } = node;
  const publicName = role !== 'agent' && spec.hosts.find(({ address }) => address === node.host)?.publicName;
  if (isWorker(node))
    return publicName
      ? [
          [
            `nodeSettings.${alias}.publicName`,
            { field: `hosts.${node.host}.publicName`, value: publicName, alias },
          ],
        ]
      : [];
  const common = role === 'agent' ? spec.agentSettings : spec.controllerSettings;
  return Object.entries({ ...common, ...(publicName && { publicName }), ...settings }).map(
    ([name, value]) => {
      const own = `nodes.${alias}.settings.${name}`;
      const field =
        !isStandaloneNode({ role }) && Object.hasOwn(settings, name)
          ? own
          : `${SECTIONS[configFileOf(node)]}.${name}`;
      return [own, { field, value, alias }];
    },
  );
}

/** Returns what each node gets, so that it does not matter whether a setting is common or a node's own. */
function entriesOf(spec: ClusterSpec): Map<string, Entry> {
  const entry = (field: string, value: string): [string, Entry] => [field, { field, value }];
  return new Map([
    entry('ha', String(spec.ha)),
    ...spec.nodes.flatMap((node) => [
      entry(
        `nodes.${node.alias}`,
        [node.role, `${node.host}:${node.port}`, node.computeGroup, node.zone && `zone ${node.zone}`]
          .filter(Boolean)
          .join(' '),
      ),
      ...ownEntries(spec, node),
    ]),
    ...spec.nodeSettings.map((setting) => entry(`nodeSettings.${settingKey(setting)}`, setting.value)),
  ]);
}

/** A difference for one node or one line. `value` is the wanted one, unmasked. */
interface EntryDifference {
  id: string;
  value: string | undefined;
  difference: Difference;
}

export function entryDifferences(wanted: ClusterSpec, actual: ClusterSpec, fit: string[]): EntryDifference[] {
  const left = entriesOf(wanted);
  const right = entriesOf(actual);
  const found: EntryDifference[] = [];
  for (const [id, { field, alias }] of new Map([...right, ...left])) {
    const inBoth = !alias || (left.has(`nodes.${alias}`) && right.has(`nodes.${alias}`));
    if (!inBoth || fit.includes(field)) continue;
    const a = left.get(id)?.value;
    const b = right.get(id)?.value;
    const secret =
      id !== `nodes.${id.split('.')[1]}` && [a, b].some((value) => holdsSecret(field, value ?? ''));
    if (a === b || (!secret && sameValue(a ?? '', b ?? ''))) continue;
    const difference = { field, wanted: secret ? a && '***' : a, actual: secret ? b && '***' : b };
    found.push({ id, value: a, difference });
  }
  return found;
}

/** Compares nodes and settings, except the fields of `fit`. Order and the names of hosts do not count. */
export function specDifferences(wanted: ClusterSpec, actual: ClusterSpec, fit: string[] = []): Difference[] {
  const found = entryDifferences(wanted, actual, fit);
  return [...new Map(found.map(({ difference }) => [difference.field, difference])).values()];
}

/** Returns whether one of the file's options, given or by default, accounts for a setting that only the cluster has. */
export function isSetByOption(
  options: DeployOptions | undefined,
  { field, wanted, actual }: Difference,
): boolean {
  const name = field.split('.').at(-1) ?? '';
  if (wanted !== undefined) return false;
  if (name === 'webWorkerNum') return actual === WEB_WORKERS.webWorkerNum;
  if (name === RESTART)
    return options?.autoRestart === undefined
      ? USUAL_RESTART_SETTINGS.includes(Number(actual))
      : options.autoRestart === Number(actual) > 0;
  return options?.logRetention !== false && RETENTION.includes(name) && Number(actual) === RETENTION_DAYS;
}

/** Returns the findings, each with the field behind it in the rendered files. */
export function withFields(
  findings: Finding[],
  files: Record<string, string>,
): (Finding & { field: string | undefined })[] {
  const linesOf = memoized((text: string) => text.split('\n'));
  return findings.map((each) => {
    const { file = '', line = 0 } = each;
    return { ...each, field: fieldOf(each, linesOf(files[file] ?? '')[line - 1] ?? '') };
  });
}

function fieldOf({ file = '', alias }: Finding, text: string): string | undefined {
  const section = SECTIONS[file.split('/').at(-1) ?? ''];
  const node = /^(?:localSite=)?[^=:]+:\d+:([^,]+)/.exec(text)?.[1];
  if (!node && section && text.includes('=')) return `${section}.${text.split('=', 1)[0]}`;
  return (node ?? alias) ? `nodes.${node ?? alias}` : section;
}
