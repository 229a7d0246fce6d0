import { readTree } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { clusterFiles, filesOf, uncheckedInstallations } from '@/lib/core/topology/render';
import { isStandalone } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { agentRules } from './agent-rules';
import { claimRules } from './claim-rules';
import { clashRules } from './clash-rules';
import { coldRules } from './cold-rules';
import { composeRules } from './compose-rules';
import { copyRules } from './copy-rules';
import { type Deviation, differingCopies } from './differing-copies';
import type { LintInput } from './facts';
import { formRules } from './form-rules';
import { keyRules } from './key-rules';
import { licenceRules } from './licence-rules';
import { oversized } from './limits';
import { hostResourceRules, memoryRules } from './memory-rules';
import { type Model, modelOf, standaloneModels } from './model';
import { networkRules } from './network-rules';
import { nodeRowRules } from './node-row-rules';
import { pathRules } from './path-rules';
import { replicationRules } from './replication-rules';
import { resourceRules } from './resource-rules';
import { securityRules } from './security-rules';
import { sharingRules } from './sharing-rules';
import { withServerRemedy } from './standalone-remedies';
import { sharedAddresses, standaloneRules } from './standalone-rules';
import { streamingRules } from './streaming-rules';
import { textRules } from './text-rules';
import { topologyRules } from './topology-rules';

type Rules = (model: Model) => Iterable<Finding>;

/** Rules that check each file and copy separately. */
const FILE_RULES: Rules[] = [textRules, formRules, keyRules, copyRules, nodeRowRules, composeRules];
/** Rules that check the cluster described by one pair of cluster.nodes and cluster.cfg. */
const CLUSTER_RULES: Rules[] = [
  clashRules,
  claimRules,
  topologyRules,
  replicationRules,
  agentRules,
  pathRules,
  sharingRules,
  coldRules,
  memoryRules,
  hostResourceRules,
  resourceRules,
  licenceRules,
  networkRules,
  securityRules,
  streamingRules,
];

/** Rules about what a standalone server lacks. */
const NEED_CONTROLLERS: Rules[] = [replicationRules, agentRules];
const STANDALONE_RULES: Rules[] = [
  standaloneRules,
  copyRules,
  ...CLUSTER_RULES.filter((rules) => !NEED_CONTROLLERS.includes(rules)),
];

/** Maximum findings per rule and file. The rest are only counted. */
const MAX_ALIKE = 50;
/** The `matchKey` of a count of findings that only repeat the messages of those shown. */
export const REPEATS = 'repeats';

/** Returns the findings for files or a spec, ordered by file, line and rule (see docs/reference/checks.md). Rules that need the licence, version or host facts are skipped without them. Never throws. */
export function lintCluster(input: LintInput): Finding[] {
  const steps = lintSteps(input);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

/** `lintCluster` in short steps, for `inTurns`. */
export function* lintSteps(input: LintInput): Generator<void, Finding[]> {
  const files = input.files ?? (input.spec ? specFiles(input.spec) : {});
  yield;
  const rejected = oversized(files);
  if (rejected.length > 0) return rejected;
  const tree = readTree(files);
  yield;
  const model = modelOf(input, tree);
  const findings: Finding[] = [];
  function* check(all: Rules[], of: Model, concerns: Deviation['concerns'] = () => true): Generator<void> {
    for (const rules of all) {
      yield;
      for (const result of rules(of)) {
        if (concerns(result.file)) findings.push(result);
        yield;
      }
    }
  }
  yield* check([...FILE_RULES, ...CLUSTER_RULES], model);
  const servers = standaloneModels(model);
  findings.push(...sharedAddresses(servers));
  for (const server of servers) yield* check(STANDALONE_RULES, server);
  for (const { copies, concerns } of differingCopies(model))
    yield* check(CLUSTER_RULES, modelOf(input, tree, copies), concerns);
  yield;
  const shown = [...limited(distinct(findings.sort(order)))];
  return servers.length > 0 ? shown.map(withServerRemedy) : shown;
}

function distinct(sorted: readonly Finding[]): Finding[] {
  return sorted.filter((result, index) => {
    const before = sorted[index - 1];
    return !before || order(before, result) !== 0;
  });
}

/**
 * Returns the files of a spec that may be invalid. The rules must see it uncorrected, so line breaks in values are
 * replaced with a marker character.
 */
function specFiles(spec: ClusterSpec): Record<string, string> {
  const safe = visible(spec);
  const files = filesOf(uncheckedInstallations(safe));
  if (isStandalone(spec) || Object.keys(files).some((path) => path.endsWith('/cluster.nodes'))) return files;
  return { ...files, ...clusterFiles(safe) };
}

function visible<T>(value: T): T {
  if (typeof value === 'string') return value.replace(/[\r\n]/g, '\u001A') as T;
  if (Array.isArray(value)) return value.map(visible) as T;
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [visible(key), visible(item)])) as T;
}

function order(a: Finding, b: Finding): number {
  return (
    compare(a.file ?? '', b.file ?? '') ||
    (a.line ?? 0) - (b.line ?? 0) ||
    compare(a.rule, b.rule) ||
    compare(a.message.en, b.message.en)
  );
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function* limited(findings: readonly Finding[]): Iterable<Finding> {
  const key = ({ rule, file }: Finding) => `${rule}\n${file}`;
  const shown = new Set<Finding>();
  const hiddenFrom = new Map<Finding, { rest: number; isRepeat: boolean }>();
  for (const alike of groupBy(findings, key).values()) {
    // Each different message comes first, so that repeats of an old problem cannot hide a new one.
    const firsts = [...groupBy(alike, ({ message }) => message.en).values()].map(([first]) => first);
    const ranked = [...new Set([...firsts, ...alike])];
    for (const result of ranked.slice(0, MAX_ALIKE)) shown.add(result);
    const next = ranked[MAX_ALIKE];
    if (next) hiddenFrom.set(next, { rest: alike.length - MAX_ALIKE, isRepeat: firsts.length <= MAX_ALIKE });
  }
  for (const result of findings) {
    if (shown.has(result)) yield result;
    const { rest, isRepeat } = hiddenFrom.get(result) ?? {};
    if (!rest) continue;
    const text = {
      en: `Similar problems in this file that are not shown: ${rest}`,
      zh: `此文件中另有 ${rest} 个同类问题未显示`,
    };
    yield finding[result.severity](result.rule, {
      file: result.file,
      ...text,
      ...(isRepeat && { matchKey: REPEATS }),
    });
  }
}
