import 'server-only';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { type CheckContext, runCheck } from '@/lib/cluster/installations/remote';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { fileLocations } from '@/lib/cluster/revisions/file-locations';
import { onHost, readFiles } from '@/lib/cluster/revisions/read-files';
import { readGroup } from '@/lib/cluster/revisions/read-group';
import { type AppError, isAppError, messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { gatherFacts } from '@/lib/inventory/hosts/probe/gather';
import { redactorFor } from '@/lib/monitoring/logs/redactor';
import { db } from '@/lib/platform/db/client';
import manifest from '@/package.json';
import { collectLogs } from './collect-logs';
import { collectReports, collectRuns, type Scope } from './collect-records';
import { Contents, fileName } from './contents';
import { knownSecrets, secretsFoundIn, secretsOfProcess } from './known-secrets';
import { type NodeProcess, surveyNode } from './survey';
import { limits } from './types';

interface Host {
  id: string;
  folder: string;
  nodes: ResolvedNode[];
  processes: Map<string, NodeProcess | AppError | undefined>;
  /** Why Deck cannot log in. */
  error?: AppError;
}

const late: Text = {
  en: `Not collected within ${limits.collectMinutes} minutes. Select fewer nodes.`,
  zh: `未能在 ${limits.collectMinutes} 分钟内收集。请减少所选节点。`,
};

async function readConfig(
  cluster: ResolvedCluster,
): Promise<{ path: string; text?: string; problem?: Text }[]> {
  const files = (await readFiles(fileLocations(cluster.installations))).map(
    ({ host, path, text, problem }) => ({ path: `config/${host}${path}`, text, problem }),
  );
  if (!cluster.spec.ha) return files;
  const group = await readGroup(cluster).catch(toAppError);
  if (isAppError(group)) return [...files, { path: 'config/leader', problem: group.text }];
  return [
    ...files,
    ...Object.entries(group.texts).map(([name, text]) => ({
      path: `config/leader/${name}`,
      text,
      problem: group.problem,
    })),
  ];
}

async function surveyHost(id: string, nodes: ResolvedNode[], signal: AbortSignal): Promise<Host> {
  const host: Host = { id, folder: `hosts/${nodes[0]?.address}`, nodes, processes: new Map() };
  try {
    await onHost(id, async (conn) => {
      for (const node of nodes)
        host.processes.set(node.alias, await surveyNode({ conn, signal }, node).catch(toAppError));
    });
    return host;
  } catch (error) {
    return { ...host, error: toAppError(error) };
  }
}

function processIn({ processes }: Host, alias: string): NodeProcess | undefined {
  const found = processes.get(alias);
  return isAppError(found) ? undefined : found;
}

async function collectHost(contents: Contents, ctx: CheckContext, host: Host): Promise<void> {
  const add = (path: string, read: () => Promise<string | object>) =>
    contents.attempt(path, async () => contents.add(path, await read()));
  const directories = [...new Set(host.nodes.map(({ dir }) => dir))];
  await add(`${host.folder}/facts.json`, async () => {
    // Other clusters' processes may have secrets in their arguments.
    const facts = JSON.stringify(await gatherFacts(ctx.conn, { directories }), (key, value) =>
      key === 'args' ? undefined : value,
    );
    return JSON.parse(facts);
  });
  for (const { alias } of host.nodes)
    await add(`nodes/${fileName(alias)}/process.txt`, async () => {
      const process = host.processes.get(alias);
      if (isAppError(process)) throw process;
      if (!process) return 'No process was found. / 未找到进程。\n';
      if (!process.isEnvironmentRead)
        await contents.gap(`nodes/${fileName(alias)}`, {
          en: 'Deck has no permission to read this process’s environment. Secrets that are set only there may be unmasked in its logs.',
          zh: 'Deck 无权读取该进程的环境变量，仅在其中设置的敏感信息在日志中可能未被脱敏。',
        });
      const state = await runCheck(ctx, `cd /proc/${process.pid} && cat status limits`, 'read the process');
      return `${process.command.join(' ').replaceAll(' -', '\n  -')}\n\n${state}`;
    });
}

async function collectLastCheck(contents: Contents, { id, folder }: Host): Promise<void> {
  const host = await db().host.findUnique({ where: { id }, select: { factsAt: true, findings: true } });
  if (host?.factsAt) await contents.add(`${folder}/last-check.json`, host);
}

/** Collects a bundle. What cannot be read becomes a gap. `started` gets the contents while they still grow. */
export async function collect(
  cluster: ResolvedCluster,
  nodes: ResolvedNode[],
  scope: Scope,
  signal: AbortSignal,
  started: (contents: Contents) => void,
): Promise<void> {
  // Every secret must be known before the first file is added.
  const [known, launches, config, hosts] = await Promise.all([
    knownSecrets(cluster.id),
    launchStore().records(cluster.id),
    readConfig(cluster),
    Promise.all([...groupBy(nodes, ({ hostId }) => hostId)].map(([id, own]) => surveyHost(id, own, signal))),
  ]);
  const running = hosts.flatMap((host) => host.nodes.flatMap(({ alias }) => processIn(host, alias) ?? []));
  const contents = new Contents(
    redactorFor([
      ...known.secrets,
      ...secretsFoundIn(config.map(({ text }) => text)),
      ...running.flatMap(secretsOfProcess),
    ]),
  );
  started(contents);
  if (known.unreadable > 0)
    await contents.gap('redaction', {
      en: `Deck cannot decrypt ${known.unreadable} of its stored secrets, so only patterns can find them. Read the files before you share them.`,
      zh: `Deck 无法解密 ${known.unreadable} 项已保存的机密信息，只能按模式识别。分享前请检查文件内容。`,
    });
  for (const { path, text, problem } of config) {
    if (text !== undefined) await contents.add(path, text);
    if (problem) await contents.gap(path, problem);
  }
  await collectReports(contents, scope);

  const maxBytes = Math.min(
    limits.logBytes,
    Math.floor(limits.allLogsBytes / nodes.length / (scope.jobLogs ? 2 : 1)),
  );
  const zoneOf = (node: ResolvedNode, process?: NodeProcess) => {
    const last = launches.find(({ alias, hostId }) => alias === node.teller?.alias && hostId === node.hostId);
    const own = (process ?? last?.settings)?.environment.find((each) => each.startsWith('TZ='));
    return own ?? (process?.inContainer ? `TZ=:/proc/${process.pid}/root/etc/localtime` : undefined);
  };
  // One log at a time keeps the memory bounded.
  for (const host of hosts) {
    const visit = async (path: string, work: (ctx: CheckContext) => Promise<void>) => {
      if (signal.aborted) return contents.gap(path, late);
      if (host.error) return contents.gap(path, messageAndRemedy(host.error));
      await contents.attempt(path, () => onHost(host.id, (conn) => work({ conn, signal })));
    };
    await visit(host.folder, (ctx) => collectHost(contents, ctx, host));
    await collectLastCheck(contents, host);
    for (const node of host.nodes) {
      const request = { ...scope, maxBytes, zone: zoneOf(node, processIn(host, node.alias)) };
      await visit(`nodes/${fileName(node.alias)}`, (ctx) => collectLogs(contents, ctx, node, request));
    }
  }
  await contents.attempt('runs', () => collectRuns(contents, scope));
  await contents.finish(
    [
      `DolphinDB Deck ${manifest.version}`,
      `Cluster / 集群: ${cluster.name}`,
      `Collected / 收集时间: ${new Date().toISOString()}`,
      `Range / 时间范围: ${new Date(scope.from).toISOString()} – ${new Date(scope.to).toISOString()}`,
      ...nodes.map(({ alias, role, address, port }) => `  ${alias} ${role} ${address}:${port}`),
      'Removed text is marked ***. / 已脱敏的内容显示为 ***。',
    ].join('\n'),
  );
}
