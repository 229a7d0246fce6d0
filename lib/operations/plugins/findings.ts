import { aliasesOf, isCalled, listOf, preloadedBy } from '@/lib/cluster/plugins/states';
import { type NodePlugins, SCRIPTS, type ScriptName } from '@/lib/cluster/plugins/view';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { fitsServer, isSameName } from '@/lib/inventory/plugins/description';
import type { PluginFile, PluginLoad } from '@/lib/inventory/plugins/schemas';

/** Returns one finding with these lines as its evidence, or none if there are no lines. */
export const withLines = (lines: string[], found: Finding): Finding[] =>
  lines.length > 0 ? [{ ...found, seen: listOf(lines, '\n') }] : [];

const unreadableHost = (host: string, why: Text | undefined): Finding =>
  finding.error('PLUGIN-UNREADABLE', {
    en: `Deck cannot read the plugins and scripts on ${host}`,
    zh: `Deck 无法读取 ${host} 上的插件和脚本`,
    host,
    why,
    remedy: {
      en: 'Check the host on the Hosts page, then try again.',
      zh: '请在“主机”页检查该主机，然后重试。',
      targets: ['page hosts'],
    },
  });

export function unreadableFindings(nodes: NodePlugins[]): Finding[] {
  const hosts = groupBy(
    nodes.filter(({ files }) => !files),
    ({ address }) => address,
  );
  return [
    ...[...hosts].map(([host, [node]]) => unreadableHost(host, node?.filesProblem)),
    ...withLines(
      nodes.flatMap(({ alias, files, configProblem }) => (files && configProblem ? [alias] : [])),
      finding.warning('PLUGIN-OLD-CONFIG', {
        en: 'Deck cannot read the configuration of these nodes, and takes their paths from its last copy',
        zh: 'Deck 无法读取以下节点的配置，将按最近保存的副本确定路径',
        accept: 'read',
        remedy: { en: 'Check the paths in the dry run.', zh: '请在试运行结果中核对路径。' },
      }),
    ),
  ];
}

/** Returns whether a plugin suits a processor and a server build. Only x86-64 packages name their build reliably. */
export const fitsBuild = (file: PluginFile, arch: string | undefined, variant: string): boolean =>
  file.arch === arch && (arch !== 'x86_64' || (file.variant ?? variant) === variant);

export const takesEffect = (): Finding =>
  finding.info('PLUGIN-NO-RESTART', {
    en: 'This run restarts no node. A node keeps what it has loaded, and runs start-up scripts only when it starts',
    zh: '本任务不会重启节点。节点会继续使用已加载的插件和模块，启动脚本仅在节点启动时执行',
    remedy: {
      en: 'Restart one node on the Overview page first. A node does not start if a scheduled job or function view needs something that the new files lack.',
      zh: '请先在“概览”页重启一个节点验证。若定时作业或函数视图依赖的内容在新文件中不存在，节点将无法启动。',
      targets: ['page overview'],
    },
  });

export function pluginFindings(file: PluginFile, nodes: NodePlugins[], variant: string): Finding[] {
  const { name, version } = file;
  const build = `${file.arch} ${file.variant ?? ''}`.trim();
  return [
    ...withLines(
      nodes.flatMap(({ alias, server }) =>
        fitsServer(version, server) === false ? [`${alias}: ${server}`] : [],
      ),
      finding.error('PLUGIN-VERSION', {
        en: `${name} ${version} does not fit the version of these nodes`,
        zh: `${name} ${version} 与以下节点的版本不匹配`,
        remedy: {
          en: 'Upload a build whose first three version numbers equal the server’s. If this one is for an upgrade, just start the upgrade, which installs it.',
          zh: '请上传版本号前三位与 server 一致的插件。若该插件是为升级准备的，直接升级即可，升级时会自动安装。',
        },
      }),
    ),
    ...withLines(
      nodes.flatMap(({ address, files }) =>
        files && !fitsBuild(file, files.arch, variant) ? [`${address}: ${files.arch} ${variant}`] : [],
      ),
      finding.error('PLUGIN-BUILD', {
        en: `The plugin is built for ${build}, which does not fit these hosts`,
        zh: `该插件适用于 ${build}，与以下主机不匹配`,
        remedy: {
          en: 'Upload the plugin for the server’s processor and build (standard, ABI or JIT).',
          zh: '请上传与 server 的 CPU 架构和类型（标准版、ABI 或 JIT）一致的插件。',
        },
      }),
    ),
    ...withLines(
      nodes.some(({ server }) => fitsServer(version, server) === undefined) ? [file.fileName] : [],
      finding.warning('PLUGIN-NO-VERSION', {
        en: 'The version of the plugin or the server is unknown, so Deck cannot check that they fit',
        zh: '插件或 server 的版本未知，Deck 无法确认二者是否匹配',
        accept: 'read',
        remedy: {
          en: 'Try loadPlugin on one node before you preload it.',
          zh: '预加载之前，请先在一个节点上用 loadPlugin 验证。',
        },
      }),
    ),
    ...withLines(
      nodes.flatMap(({ address, files }) =>
        (files?.installed ?? [])
          .filter((each) => each.isLoose && isSameName(each.name, name))
          .map(({ path }) => `${address}: ${path}`),
      ),
      finding.error('PLUGIN-NO-FOLDER', {
        en: `Deck cannot replace ${name}, because it has no directory of its own`,
        zh: `${name} 没有独立的目录，Deck 无法替换`,
        remedy: {
          en: 'Move the plugin to a directory with its name and no other plugins, and load it from there.',
          zh: '请将该插件移至与其同名且不含其他插件的目录，并从该目录加载。',
        },
      }),
    ),
  ];
}

