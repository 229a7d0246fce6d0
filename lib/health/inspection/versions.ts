import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import type { LoadedPlugin } from '@/lib/protocols/dolphindb/plugins';
import { evaluate, gapsOf, someOf, unsupported, valuesOf } from './outcome';
import type { NodeName, Outcome, SourceResult } from './types';

export interface NodeVersion extends NodeName {
  version: string;
}

export interface NodePlugins extends NodeVersion {
  plugins: LoadedPlugin[] | undefined;
}

/** Reports the nodes that do not run the most common version. */
export function checkVersions(nodes: SourceResult<NodeVersion>[]): Outcome {
  const [most, ...others] = [...groupBy(valuesOf(nodes), ({ version }) => version).values()].sort(
    (a, b) => b.length - a.length,
  );
  if (!most) return { findings: [], gaps: gapsOf(nodes) };
  const usual = show(most[0].version);
  const peers = someOf(most.map(({ alias }) => alias));
  const findings = others.flat().map(({ alias, host, version }) => ({
    sources: [alias, most[0].alias],
    ...finding.warning('INSPECT-VERSIONS', {
      en: `The node runs DolphinDB ${show(version)}, but other nodes run ${usual}.`,
      zh: `该节点运行 DolphinDB ${show(version)}，而其他节点运行 ${usual}。`,
      alias,
      host,
      seen: `${alias}: ${show(version)}; ${peers}: ${usual}`,
      remedy: {
        en: 'If an upgrade is unfinished, resume it or roll it back on the Maintenance → Upgrade page. Otherwise install the newer version on every host, and restart the nodes that run the older one.',
        zh: '如有未完成的升级，请在升级页面继续或回滚。否则请在所有主机上安装较新的版本，并重启仍运行旧版本的节点。',
        targets: ['page upgrade'],
      },
    }),
  }));
  return { findings, gaps: gapsOf(nodes) };
}

const releaseOf = (version: string): string => version.split('.').slice(0, 3).join('.');
const numbersOf = (version: string): string | undefined =>
  version.match(/\d+/g)?.slice(0, 3).map(Number).join();

export function checkPlugins(nodes: SourceResult<NodePlugins>[]): Outcome {
  const { findings, gaps } = evaluate(nodes, ({ alias, host, version: server, plugins = [] }) =>
    plugins.flatMap(({ name, version }) => {
      if (!version || numbersOf(version) === numbersOf(server)) return [];
      const found = finding.warning('INSPECT-PLUGIN-VERSION', {
        en: `The loaded plugin ${show(name)} was built for another DolphinDB version, and can crash the node.`,
        zh: `已加载的插件 ${show(name)} 与 DolphinDB 版本不匹配，可能导致节点崩溃。`,
        alias,
        host,
        seen: `${show(name)} ${show(version)}, DolphinDB ${show(server)}`,
        remedy: {
          en: `Install the plugin’s build for ${releaseOf(server)} on the Config → Plugins page, then restart the node.`,
          zh: `请在插件页面安装适用于 ${releaseOf(server)} 的插件版本，然后重启该节点。`,
          targets: ['page plugins'],
        },
      });
      return [{ ...found, subject: name }];
    }),
  );
  const silent = valuesOf(nodes).filter(({ plugins }) => plugins?.some(({ version }) => !version) ?? true);
  const what = { en: 'the versions of all loaded plugins', zh: '所有已加载插件的版本' };
  return { findings: [...findings, ...unsupported('getLoadedPlugins', what, silent)], gaps };
}
