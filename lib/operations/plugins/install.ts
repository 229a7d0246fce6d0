import 'server-only';
import pMap from 'p-map';
import { z } from 'zod';
import { AT_ONCE, clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { probePaths } from '@/lib/cluster/plugins/probe';
import type { ClusterPlugins, NodePlugins } from '@/lib/cluster/plugins/view';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { runsQueries } from '@/lib/core/topology/roles';
import { isSameName } from '@/lib/inventory/plugins/description';
import type { PluginFile } from '@/lib/inventory/plugins/schemas';
import { fileGone, listPluginFiles, pluginZip } from '@/lib/inventory/plugins/store';
import { to } from '@/lib/runs/result';
import type { Case, Operation } from '../operation';
import { placePluginFiles, stagePluginFiles } from './actions';
import { pluginFindings, scriptFindings, takesEffect, unreadableFindings, withLines } from './findings';
import { type Placement, placeStages, sendStages, targetOf } from './plan';

const Input = z.object({
  clusterId: z.string().max(64),
  fileId: z.string().max(64),
  /** The parameter that names a script. */
  script: z.enum(['startup', 'postStart']).optional(),
  aliases: z.array(z.string().max(256)).min(1).max(5000).optional(),
});
type Input = z.infer<typeof Input>;

interface Found extends Placement {
  address: string;
  /** A file is where a directory must go, or the reverse, or the path cannot be read. */
  isBlocked: boolean;
  /** The same module in its other form, .dos or .dom. */
  twin?: string;
}

interface Facts extends ClusterPlugins {
  file: PluginFile;
  placements: Found[];
}

/** A script that creates streams would fail on a controller, so controllers get it only on request. */
const chosenOf = (nodes: NodePlugins[], { kind }: PluginFile, { aliases }: Input): NodePlugins[] =>
  nodes.filter((node) => aliases?.includes(node.alias) ?? (kind !== 'script' || runsQueries(node)));

function pathsFor({ files }: NodePlugins, file: PluginFile, { script = 'startup' }: Input): string[] {
  if (!files) return [];
  if (file.kind === 'script') return [files.scripts[script].path];
  if (file.kind === 'module') return [`${files.moduleDir}/${file.path}`];
  const present = files.installed.filter(({ name }) => isSameName(name, file.name));
  const fresh = present.some(({ isOutside }) => !isOutside) ? [] : [`${files.pluginDir}/${file.name}`];
  return [...present.map(({ path }) => path), ...fresh];
}

const twinOf = (path: string): string =>
  path.replace(/\.do[sm]$/, (end) => (end === '.dos' ? '.dom' : '.dos'));

async function gatherFacts(cluster: ResolvedCluster, input: Input): Promise<Facts> {
  const file = (await listPluginFiles(cluster.id)).find(({ id }) => id === input.fileId);
  if (!file) throw fileGone();
  if (file.kind === 'plugin') await pluginZip(file.sha256, file.fileName);
  const seen = await clusterPlugins(cluster);
  const wanted = chosenOf(seen.nodes, file, input).flatMap((node) =>
    pathsFor(node, file, input).map((path) => ({ ...node, path })),
  );
  const placements = await pMap(
    [...groupBy(wanted, ({ hostId }) => hostId)],
    async ([hostId, own]) => {
      const probed = await onHost(hostId, (conn) =>
        probePaths(
          conn,
          own.flatMap(({ path }) => [path, twinOf(path)]),
        ),
      );
      return own.map(
        ({ address, dir, path }): Found => ({
          hostId,
          address,
          dir,
          target: targetOf(file, probed(path).real),
          isBlocked: !['none', file.kind === 'plugin' ? 'directory' : 'file'].includes(probed(path).type),
          ...(file.kind === 'module' && probed(twinOf(path)).type !== 'none' && { twin: twinOf(path) }),
        }),
      );
    },
    { concurrency: AT_ONCE },
  );
  return { ...seen, file, placements: placements.flat() };
}

function startScriptFindings({ input, facts: { file, nodes, placements } }: Case<Input, Facts>): Finding[] {
  const { script = 'startup' } = input;
  const chosen = chosenOf(nodes, file, input);
  const readers = nodes.filter((node) =>
    placements.some(
      ({ hostId, target }) =>
        hostId === node.hostId && node.files?.scripts[script].searched.includes(target.path),
    ),
  );
  return [
    ...scriptFindings(readers.map((node) => ({ node, script, loads: file.loads ?? [] }))),
    ...withLines(
      readers.filter((node) => !chosen.includes(node)).map(({ alias }) => alias),
      finding.warning('PLUGIN-SCRIPT-SHARED', {
        en: 'These other nodes read the same file, so they will run the new script too',
        zh: '以下节点读取同一文件，因此也会执行新脚本',
        accept: 'read',
        remedy: {
          en: 'To keep them apart, first give them different paths in the startup or postStart parameter.',
          zh: '如需区分，请先通过 startup 或 postStart 参数为它们指定不同的路径。',
        },
      }),
    ),
  ];
}

function validate(it: Case<Input, Facts>): Finding[] {
  const { file, nodes, variant, placements } = it.facts;
  const chosen = chosenOf(nodes, file, it.input);
  const unknown = it.input.aliases?.filter((alias) => !nodes.some((node) => node.alias === alias));
  return [
    ...withLines(
      unknown ?? (chosen.length > 0 ? [] : ['datanode, computenode']),
      finding.error('PLUGIN-NO-NODE', {
        en: 'The cluster has no such node to install on',
        zh: '集群中没有可供安装的相应节点',
        remedy: {
          en: 'Choose from the nodes that the Config → Plugins page lists.',
          zh: '请从“配置 → 插件”页列出的节点中选择。',
          targets: ['page plugins'],
        },
      }),
    ),
    ...unreadableFindings(chosen),
    ...(file.kind === 'plugin' ? pluginFindings(file, chosen, variant) : []),
    ...(file.kind === 'script' ? startScriptFindings(it) : []),
    ...withLines(
      placements.flatMap(({ address, target, isBlocked }) =>
        isBlocked ? [`${address}: ${target.path}`] : [],
      ),
      finding.error('PLUGIN-PATH-TAKEN', {
        en: 'These paths cannot be read, or hold a different kind of file',
        zh: '以下路径无法读取，或已被其他类型的文件占用',
        remedy: {
          en: 'Correct the parameter that names the path, or move what is there.',
          zh: '请修正指定该路径的参数，或移走该路径上的内容。',
        },
      }),
    ),
    ...withLines(
      placements.flatMap(({ address, twin }) => (twin ? [`${address}: ${twin}`] : [])),
      finding.warning('PLUGIN-MODULE-TWIN', {
        en: 'The module also exists in another form, which nodes may load instead',
        zh: '该模块还存在另一种格式的文件，节点可能改为加载该文件',
        accept: 'read',
        remedy: { en: 'Replace or remove those files too.', zh: '请一并替换或删除这些文件。' },
      }),
    ),
    ...withLines(
      file.isGbk ? [file.fileName] : [],
      finding.warning('PLUGIN-GBK', {
        en: 'The file is in GBK, and Deck does not convert it. Its Chinese strings will not match UTF-8 data',
        zh: '该文件为 GBK 编码，Deck 不做转换。其中的中文字符串与 UTF-8 数据不一致',
        accept: 'read',
        remedy: {
          en: 'Unless you need GBK, save it as UTF-8 and upload it again.',
          zh: '如非必须使用 GBK，请以 UTF-8 保存后重新上传。',
        },
      }),
    ),
    takesEffect(),
  ];
}

function title({ cluster, input: { script = 'startup' }, facts: { file } }: Case<Input, Facts>): Text {
  const name = `${file.name} ${file.version ?? ''}`.trim();
  const { en, zh } = {
    plugin: { en: 'plugin', zh: '插件' },
    module: { en: 'module', zh: '模块' },
    script: { en: `${script} script`, zh: ` ${script} 脚本` },
  }[file.kind];
  return { en: `Install ${en} ${name} on ${cluster.name}`, zh: `在 ${cluster.name} 上安装${zh} ${name}` };
}

/** Installs an uploaded plugin, module or start-up script where each node looks for it. Shows the paths. */
export const installPlugin: Operation<Input, Facts, string[]> = {
  kind: 'install-plugin',
  policy: { effect: 'files', resumeAfter: ['none', 'start-stop'] },
  shellAccess: true,
  help: {
    summary: {
      en: 'Install an uploaded plugin, module or start-up script',
      zh: '安装已上传的插件、模块或启动脚本',
    },
    notes:
      '`fileId` is the name or id of an uploaded file. For a script, `script` names its parameter and defaults to `startup`. Without `aliases`, a script goes to all data and compute nodes, and a plugin or module goes to the controllers too. Needs the operator role on all clusters.',
  },
  example: { fileId: 'mysql' },
  outcome: {
    changes: {
      en: 'The uploaded files are installed on the nodes’ hosts.',
      zh: '将上传的文件安装到节点所在主机。',
    },
    back: {
      en: 'Revert this installation on the Config → Plugins page.',
      zh: '在“配置 → 插件”页撤销本次安装。',
    },
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The plugin is installed.', zh: '插件已安装。' }, links: [to.plugins] },
  family: 'startStop',
  actions: [stagePluginFiles, placePluginFiles],
  input: Input,
  title,
  gatherFacts,
  validate,
  plan: ({ id, cluster, facts: { placements } }) => [
    ...sendStages(contextOf(cluster), id, placements),
    ...placeStages(contextOf(cluster), id, placements),
  ],
  show: ({ facts }) => [
    ...new Set(facts.placements.map(({ address, target }) => `${address}: ${target.path}`)),
  ],
};