/** A node's start-up script and what it will load. */
export interface ScriptChange {
  node: NodePlugins;
  script: ScriptName;
  loads: PluginLoad[];
}

const loadsOf = ({ files }: NodePlugins, scripts: ScriptName[]): PluginLoad[] =>
  scripts.flatMap((key) => files?.scripts[key].loads ?? []);

/** Order matters: the second load fails, and scheduled jobs load before `postStart`. */
export function scriptFindings(changes: ScriptChange[]): Finding[] {
  const lines = (
    pick: (change: ScriptChange, isLoadedEarlier: (load: PluginLoad) => boolean) => PluginLoad[],
  ): string[] => {
    const all = changes.flatMap((change) => {
      const { node, script } = change;
      const others = loadsOf(node, SCRIPTS.slice(0, SCRIPTS.indexOf(script)));
      const names = [...preloadedBy(node), ...others.map(({ name }) => name)];
      return pick(change, (load) => names.some((name) => isCalled(load, name))).map(({ name }) => ({
        name,
        alias: node.alias,
      }));
    });
    return [...groupBy(all, ({ name }) => name)].map(([name, nodes]) => `${name}: ${aliasesOf(nodes)}`);
  };
  return [
    ...withLines(
      lines(({ node, script, loads }, isLoadedEarlier) => {
        const later = loadsOf(node, SCRIPTS.slice(SCRIPTS.indexOf(script) + 1));
        const repeated = later.filter((load) => loads.some(({ name }) => isCalled(load, name)));
        return [...loads.filter(isLoadedEarlier), ...repeated].filter(({ isGuarded }) => !isGuarded);
      }),
      finding.error('PLUGIN-LOADED-TWICE', {
        en: 'The script loads plugins that preloadModules or another script also loads. The second loadPlugin call fails and ends its script',
        zh: '该脚本加载的插件也会由 preloadModules 或其他脚本加载。重复调用 loadPlugin 会报错并中止脚本',
        accept: 'word',
        remedy: {
          en: 'Remove each call, or put it in a try block of its own.',
          zh: '请删除这些调用，或将每个调用单独放入 try 语句。',
        },
      }),
    ),
    ...withLines(
      lines(({ node, loads }) =>
        loads.filter(({ name }) => !node.files?.installed.some((each) => isCalled(each, name))),
      ),
      finding.warning('PLUGIN-NOT-INSTALLED', {
        en: 'The script loads plugins that are not in the nodes’ plugin directories',
        zh: '该脚本要加载的插件不在节点的插件目录中',
        accept: 'read',
        remedy: { en: 'Install them before you restart the nodes.', zh: '请在重启节点前安装这些插件。' },
      }),
    ),
    ...withLines(
      lines(({ node, script, loads }, isLoadedEarlier) =>
        (node.files?.scripts[script].loads ?? []).filter(
          (old) => !isLoadedEarlier(old) && !loads.some(({ name }) => isCalled(old, name)),
        ),
      ),
      finding.warning('PLUGIN-NO-LONGER-LOADED', {
        en: 'These plugins will no longer be loaded at start. A node does not start if a scheduled job needs one of them',
        zh: '以下插件将不再随节点启动而加载。若定时作业用到这些插件，节点将无法启动',
        accept: 'read',
        remedy: {
          en: 'Preload those that you need before you restart the nodes.',
          zh: '请在重启节点前预加载仍需使用的插件。',
        },
      }),
    ),
  ];
}
