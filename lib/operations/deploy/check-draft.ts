import 'server-only';
import { lintContext, lintSpec } from '@/lib/cluster/records/lint-draft';
import { documentsOfSpec, treeOf } from '@/lib/cluster/revisions/documents';
import { type SettingMark, settingMarks } from '@/lib/cluster/revisions/setting-marks';
import { expandForNode, hasWildcard } from '@/lib/core/config/expand';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { advice, adviceAfter } from '@/lib/core/lint/advice';
import { proposedLayout } from '@/lib/core/lint/propose-layout';
import type { Setting, Suggestion } from '@/lib/core/lint/suggestion';
import type { Text } from '@/lib/core/text';
import { specProblems } from '@/lib/core/topology/check';
import { type Claims, claimsOn } from '@/lib/core/topology/claims';
import { projectsOn } from '@/lib/core/topology/compose';
import { layoutsFor } from '@/lib/core/topology/layouts';
import { isWorker } from '@/lib/core/topology/nodes';
import { installationsOf } from '@/lib/core/topology/render';
import { isStandalone } from '@/lib/core/topology/roles';
import { settingOfNodes } from '@/lib/core/topology/settings';
import type { ClusterSpec, NodeSetting, NodeSpec } from '@/lib/core/topology/spec';
import { db } from '@/lib/platform/db/client';
import { configFindings } from './config-findings';
import { readFitting } from './fit-draft';

export interface RenderedFile {
  address: string;
  installation: number;
  name: string;
  content: string;
}

/** A line of cluster.cfg with a wildcard or the `<ALIAS>` macro, and what it becomes for each node it reaches. */
export interface Expansion {
  line: string;
  nodes: { alias: string; value: string }[];
}

export interface DraftCheck {
  findings: Finding[];
  /** The errors at the settings that cause them. */
  marks: SettingMark[];
  files: RenderedFile[];
  expansions: Expansion[];
  /** Each node's memory limit as text, by alias. */
  memory: Record<string, string | undefined>;
  advice: Suggestion[];
  /** The suggested changes for each standard layout, in layout order. */
  layoutAdvice: Setting[][];
  /** The layout that fits the hosts and the licence, and the suggested changes for it. */
  proposed?: { spec: ClusterSpec; advice: Setting[] };
  /** What other clusters have claimed on the hosts. */
  claims: Claims;
  /** Problems that prevent the files from being rendered. */
  problems: { path: string; text: Text }[];
}

/**
 * Returns the files as they will be on the hosts, including the Compose projects of a cluster in containers
 * (`image`).
 */
function render(spec: ClusterSpec, installDir: string, image: string | undefined): RenderedFile[] {
  const all = installationsOf(spec);
  return all.flatMap((on) => {
    const { host, installations } = on;
    const projects =
      image && !isStandalone(spec) ? projectsOn(spec, all, on, { installDir, image }) : undefined;
    return installations.flatMap(({ number, files }) =>
      Object.entries({ ...projects?.get(number), ...files }).map(([name, content]) => ({
        address: host.address,
        installation: number,
        name,
        content,
      })),
    );
  });
}

function expansions(spec: ClusterSpec): Expansion[] {
  const workers = spec.nodes.filter(isWorker);
  const named = groupBy(workers, ({ alias }): string | undefined => alias);
  const reachOf = ({ qualifier }: NodeSetting): NodeSpec[] =>
    qualifier && !hasWildcard(qualifier) ? (named.get(qualifier) ?? []) : workers;
  const special = spec.nodeSettings.filter((s) => s.qualifier || s.value.includes('<ALIAS>'));
  return special.map((setting) => ({
    line: `${setting.qualifier ? `${setting.qualifier}.` : ''}${setting.name}=${setting.value}`,
    nodes: reachOf(setting).flatMap(({ alias }) => {
      const effective = expandForNode([setting], alias).get(setting.name);
      return effective ? [{ alias, value: effective.value }] : [];
    }),
  }));
}

function marksOf(spec: ClusterSpec, findings: Finding[]): SettingMark[] {
  const documents = documentsOfSpec(spec);
  const { keys } = treeOf(spec, documents);
  return settingMarks(
    documents,
    findings.map((each) => ({ ...each, file: keys.get(each.file ?? '') })),
  );
}

/** Returns everything the third step shows of a spec, stored or still being typed: findings, the files per host, expansions and advice. */
export async function checkDraft(clusterId: string, spec: ClusterSpec): Promise<DraftCheck> {
  const context = await lintContext(clusterId);
  const { cluster } = context;
  const problems = specProblems(spec);
  const lint = await lintSpec(spec, context);
  const found = {
    findings: configFindings(lint, spec, context.version),
    claims: claimsOn(
      context.claims,
      spec.hosts.map(({ address }) => address),
    ),
  };
  if (problems.length > 0)
    return {
      ...found,
      marks: [],
      files: [],
      memory: {},
      expansions: [],
      advice: [],
      layoutAdvice: [],
      problems,
    };
  const fitting = await readFitting(db(), clusterId, spec);
  const adviceFor = (layout: ClusterSpec) => adviceAfter(fitting, layout, fitting.hosts, fitting.licence);
  const limitOf = settingOfNodes(spec, 'maxMemSize');
  const proposed = proposedLayout(spec, fitting, found.claims);
  return {
    ...found,
    marks: marksOf(spec, lint),
    files: render(spec, cluster.installDir, cluster.package?.image ? cluster.package.fileName : undefined),
    expansions: expansions(spec),
    memory: Object.fromEntries(
      spec.nodes.map((node) => {
        const gb = Number(limitOf(node));
        return [node.alias, gb > 0 ? `${gb} GB` : undefined];
      }),
    ),
    advice: advice(spec, fitting.hosts, fitting.licence),
    layoutAdvice: layoutsFor(spec, found.claims).map((layout) => adviceFor(layout.spec)),
    proposed: { spec: proposed, advice: adviceFor(proposed) },
    problems,
  };
}
