import 'server-only';
import { posix } from 'node:path';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { preloadEntries } from '@/lib/cluster/plugins/preload';
import { probePaths, READING } from '@/lib/cluster/plugins/probe';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { namedPaths, searchPath } from '@/lib/cluster/revisions/named-files';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { IMAGE_PROGRAMS } from '@/lib/core/topology/mountable';
import { effectiveSetting, effectiveSettings } from '@/lib/core/topology/settings';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { shippedFiles } from '@/lib/operations/custom-files/shipped';
import { db } from '@/lib/platform/db/client';
import type { Package } from '@/lib/platform/db/generated/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { some } from './words';

const PLUGIN = 'plugins::';

export const preloadsOf = (spec: ClusterSpec, { alias }: NodeSpec): string[] =>
  preloadEntries(effectiveSetting(spec, alias, 'preloadModules'));

/** Returns the paths, possibly relative, at which a node finds a plugin's directory or a module's file. */
function pathsFor(spec: ClusterSpec, { alias }: NodeSpec, entry: string): string[] {
  const named = namedPaths([...effectiveSettings(spec, alias)].map(([name, value]) => ({ name, value })));
  const dirs = (...names: string[]): string[] =>
    named.flatMap(({ name, value }) => (names.includes(name) ? value : []));
  if (entry === PLUGIN) return [];
  if (entry.startsWith(PLUGIN)) return dirs('pluginDir').map((dir) => `${dir}/${entry.slice(PLUGIN.length)}`);
  const file = entry.replaceAll('::', '/');
  return dirs('moduleDir', 'dolphinModulePath').flatMap((dir) => [
    `${dir}/${file}.dos`,
    `${dir}/${file}.dom`,
  ]);
}

/** Deck pulls no image for this check, so an image that the host lacks counts as complete. */
async function imageLacks(conn: HostConnection, image: string, paths: string[]): Promise<boolean> {
  const look = 'for p; do [ ! -e "$p" ] || exit 0; done; echo lacks';
  const inside = paths.map((path) => posix.resolve(IMAGE_PROGRAMS, path));
  const command = shell`docker run --rm --pull never --network none --entrypoint sh ${image} -c ${look} sh ${inside}`;
  return (await conn.exec(command, { ...READING, check: false })).stdout.trim() === 'lacks';
}

/** Returns true only if Deck knows that neither the host nor the package has any of these paths. */
function lacks(
  at: ResolvedInstallation,
  pkg: Package | null,
  node: NodeSpec,
  paths: string[],
): Promise<boolean> {
  return onHost(at.hostId, async (conn) => {
    const { programs, binary } = pathsOf(at);
    const searched = paths.flatMap((path) => searchPath(at, node, path));
    const probed = await probePaths(conn, [binary, ...searched]);
    if (searched.some((path) => probed(path).type !== 'none')) return false;
    if (pkg?.image || at.project) return pkg ? imageLacks(conn, pkg.fileName, paths) : false;
    const inside = searched.filter((path) => path.startsWith(`${programs}/`));
    const shipped = pkg && (await shippedFiles(pkg.id));
    // Deck has no file list of a package that the hosts download, so it can tell only once that is unpacked.
    if (!shipped) return inside.length === 0 || probed(binary).type === 'file';
    const files = [...shipped.keys()].map((name) => `${programs}/${name}/`);
    return !inside.some((path) => files.some((file) => file.startsWith(`${path}/`)));
  });
}

const missing = (entry: string, aliases: string[]): Finding =>
  finding.error('DEPLOY-PRELOAD', {
    en: `preloadModules names ${show(entry)}, which is neither in the package nor on the host. These nodes would not start: ${some(aliases).en}.`,
    zh: `preloadModules 中的 ${show(entry)} 既不在安装包中，也不在主机上，以下节点将无法启动：${some(aliases).zh}。`,
    parameters: ['preloadModules'],
    remedy: {
      en: 'Correct the name. If it is right, leave it out for now. Once the nodes run, install it on the Config → Plugins page and add it to preloadModules.',
      zh: '请更正名称。若名称无误，请先将其去掉；节点运行后，在“配置 → 插件”页安装，再加入 preloadModules。',
      targets: ['page plugins'],
    },
  });

/** Returns an error for each plugin or module that new nodes preload but would not find. Throws SSH errors. */
export async function missingPreloads(
  { id, installations }: ResolvedCluster,
  spec: ClusterSpec,
  loads: { node: NodeSpec; entry: string }[],
): Promise<Finding[]> {
  if (loads.length === 0) return [];
  const pkg = await db().package.findFirst({ where: { clusters: { some: { id } } } });
  const found: typeof loads = [];
  for (const { node, entry } of loads) {
    const paths = pathsFor(spec, node, entry);
    const own = installations.filter(({ address }) => address === node.host);
    // A joining host gets its plugins and modules from the others.
    const sources = own.length > 0 ? own : installations;
    const lacking = await Promise.all(sources.map((at) => lacks(at, pkg, node, paths)));
    if (lacking.every(Boolean)) found.push({ node, entry });
  }
  return [...groupBy(found, ({ entry }) => entry)].map(([entry, all]) =>
    missing(
      entry,
      all.map(({ node }) => node.alias),
    ),
  );
}
