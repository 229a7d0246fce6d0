import { aliasesOf, listOf, loadsAtStart, type PluginState, statesOf } from '@/lib/cluster/plugins/states';
import type { NodePlugins } from '@/lib/cluster/plugins/view';
import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { fitsServer, isSameName, releaseOf } from '@/lib/inventory/plugins/description';
import type { PluginFile } from '@/lib/inventory/plugins/schemas';
import { fitsBuild, withLines } from '@/lib/operations/plugins/findings';
import { type Placement, targetOf } from '@/lib/operations/plugins/plan';
import type { UpgradeFacts } from './facts';
import { ask } from './question';

export interface PluginFacts extends Pick<UpgradeFacts, 'to'> {
  nodes: NodePlugins[];
  /** Newest first. */
  uploads: PluginFile[];
}

/**
 * - `shipped`, `uploaded`: the package or an upload replaces it.
 * - `expected`: it is needed, and the run looks for it in the package once the hosts have downloaded that.
 * - `missing`: it is needed, and Deck has no replacement.
 * - `unsure`: Deck cannot tell whether it is needed or whether it fits, or cannot replace it.
 */
type Outcome = 'fits' | 'shipped' | 'uploaded' | 'expected' | 'missing' | 'unsure' | 'unused';
type Decided = PluginState & { outcome: Outcome; upload?: PluginFile };

const isInPackageDir = ({ node: { files }, installed }: PluginState): boolean =>
  files !== undefined && files.pluginDir === files.packageDir && !installed?.isOutside;

function outcomeOf(state: PluginState, { to, uploads }: PluginFacts): Pick<Decided, 'outcome' | 'upload'> {
  const { node, name, installed } = state;
  const fits = fitsServer(installed?.version, to.version);
  if (isInPackageDir(state) && to.plugins?.includes(name)) return { outcome: 'shipped' };
  if (fits) return { outcome: 'fits' };
  const upload = uploads.find(
    (file) =>
      isSameName(file.name, name) &&
      fitsServer(file.version, to.version) &&
      fitsBuild(file, node.files?.arch, to.variant),
  );
  // A plugin that is loaded but not found came from a directory that Deck does not know.
  const isAbsent = state.isPreloaded && !state.isLoaded && node.files !== undefined;
  const isReplaceable = installed ? !installed.isLoose : isAbsent;
  if (upload && isReplaceable) return { outcome: 'uploaded', upload };
  if (!loadsAtStart(state))
    return { outcome: state.isLoaded === false && !node.configProblem ? 'unused' : 'unsure' };
  if (!isReplaceable || (installed && fits === undefined)) return { outcome: 'unsure' };
  return { outcome: isInPackageDir(state) && !to.plugins ? 'expected' : 'missing' };
}

const decideAll = (facts: PluginFacts): Decided[] =>
  facts.nodes.flatMap(statesOf).map((state): Decided => {
    const decided = { ...state, ...outcomeOf(state, facts) };
    const isUnsure =
      !['missing', 'expected'].includes(decided.outcome) &&
      state.loads.some(({ isElsewhere }) => isElsewhere);
    return isUnsure ? { ...decided, outcome: 'unsure' } : decided;
  });

/** Returns the uploads that an upgrade installs. Pure. */
export function pluginPlacements(facts: PluginFacts | undefined): Placement[] {
  return (facts ? decideAll(facts) : []).flatMap((state) => {
    const { node, name, installed, upload } = state;
    if (!upload) return [];
    const target = targetOf(upload, installed?.path ?? `${node.files?.pluginDir}/${upload.name}`);
    return [
      {
        hostId: node.hostId,
        dir: node.dir,
        target: { ...target, ...(isInPackageDir(state) && { unlessShipped: name }) },
      },
    ];
  });
}

/** Returns the plugins that a package which Deck has not seen must hold. Pure. */
export const expectedPlugins = (facts: PluginFacts | undefined): PluginState[] =>
  facts ? decideAll(facts).filter(({ outcome }) => outcome === 'expected') : [];

const namesOf = (states: Decided[]): string => listOf(states.map(({ name }) => name));

function linesOf(states: Decided[]): string[] {
  const label = ({ name, installed, upload }: Decided): string =>
    [name, installed?.version, upload && `→ ${upload.version} (${upload.fileName}, ${upload.createdBy})`]
      .filter(Boolean)
      .join(' ');
  return [...new Set(states.map(label))].map(
    (text) => `${text}: ${aliasesOf(states.filter((each) => label(each) === text).map(({ node }) => node))}`,
  );
}

