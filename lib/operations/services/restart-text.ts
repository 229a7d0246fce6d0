import type { Text } from '@/lib/core/text';

/** Describes the automatic restart of data and compute nodes. `toRestart` lists controllers that lack the saved interval. */
export function restartText(seconds: number, toRestart: string[]): Text {
  if (toRestart.length > 0)
    return {
      en: `Automatic restart of data and compute nodes is ${seconds > 0 ? 'on' : 'off'} in the saved configuration. The controllers may still be using an older setting. To apply the saved setting, restart ${toRestart.join(', ')}.`,
      zh: `已保存的配置${seconds > 0 ? '开启' : '关闭'}了数据节点和计算节点的自动恢复，但控制节点可能仍在使用旧设置。为确保生效，请重启 ${toRestart.join('、')}。`,
    };
  if (seconds > 0)
    return {
      en: `If a data or compute node crashes, it restarts automatically after ${seconds} s. Stopping a node in Deck does not trigger this restart, unless datanodeRestartLevel is OFFLINE. When the leader controller starts, it starts all data and compute nodes.`,
      zh: `数据节点和计算节点意外退出后，会在 ${seconds} 秒后自动重启；leader 启动时也会自动启动这些节点。在 Deck 中停止的节点不会自动重启（datanodeRestartLevel 为 OFFLINE 时除外）。`,
    };
  return {
    en: 'Data and compute nodes do not restart automatically. After a reboot, they stay down until you start them.',
    zh: '数据节点和计算节点不会自动恢复：主机重启后需手动执行“启动”。',
  };
}
