// Large logs that DolphinDB never deletes.

import { posix } from 'node:path';
import { logOf, pathsOf } from '@/lib/cluster/installations/paths';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';
import { parameter } from '@/lib/core/config/catalogue';
import { expandForNode } from '@/lib/core/config/expand';
import { errorPattern } from '@/lib/core/errors/system-errors';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { below } from '@/lib/core/lint/version';
import { isWorker } from '@/lib/core/topology/nodes';
import { configFileOf, runsQueries } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { gapsOf, valuesOf } from './outcome';
import type { InspectedFinding, Outcome, SourceResult } from './types';
import type { NodeVersion } from './versions';

/** Only archives expire, and the current file alone can reach 1 GB. */
const LARGE_BYTES = 2 * 1024 ** 3;
const MOST_FILES = 200_000;

/** The files that one retention parameter covers. */
interface Logs {
  name: string;
  /** The first version that is known to have the parameter. */
  since: string;
  dir: string;
  patterns: string[];
}

export interface KeptLogs extends Logs {
  node: NodeArgs;
}

export interface MeasuredLogs extends KeptLogs {
  /** Absent if the directory could not be listed. */
  bytes: number | undefined;
  failure?: string | undefined;
}

function settingsOf(spec: ClusterSpec, node: NodeArgs): Record<string, string | undefined> {
  const { alias, role } = node;
  if (isWorker(node))
    return Object.fromEntries(
      [...expandForNode(spec.nodeSettings, alias)].map(([name, { value }]) => [name, value]),
    );
  return {
    ...(role === 'controller' && spec.controllerSettings),
    ...(role === 'agent' && spec.agentSettings),
    ...spec.nodes.find((each) => each.alias === alias)?.settings,
  };
}

/** An archive has a time in front of the name. */
const withArchives = (dir: string, ...names: string[]): Pick<Logs, 'dir' | 'patterns'> => ({
  dir,
  patterns: names.flatMap((name) => [name, `[0-9]*[0-9._-]${name}`]),
});

/** Returns a node's logs that its configuration keeps for ever. */
export function keptLogs(spec: ClusterSpec, node: NodeArgs): KeptLogs[] {
  const { alias } = node;
  const settings = settingsOf(spec, node);
  const { data, log } = pathsOf(node);
  const home = isWorker(node) ? `${data}/${alias}` : data;
  const pathOf = (name: string, standard: string): string =>
    posix.resolve(home, settings[name]?.replaceAll('<ALIAS>', alias).replace('<HomeDir>', home) || standard);
  const own = posix.parse(logOf(node));
  const jobs = posix.parse(pathOf('jobLogFile', `${log}/${alias}_job.log`));
  const ofQueries: Logs[] = [
    { name: 'jobLogRetentionTime', since: '3.00.1', ...withArchives(jobs.dir, jobs.base) },
    { name: 'queryLogRetentionTime', since: '3.00.1.2', ...withArchives(jobs.dir, `${alias}_query.log`) },
    {
      name: 'rawScriptLogRetentionTime',
      since: '3.00.3.1',
      ...withArchives(own.dir, `${alias}_rawScript.log`),
    },
    {
      name: 'auditLogRetentionTime',
      since: '3.00.2',
      ...withArchives(own.dir, `${alias}_audit.*`, `${alias}_aclAudit.*`),
    },
    {
      name: 'batchJobFileRetentionTime',
      since: '3.00.1',
      dir: pathOf('batchJobDir', 'batchJobs'),
      patterns: ['*.msg', '*.obj*'],
    },
    {
      name: 'resourceSamplingLogRetentionTime',
      since: '3.00.1',
      dir: pathOf('resourceSamplingLogDir', 'resource'),
      patterns: ['*.log*'],
    },
  ];
  return [
    { name: 'logRetentionTime', since: '2.00.8', ...withArchives(own.dir, own.base) },
    ...(runsQueries(node) ? ofQueries : []),
  ]
    .filter(({ name }) => Number(settings[name] || parameter(name)?.default) <= 0)
    .map((logs) => ({ ...logs, node }));
}

/** Prints the files' total size, or why they cannot be listed. */
export function sizeCommand({ dir, patterns }: Logs): string {
  const path = quote(`${dir}/`);
  const names = patterns.map((pattern) => `-name ${quote(pattern)}`).join(' -o ');
  // An error comes before the sum, and replaces it.
  return `{ find ${path} -maxdepth 1 -type f \\( ${names} \\) -printf '%s\\n' | head -n ${MOST_FILES} |
awk '{ sum += $1 } END { printf "%.0f\\n", sum }'; } 2>&1 |
awk -F ': ' '/${errorPattern('missing', 'broken-pipe')}|write error/ { next } !seen++ { printf "%s", $NF }'`;
}

function growing(
  { node, name, dir, patterns, bytes, since }: MeasuredLogs,
  version: string,
): InspectedFinding {
  const { alias, address: host } = node;
  const file = configFileOf(node);
  const found = finding.warning('INSPECT-LOGS-GROWING', {
    en: `${alias} has ${formatBytes(bytes)} of logs that are never deleted, because ${name} sets no limit.`,
    zh: `${name} 未设置保留期限，${alias} 已有 ${formatBytes(bytes)} 日志且不会被清理。`,
    alias,
    host,
    seen: `${dir}/${patterns[0]}`,
    remedy: {
      en: `Copy any old logs or job results that you must keep. Then set ${name}=30 (days) in ${file}, and restart the node.`,
      zh: `请先复制需要留存的旧日志或作业结果，再在 ${file} 中设置 ${name}=30（天），并重启该节点。`,
    },
    ...(below(version, since) && {
      en: `${alias} has ${formatBytes(bytes)} of logs that are never deleted.`,
      zh: `${alias} 已有 ${formatBytes(bytes)} 日志且不会被清理。`,
      remedy: {
        en: `Delete the old log archives or job results in ${dir} that you no longer need. Keep the files in use. From DolphinDB ${since}, ${name} can do this for you.`,
        zh: `请删除 ${dir} 中不再需要的旧日志归档或作业结果，保留正在使用的文件。自 DolphinDB ${since} 起，可用 ${name} 自动清理。`,
      },
    }),
  });
  return { ...found, subject: name, sources: [host, alias] };
}

export function checkLogGrowth(
  hosts: SourceResult<{ logs: MeasuredLogs[] }>[],
  versions: SourceResult<NodeVersion>[],
): Outcome {
  const outcome: Outcome = { findings: [], gaps: gapsOf(hosts) };
  for (const logs of valuesOf(hosts).flatMap((host) => host.logs)) {
    const { node, bytes, dir, failure = '?' } = logs;
    const version = versions.find(({ source }) => source === node.alias);
    if (!version || (bytes !== undefined && bytes < LARGE_BYTES)) continue;
    if ('why' in version) outcome.gaps.push(version);
    else if (bytes !== undefined) outcome.findings.push(growing(logs, version.value.version));
    else
      outcome.gaps.push({
        source: node.alias,
        why: { en: `Deck cannot read ${dir}: ${failure}.`, zh: `Deck 无法读取 ${dir}：${failure}。` },
      });
  }
  return outcome;
}
