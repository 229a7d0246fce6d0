import { exemptionOf } from '@/lib/cluster/installations/process/needrestart';
import type { ServiceState } from '@/lib/cluster/installations/process/systemd-host';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy, Text } from '@/lib/core/text';

/** What would start a node at boot. `file` and `engine` are states of unit files, such as `enabled`. */
export type Starter =
  | ({ kind: 'own' } & Pick<ServiceState, 'unit' | 'file' | 'masked' | 'differs' | 'shutdown' | 'unguarded'>)
  | { kind: 'other'; name: string; file: string }
  | { kind: 'container'; policy: string; engine: string }
  | { kind: 'boot-job' };

type Node = Pick<NodeArgs, 'alias' | 'address'>;

export const workersStayDown: Finding = finding.warning('SERVICES-NOT-AT-BOOT', {
  en: 'Data and compute nodes stay down after a reboot or a crash.',
  zh: '主机重启或节点崩溃后，数据节点和计算节点不会自动恢复。',
  seen: 'datanodeRestartInterval=0',
  remedy: {
    en: 'On the Maintenance → Services page, select “Restart them automatically”.',
    zh: '请在“运维 → 系统服务”页点击“设为自动恢复”。',
    targets: ['POST /clusters/{clusterId}/auto-restart on=true'],
  },
});

const staysDown = ({ alias, address }: Node, remedy: Remedy, seen?: string): Finding =>
  finding.warning('SERVICES-NOT-AT-BOOT', {
    en: 'Nothing starts this node when its host boots.',
    zh: '主机开机时不会自动启动该节点。',
    alias,
    host: address,
    seen,
    remedy,
  });

export const isOff = (file: string): boolean => /^(disabled|masked|enabled-runtime)/.test(file);

function unitOff(node: Node, unit: string, file: string): Finding {
  const command = `${file.startsWith('masked') ? `systemctl unmask ${unit} && ` : ''}systemctl enable ${unit}`;
  const remedy = {
    en: `On ${node.address}, run “${command}” as root.`,
    zh: `请在 ${node.address} 上以 root 执行“${command}”。`,
  };
  return staysDown(node, remedy, `${unit}: ${file}`);
}

const install: Remedy = {
  en: 'On the Maintenance → Services page, install the systemd services.',
  zh: '请在“运维 → 系统服务”页安装 systemd 服务。',
  targets: ['page services'],
};
const withoutSystemd: Text = {
  en: 'The host has no systemd. Add an @reboot line for the node’s start script to the crontab of its user.',
  zh: '该主机没有 systemd。请在运行节点的用户的 crontab 中，为启动脚本添加一行 @reboot。',
};
const restartPolicy: Text = {
  en: 'Set “restart: unless-stopped” in the Compose file, and run “docker update --restart unless-stopped” on the container.',
  zh: '请在 Compose 文件中设置“restart: unless-stopped”，并对该容器执行“docker update --restart unless-stopped”。',
};

function ownUnit(node: Node, own: Extract<Starter, { kind: 'own' }>, systemd: boolean): Finding[] {
  if (own.masked) {
    const remedy = {
      ...install,
      en: `On ${node.address}, run “systemctl unmask ${own.unit}” as root. ${install.en}`,
      zh: `请在 ${node.address} 上以 root 执行“systemctl unmask ${own.unit}”。${install.zh}`,
    };
    return [staysDown(node, remedy, `${own.unit}: masked`)];
  }
  if (isOff(own.file)) return [unitOff(node, own.unit, own.file)];
  if (own.file !== 'enabled') return [staysDown(node, systemd ? install : withoutSystemd)];
  if (!own.differs && !own.shutdown && !own.unguarded) return [];
  return [
    finding.warning('SERVICES-CHANGED', {
      en: 'A systemd service is not as Deck installs it, so a reboot may not stop or start the node correctly.',
      zh: 'systemd 服务与 Deck 安装的不一致，主机重启时可能无法正确停止或启动节点。',
      alias: node.alias,
      host: node.address,
      seen: own.unit,
      remedy: {
        en: 'On the Maintenance → Services page, install the services again. If you changed one on purpose, accept the risk.',
        zh: '请在“运维 → 系统服务”页重新安装服务。如是有意修改，请接受该风险。',
        targets: ['page services'],
      },
    }),
  ];
}

/** Returns the warning for a unit that Deck did not install and that needrestart may restart. */
export function restartedByUpdates({ alias, address }: Node, unit: string): Finding {
  const { path, content } = exemptionOf(unit);
  const command = shell`printf '%s\\n' ${content.trim()} > ${path}`;
  return finding.warning('SERVICES-NEEDRESTART', {
    en: 'After a library update, needrestart may restart this node’s service, regardless of quorum and freeze windows.',
    zh: '系统库更新后，needrestart 可能重启该节点的服务，且不会考虑多数派和变更冻结期。',
    alias,
    host: address,
    seen: unit,
    remedy: {
      en: `On ${address}, run this as root: ${command}`,
      zh: `请在 ${address} 上以 root 执行：${command}`,
    },
  });
}

/** Returns why a node may not come back after a reboot. */
export function bootFindings(node: Node, starter: Starter, systemd: boolean): Finding[] {
  if (starter.kind === 'boot-job') return [];
  if (starter.kind === 'own') return ownUnit(node, starter, systemd);
  if (starter.kind === 'container') {
    const engine: Starter = { kind: 'other', name: 'docker.service', file: starter.engine };
    const restarts = /^(always|unless-stopped)$/.test(starter.policy);
    return restarts
      ? bootFindings(node, engine, systemd)
      : [staysDown(node, restartPolicy, `restart: ${starter.policy || 'no'}`)];
  }
  const { name, file } = starter;
  if (file === 'enabled') return [];
  if (isOff(file)) return [unitOff(node, name, file)];
  return [
    finding.warning('SERVICES-BOOT-UNKNOWN', {
      en: `Deck cannot tell whether ${name} starts this node at boot.`,
      zh: `Deck 无法确定 ${name} 是否会在开机时启动该节点。`,
      alias: node.alias,
      host: node.address,
      remedy: {
        en: 'Check that on the host. If it does, accept the risk and give that as the reason.',
        zh: '请在主机上确认。如确实会启动，请接受该风险并注明原因。',
      },
    }),
  ];
}
