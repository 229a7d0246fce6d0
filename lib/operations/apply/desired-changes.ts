import type { LintContext } from '@/lib/cluster/records/lint-draft';
import { findingsOf, newErrors, unseenErrors } from '@/lib/cluster/revisions/findings';
import { parameter } from '@/lib/core/config/catalogue';
import type { ConfigDocument } from '@/lib/core/config/document';
import type { Finding } from '@/lib/core/findings/finding';
import type { LicenceFacts } from '@/lib/core/lint/facts';
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import { nextHostName } from '@/lib/core/topology/change-nodes-defaults';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { aligned } from '../deploy/file/align';
import { isSetByOption } from '../deploy/file/fields';
import type { DeployOptions } from '../deploy/options/schema';
import { hasParameter, withSettings } from '../deploy/options/settings';
import type { ChangesInput } from './schemas';
import { type Edit, edited, editsOf } from './settings';

/** What Deck has recorded of the cluster. */
export interface Present {
  spec: ClusterSpec;
  documents: ConfigDocument[];
  options: DeployOptions;
  packageId?: string | undefined;
  licenceId?: string | undefined;
  context: Partial<LintContext>;
}

/** How the file differs from the cluster. */
export interface DesiredChanges {
  spec: ClusterSpec;
  nodes: NodeChange;
  edits: Edit[];
  upgrades: boolean;
  version: string;
  /** The new licence, if it changes. */
  licence?: LicenceFacts | undefined;
}

export const changesNodes = ({ add, remove }: NodeChange): boolean => add.length + remove.length > 0;

function nodeChangeOf(wanted: ClusterSpec, actual: ClusterSpec): NodeChange {
  const lacking = (from: ClusterSpec, other: ClusterSpec) =>
    from.nodes.filter(({ alias }) => !other.nodes.some((node) => node.alias === alias));
  const add = lacking(wanted, actual).map(({ settings: _, ...node }) => node);
  const hosts = [...actual.hosts];
  for (const host of wanted.hosts) {
    if (
      hosts.some(({ address }) => address === host.address) ||
      !add.some((node) => node.host === host.address)
    )
      continue;
    hosts.push(
      hosts.some(({ name }) => name === host.name) ? { ...host, name: nextHostName({ hosts }) } : host,
    );
  }
  const settings = wanted.nodeSettings.flatMap(({ qualifier = '', ...line }) =>
    add.some(({ alias }) => alias === qualifier) ? [{ qualifier, ...line }] : [],
  );
  return {
    hosts: hosts.slice(actual.hosts.length),
    add,
    remove: lacking(actual, wanted).map(({ alias }) => alias),
    ...(settings.length > 0 && { settings }),
  };
}

/** Returns the edits that take `from` to the file's settings. */
export const editsFor = ({ fit, options }: ChangesInput, wanted: ClusterSpec, from: ClusterSpec): Edit[] =>
  editsOf(wanted, from, fit).filter(({ difference }) => !isSetByOption(options, difference));

export function desiredChangesOf(
  input: ChangesInput,
  present: Present,
  licence?: LicenceFacts,
): DesiredChanges {
  const version = input.package?.version ?? present.context.version ?? '';
  const spec = withSettings(aligned(input.spec, present.spec, input.numbered), version, {
    autoRestart: input.options?.autoRestart && !present.options.autoRestart,
    logRetention: input.options?.logRetention && !present.options.logRetention,
  });
  const isOther = (wanted?: { id?: string | undefined }, id?: string): boolean =>
    wanted !== undefined && (wanted.id === undefined || wanted.id !== id);
  return {
    spec,
    version,
    nodes: nodeChangeOf(spec, present.spec),
    edits: editsFor(input, spec, present.spec),
    upgrades: isOther(input.package, present.packageId),
    licence: isOther(input.licence, present.licenceId) ? licence : undefined,
  };
}

/** Returns the errors that the cluster would gain from these parts of the target. */
export function errorsWith({ spec, documents, context }: Present, part: Partial<DesiredChanges>): Finding[] {
  const { edits = [], nodes = { hosts: [], add: [], remove: [] }, licence = context.licence } = part;
  const after = changedDocuments(
    documents.map((each) => edited(each, edits)),
    spec,
    nodes,
  );
  const next = { ...context, licence, version: part.version || context.version } as Partial<LintContext>;
  const gained = changesNodes(nodes) ? unseenErrors : newErrors;
  return gained(findingsOf(spec, documents, context), findingsOf(changedSpec(spec, nodes), after, next));
}

/** Settings go first, so that new nodes start with them, unless they need the new nodes or the new version. */
export function phasesOf(
  present: Present,
  target: DesiredChanges,
): Record<'first' | 'afterNodes' | 'afterUpgrade', Edit[]> {
  const { edits, nodes, version, licence } = target;
  const afterUpgrade = edits.filter(
    ({ name, value }) =>
      value !== undefined &&
      parameter(name)?.since &&
      !hasParameter(present.context.version ?? version, name) &&
      hasParameter(version, name),
  );
  const rest = edits.filter((edit) => !afterUpgrade.includes(edit));
  const gainsData = nodes.add.some(({ role }) => role === 'datanode');
  const early = rest.filter(({ name }) => !(gainsData && name.startsWith('dfsReplica')));
  const mustWait =
    early.length > 0 && changesNodes(nodes) && errorsWith(present, { edits: early, licence }).length > 0;
  const first = mustWait ? [] : early;
  return { first, afterNodes: rest.filter((edit) => !first.includes(edit)), afterUpgrade };
}
