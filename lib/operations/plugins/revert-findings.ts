import { loadsAtStart, statesOf } from '@/lib/cluster/plugins/states';
import { type NodePlugins, SCRIPTS } from '@/lib/cluster/plugins/view';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { fitsServer } from '@/lib/inventory/plugins/description';
import type { PluginLoad } from '@/lib/inventory/plugins/schemas';
import { scriptFindings, takesEffect, unreadableFindings, withLines } from './findings';
import type { Placement } from './plan';

/** The previous files of one path. */
export interface Kept extends Placement {
  address: string;
  /** The output of `stateCommand`. */
  holds: 'unsaved' | 'previous' | 'new' | 'other';
  wasAbsent: boolean;
  version?: string | undefined;
  loads: PluginLoad[];
}

export const isRestorable = ({ holds }: Kept): boolean => holds === 'new' || holds === 'other';

const lineOf = ({ address, target }: Kept): string => `${address}: ${target.path}`;

function isNeeded(node: NodePlugins, { target }: Kept): boolean {
  if (target.kind === 'module') return node.preload.includes(target.name);
  return statesOf(node).some((state) => state.installed?.path === target.path && loadsAtStart(state));
}

/** Checks what the nodes lose when the previous files return. Pure. */
export function revertFindings(all: Kept[], nodes: NodePlugins[]): Finding[] {
  const restored = all.filter(isRestorable);
  if (restored.length === 0 && nodes.every(({ files }) => files))
    return [
      finding.error('PLUGIN-NOTHING-TO-REVERT', {
        en: 'There is nothing to revert. The previous files are already in place, or the hosts have no copy of them',
        zh: '没有可撤销的内容：原有文件已在原位，或主机上没有其副本',
        remedy: { en: 'Upload and install the version that you want.', zh: '请上传并安装所需的版本。' },
      }),
    ];
  const pairs = restored.flatMap((kept) =>
    nodes.filter(({ hostId }) => hostId === kept.hostId).map((node) => ({ kept, node })),
  );
  const lost = pairs.filter(
    ({ kept, node }) => kept.wasAbsent || fitsServer(kept.version, node.server) === false,
  );
  const changed = all.filter(({ holds }) => holds === 'other').map(lineOf);
  return [
    ...unreadableFindings(nodes),
    ...withLines(
      lost
        .filter(({ kept, node }) => isNeeded(node, kept))
        .map(({ kept, node }) => `${node.alias}: ${kept.target.name}`),
      finding.error('PLUGIN-STILL-NEEDED', {
        en: 'These nodes load it when they start, and there is no previous version that fits the server',
        zh: '以下节点启动时需要加载它，而安装前没有与 server 匹配的版本',
        remedy: {
          en: 'First remove it from preloadModules and the start-up scripts.',
          zh: '请先将其从 preloadModules 和启动脚本中移除。',
        },
      }),
    ),
    ...withLines(
      lost.map(({ kept }) => lineOf(kept)),
      finding.warning('PLUGIN-REMOVED', {
        en: 'These paths held nothing usable before the installation, so the nodes lose what was installed',
        zh: '安装前以下路径没有可用的文件，撤销后节点将无法再使用所安装的内容',
        accept: 'word',
        covers: lost.map(({ kept }) => lineOf(kept)),
        why: {
          en: 'A node does not start if a scheduled job or function view calls a missing plugin. Deck cannot see the code of jobs.',
          zh: '若定时作业或函数视图调用了缺失的插件，节点将无法启动。Deck 无法查看作业的代码。',
        },
        remedy: {
          en: 'First check that no job, function view or script needs it.',
          zh: '请先确认没有作业、函数视图或脚本依赖它。',
        },
      }),
    ),
    ...scriptFindings(
      pairs.flatMap(({ kept: { target, loads }, node }) =>
        SCRIPTS.filter((script) => node.files?.scripts[script].path === target.path).map((script) => ({
          node,
          script,
          loads,
        })),
      ),
    ),
    ...withLines(
      changed,
      finding.warning('PLUGIN-CHANGED-SINCE', {
        en: 'These files have changed since the installation. Reverting undoes those changes too',
        zh: '以下文件在安装后又有改动，撤销时这些改动也会被还原',
        accept: 'read',
        covers: changed,
        remedy: {
          en: 'If you need them later, Deck keeps a copy in .deck/plugins on each host.',
          zh: 'Deck 会在各主机的 .deck/plugins 中保留副本，需要时可取回。',
        },
      }),
    ),
    ...withLines(
      all.filter(({ holds }) => holds === 'unsaved').map(lineOf),
      finding.warning('PLUGIN-NOT-KEPT', {
        en: 'The hosts have no previous files for these paths, which stay as they are',
        zh: '主机上没有以下路径的原有文件，这些路径将保持不变',
        accept: 'read',
        remedy: { en: 'Upload and install the version that you want.', zh: '请上传并安装所需的版本。' },
      }),
    ),
    takesEffect(),
  ];
}
