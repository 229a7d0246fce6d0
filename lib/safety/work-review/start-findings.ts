// Why a node may be unable to start again. Pure.

import { isCalled, listOf, type PluginState, statesOf } from '@/lib/cluster/plugins/states';
import type { NodePlugins } from '@/lib/cluster/plugins/view';
import type { Workload } from '@/lib/cluster/workloads/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { fitsServer } from '@/lib/inventory/plugins/description';
import type { LoadedPlugin } from '@/lib/protocols/dolphindb/plugins';

type Load = PluginState['loads'][number];

/** Returns the loaded plugins that neither `preloadModules` nor a script's call that `counts` loads. */
export function handLoaded(
  { plugins = [] }: Workload,
  node: NodePlugins,
  counts: (load: Load) => boolean = () => true,
): LoadedPlugin[] {
  const covered = statesOf(node).filter(({ isPreloaded, loads }) => isPreloaded || loads.some(counts));
  return plugins.filter(({ name }) => !covered.some((state) => isCalled(state.installed ?? state, name)));
}

/** Function views load before `startup.dos`, and scheduled jobs before `postStart.dos`. */
function lateFindings(work: Workload, node: NodePlugins): Finding[] {
  const { alias } = node;
  const { scheduled, views } = work;
  const byInit = ({ script }: Load): boolean => script === node.files?.scripts.init.path;
  const beforeJobs = (load: Load): boolean =>
    byInit(load) || (load.script === node.files?.scripts.startup.path && !load.mayNotRun);
  const forJobs = scheduled?.length === 0 ? [] : handLoaded(work, node, beforeJobs);
  // A view's body does not show what its helpers or a compiled module call.
  const forViews = views?.length === 0 ? [] : handLoaded(work, node, byInit);
  const names = listOf([...forJobs, ...forViews].map(({ name }) => name));
  if (!names) return [];
  const jobs = forJobs.length > 0 ? (scheduled ?? []).map(({ id }) => id) : [];
  const direct = views?.filter(({ namespaces }) => forViews.some(({ name }) => namespaces.includes(name)));
  const suspects = forViews.length > 0 ? [...(direct ?? []), ...(views ?? [])] : [];
  const users = listOf([...jobs, ...suspects.map(({ name }) => name)]) || '?';
  return [
    finding.error('WORK-PLUGIN', {
      en: `${alias} may not start again. These plugins are loaded now, but nothing is sure to load them in time at start-up: ${names}. The node exits if one of these scheduled jobs or function views calls them: ${users}.`,
      zh: `${alias} 可能无法再次启动。以下插件当前已加载，但无法保证启动时会及时加载：${names}。若下列定时作业或函数视图调用了这些插件，节点将在启动时退出：${users}。`,
      alias,
      accept: 'read',
      remedy: {
        en: 'On the Config → Plugins page, add each plugin to preloadModules. For a scheduled job, a loadPlugin call at the top of startup.dos is enough. Deck cannot see all their code: continue without that only if you know that nothing stored calls the plugin.',
        zh: '请在“配置 → 插件”页将这些插件加入 preloadModules；若只有定时作业用到，也可在 startup.dos 开头调用 loadPlugin。Deck 无法查看其全部代码，只有确定没有作业或函数视图调用这些插件时，才可以直接继续。',
        targets: ['page plugins'],
      },
    }),
  ];
}

/** Needs only the node's settings and files, so it also judges a node that is down. */
export function preloadFindings(
  node: NodePlugins,
  { hasJobs = false, isVersionSure = true } = {},
): Finding[] {
  const { alias, files, server } = node;
  const unusable = statesOf(node).filter(
    ({ isPreloaded, installed, loads }) =>
      files &&
      (isPreloaded || (hasJobs && loads.some(({ isElsewhere }) => !isElsewhere))) &&
      (!installed || (isVersionSure && fitsServer(installed.version, server) === false)),
  );
  const names = listOf([...unusable.map(({ name }) => name), ...(files?.missingModules ?? [])]);
  if (!names) return [];
  return [
    finding.error('WORK-PLUGIN-FILES', {
      en: `${alias} may not start again. At start-up it loads plugins or modules that are missing or not built for ${server}: ${names}.`,
      zh: `${alias} 可能无法再次启动：其启动时加载的以下插件或模块不存在，或与 ${server} 版本不匹配：${names}。`,
      alias,
      seen: `${files?.pluginDir}\n${files?.moduleDir}`,
      accept: 'read',
      remedy: {
        en: 'Correct the names in preloadModules, or revert the change under Config → Revisions. If the names are right, install matching files on the Config → Plugins page, unless this operation installs them.',
        zh: '请更正 preloadModules 中的名称，或在“配置 → 修订记录”中撤销该修改。若名称无误，请在“配置 → 插件”页安装匹配的版本，除非本次操作会安装这些文件。',
        targets: ['page config', 'page plugins'],
      },
    }),
  ];
}

/** Checks what a change of `preloadModules` since the node's start would break. */
function changeFindings({ preloaded = [], scheduled, views }: Workload, node: NodePlugins): Finding[] {
  const { alias, preload } = node;
  const hasCallers = scheduled?.length !== 0 || views?.length !== 0;
  const dropped = preloaded.filter(
    (name) => hasCallers && !name.startsWith('plugins::') && !preload.includes(name),
  );
  const twice = statesOf(node).filter(
    ({ name, isPreloaded, loads }) =>
      isPreloaded && !preloaded.includes(`plugins::${name}`) && loads.some(({ isGuarded }) => !isGuarded),
  );
  return [
    finding.error('WORK-MODULE', {
      en: `${alias} will no longer preload some modules. It cannot start if a scheduled job or function view needs one of them.`,
      zh: `${alias} 将不再预加载部分模块。若定时作业或函数视图依赖这些模块，节点将无法启动。`,
      alias,
      seen: listOf(dropped),
      accept: 'read',
      remedy: {
        en: 'Keep them in preloadModules, unless you know that nothing stored calls them.',
        zh: '除非确定没有作业或函数视图调用这些模块，否则请将其保留在 preloadModules 中。',
      },
    }),
    finding.error('WORK-PLUGIN-TWICE', {
      en: `${alias} will preload plugins that a start-up script also loads. The second load fails and ends the script.`,
      zh: `${alias} 将预加载启动脚本也会加载的插件。重复加载会报错并中止脚本。`,
      alias,
      seen: listOf(twice.map(({ name }) => name)),
      accept: 'read',
      remedy: {
        en: 'Remove each loadPlugin call, or put it in a try block of its own.',
        zh: '请删除这些 loadPlugin 调用，或将每个调用单独放入 try 语句。',
      },
    }),
  ].filter(({ seen }) => seen);
}

export const startFindings = (work: Workload, node: NodePlugins): Finding[] => [
  ...lateFindings(work, node),
  ...changeFindings(work, node),
  ...preloadFindings(node, { hasJobs: Boolean(work.scheduled?.length) }),
];
