import 'server-only';
import pMap from 'p-map';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configKeyOf } from '@/lib/cluster/revisions/documents';
import { type Setting, settingsOf } from '@/lib/cluster/revisions/named-files';
import { onHost } from '@/lib/cluster/revisions/read-files';
import type { ConfigView } from '@/lib/cluster/revisions/types';
import { configView } from '@/lib/cluster/revisions/view';
import { toAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { loadedPlugins, pluginDirectories } from '@/lib/protocols/dolphindb/plugins';
import { type Configured, preloadOf, surveyFiles } from './survey';
import type { ClusterPlugins, NodePlugins } from './view';

const ASK_MS = 5000;
export const AT_ONCE = 16;

const inImage: Text = {
  en: 'The plugin files are in the container image, which Deck does not read.',
  zh: '插件文件位于容器镜像中，Deck 不读取镜像内容。',
};

async function readFiles(at: ResolvedInstallation, nodes: Configured[]): Promise<Partial<NodePlugins>[]> {
  if (at.project) return nodes.map(() => ({ filesProblem: inImage }));
  try {
    return (await onHost(at.hostId, (conn) => surveyFiles(conn, at, nodes))).map((files) => ({ files }));
  } catch (error) {
    return nodes.map(() => ({ filesProblem: toAppError(error).text }));
  }
}

type Answer = Partial<NodePlugins> & Pick<Configured, 'reported'>;

async function askNode(clusterId: string, node: NodeArgs): Promise<Answer> {
  const options = { timeoutMs: ASK_MS };
  const found: Answer = {};
  if (node.role === 'agent')
    return { loadedProblem: { en: 'Deck does not sign in to agents.', zh: 'Deck 不登录代理节点。' } };
  try {
    await onNode(node, await consoleAccount(clusterId, [node]), ASK_MS, async (session) => {
      found.server = (await version(session, options)).number;
      found.loaded = (await loadedPlugins(session, options))?.map((each) => ({
        name: each.name,
        version: each.version,
      }));
      if (!found.loaded)
        found.loadedProblem = {
          en: 'This server cannot list its loaded plugins.',
          zh: '该版本的 server 无法列出已加载的插件。',
        };
      found.reported = (await pluginDirectories(session, options).catch(() => undefined))?.pluginDir;
    });
    return found;
  } catch (error) {
    return { ...found, loadedProblem: toAppError(error).text };
  }
}

/** Returns the settings with which a node will start. */
export function startSettings(node: NodeArgs, { documents, overrides }: ConfigView): Setting[] {
  const all = [...settingsOf(node, documents), ...overrides.filter(({ alias }) => alias === node.alias)];
  return [...new Map(all.map((each) => [each.name, each])).values()];
}

async function readInstallation(
  at: ResolvedInstallation,
  config: ConfigView,
  server: string,
): Promise<NodePlugins[]> {
  const nodes = nodesIn(at)
    .map((node): Configured => ({ node, settings: startSettings(node, config) }))
    .filter((each) => each.node.role !== 'agent' || preloadOf(each).length > 0);
  const running = await pMap(nodes, ({ node }) => askNode(config.clusterId, node), { concurrency: 8 });
  const files = await readFiles(
    at,
    nodes.map((each, index) => ({ ...each, reported: running[index]?.reported })),
  );
  return nodes.map((each, index) => {
    const { alias, role, hostId, address, dir } = each.node;
    const document = config.documents.find(({ key }) => key === configKeyOf(each.node));
    const stale = document?.source === 'stored' && { configProblem: document.problem };
    return {
      alias,
      role,
      hostId,
      address,
      dir,
      server,
      preload: preloadOf(each),
      ...stale,
      ...files[index],
      ...running[index],
    };
  });
}

/** Reads every node's plugins from its host, its configuration and the node itself. Agents count only if they preload something. */
export async function clusterPlugins(
  { id, installations }: ResolvedCluster,
  planned?: ConfigView,
): Promise<ClusterPlugins> {
  const [config, { package: pkg }] = await Promise.all([
    planned ?? configView(id),
    db().cluster.findUniqueOrThrow({ where: { id }, select: { package: true } }),
  ]);
  const nodes = await pMap(installations, (at) => readInstallation(at, config, pkg?.version ?? ''), {
    concurrency: AT_ONCE,
  });
  return { at: Date.now(), variant: pkg?.variant ?? '', nodes: nodes.flat() };
}