function questions(unsure: Decided[], { nodes, to }: PluginFacts): Finding[] {
  // Deck does not read a container's files, so it relies on the node's list of loaded plugins there.
  const unread = nodes.filter(({ files, loaded }) => !files && !(loaded && to.image));
  const lines = [...linesOf(unsure), ...(unread.length > 0 ? [`?: ${aliasesOf(unread)}`] : [])];
  if (lines.length === 0) return [];
  return [
    ...withLines(
      lines,
      finding.warning('V-UPG-07', {
        en: `These plugins may be in use, and Deck cannot confirm that they will fit ${to.version}`,
        zh: `以下插件可能正在使用，Deck 无法确认它们与 ${to.version} 匹配`,
        why: unread[0]?.filesProblem,
        remedy: {
          en: 'The Config → Plugins page shows what Deck could read. Upload the new builds there, and the upgrade installs them. For containers, put them in the new image.',
          zh: '“配置 → 插件”页显示了 Deck 能读取到的信息。在该页上传新版本插件后，升级时会自动安装。容器集群请将插件放入新镜像。',
          targets: ['page plugins'],
        },
      }),
    ),
    ask(
      'UPGRADE-ASK-PLUGINS',
      'I have checked the plugins that Deck cannot confirm, and will update them myself if needed.',
      '我已核对 Deck 无法确认的插件，如有需要将自行更新。',
    ),
  ];
}

/** Checks that the nodes will have the plugins that they load. `isOnline`: the package arrives only after the stop. Pure. */
export function pluginChecks(facts: PluginFacts | undefined, isOnline: boolean): Finding[] {
  if (!facts) return [];
  const all = decideAll(facts);
  const having = (...outcomes: Outcome[]): Decided[] =>
    all.filter(({ outcome }) => outcomes.includes(outcome));
  const missing = isOnline ? having('missing', 'expected') : having('missing');
  const release = `${releaseOf(facts.to.version)} (${[facts.to.arch, facts.to.variant].join(' ').trim()})`;
  return [
    ...withLines(
      linesOf(missing),
      inDoubt(
        finding.error('UPGRADE-PLUGIN-MISSING', {
          en: `Nodes load these plugins when they start, and Deck has no build of them for ${release}: ${namesOf(missing)}`,
          zh: `节点启动时会加载以下插件，但 Deck 中没有适用于 ${release} 的版本：${namesOf(missing)}`,
          fix: 'plugins',
          covers: [...new Set(missing.map(({ name }) => name))],
          remedy: {
            en: 'Upload the new builds on the Config → Plugins page and check again. The upgrade installs them. If you no longer need a plugin, remove it from preloadModules and the start-up scripts.',
            zh: '请在“配置 → 插件”页上传新版本插件后重新检查，升级时会自动安装。不再需要的插件，请从 preloadModules 和启动脚本中移除。',
            targets: ['page plugins'],
          },
        }),
        {
          assumption: 'WORK-12',
          because: {
            en: 'If a plugin does not load, its nodes may not start, or may lose their feeds and jobs, until you install it or roll back.',
            zh: '若插件无法加载，相关节点可能无法启动，或其数据接入和作业中断，直至安装插件或回退。',
          },
        },
      ),
    ),
    ...withLines(
      linesOf(isOnline ? [] : having('expected')),
      finding.warning('UPGRADE-PLUGIN-EXPECTED', {
        en: 'Nodes load these plugins when they start. If the downloaded package lacks them, the run fails before it stops any node',
        zh: '节点启动时会加载以下插件。若下载的安装包中没有这些插件，任务将在停止节点之前失败',
        fix: 'plugins',
        remedy: {
          en: 'Upload the new builds on the Config → Plugins page first.',
          zh: '建议先在“配置 → 插件”页上传新版本插件。',
          targets: ['page plugins'],
        },
      }),
    ),
    ...questions(having('unsure'), facts),
    ...withLines(
      linesOf(having('uploaded', 'shipped')),
      finding.info('V-UPG-07', {
        en: `Plugins that will be upgraded with the binaries: ${namesOf(having('uploaded', 'shipped'))}`,
        zh: `随程序一同更新的插件：${namesOf(having('uploaded', 'shipped'))}`,
      }),
    ),
    ...withLines(
      linesOf(having('unused')),
      finding.info('UPGRADE-PLUGIN-UNUSED', {
        en: 'These plugins are not in use. They may not load after the upgrade',
        zh: '以下插件未被使用，升级后可能无法加载',
        remedy: {
          en: 'If you need one later, install its new build on the Config → Plugins page.',
          zh: '日后如需使用，请在“配置 → 插件”页安装新版本。',
          targets: ['page plugins'],
        },
      }),
    ),
  ];
}
