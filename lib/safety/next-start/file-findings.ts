// Says why a node would not start, or not as the same node. Pure.
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { STORAGE_SETTINGS } from '@/lib/cluster/storage/directories';
import { valueAfter } from '@/lib/core/commands/processes';
import type { Finding, Question } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { above } from '@/lib/core/lint/version';
import type { Text } from '@/lib/core/text';
import { licenceDaysLeft } from '@/lib/core/time/licence-days';
import { type Licence, parseLicence } from '@/lib/inventory/licences/parse';
import { effectsOf } from '@/lib/runs/registry';
import { putsOn } from './affected-nodes';
import { usesLicenceServer } from './licence-server';
import { isOn, type NextStart } from './next-start';
import type { FileFault } from './start-files';
import { ownerFindings } from './user-findings';

type Evidence = Pick<Question, 'alias' | 'host' | 'accept' | 'seen' | 'covers'>;

function evidence({ node, faults }: NextStart, kinds: FileFault[], more: string[] = []): Evidence {
  const own = faults.filter(({ fault }) => kinds.includes(fault)).map(({ subject }) => subject);
  const covers = [...new Set([...own, ...more])];
  return { ...about(node), accept: 'word', seen: covers.join('\n'), covers };
}

const shown = (all: Finding[]): Finding[] => all.filter(({ seen }) => seen);

export function programFindings(start: NextStart): Finding[] {
  const { alias, address, hostId, dir } = start.node;
  const noexec = finding.error('START-INSTALLATION', {
    en: `${alias} cannot start, because the file system with its executable on ${address} is mounted with “noexec”.`,
    zh: `${alias} 无法启动：${address} 上其可执行文件所在的文件系统以 noexec 方式挂载。`,
    ...evidence(start, ['noexec']),
    remedy: {
      en: 'As root, run “mount -o remount,exec” with the listed mount point, and remove “noexec” from its line in /etc/fstab.',
      zh: '请以 root 对所列挂载点执行“mount -o remount,exec”，并从 /etc/fstab 的对应行中删除 noexec。',
    },
  });
  // A new package does not repair this.
  if (noexec.seen) return [noexec];
  if (start.changes.some((step) => step.hostId === hostId && effectsOf(step).replaces.includes(dir)))
    return [];
  const remedy = {
    en: 'Check that the installation’s disk is mounted. Copy the listed files from another host or from the package of the version that the cluster runs, and make the executable runnable with “chmod +x”.',
    zh: '请确认安装目录所在磁盘已挂载。从其他主机或集群当前版本的安装包中复制所列文件，并用“chmod +x”赋予可执行文件执行权限。',
  };
  return shown([
    finding.error('START-INSTALLATION', {
      en: `${alias} cannot start, because its installation on ${address} is missing or incomplete.`,
      zh: `${alias} 在 ${address} 上的安装已丢失或不完整，无法启动。`,
      ...evidence(start, ['executable', 'library']),
      remedy,
    }),
    finding.error('START-OTHER-BINARY', {
      en: `The executable on ${address} was replaced while ${alias} was running. The node may start with another version, and convert its metadata without a backup.`,
      zh: `${alias} 运行期间，${address} 上的可执行文件已被替换。节点可能以其他版本启动，并在没有备份的情况下转换元数据。`,
      ...evidence(start, ['swapped']),
      remedy,
    }),
  ]).slice(0, 1);
}

export function optionFindings(start: NextStart): Finding[] {
  const { node, last, next } = start;
  const differing = STORAGE_SETTINGS.map((name) => `-${name}`).filter(
    (option) =>
      start.losses.length > 0 && valueAfter(last.command, option) !== valueAfter(next.command, option),
  );
  return shown([
    finding.error('LAUNCH-OPTIONS', {
      en: `${next.by} on ${node.address} starts ${node.alias} with other paths than it last had. The node may start empty, with the default password.`,
      zh: `${node.address} 上的 ${next.by} 启动 ${node.alias} 时使用的路径与上次不同，节点可能以空数据和默认密码启动。`,
      ...evidence(start, ['option'], differing),
      remedy: {
        en: 'Set the listed options back in that unit or script. After editing a unit, run “systemctl daemon-reload”.',
        zh: '请在该 unit 文件或脚本中将所列选项改回。修改 unit 文件后请执行“systemctl daemon-reload”。',
      },
    }),
  ]);
}

/** Without its user, a node's permissions mean nothing. */
function unitFindings(start: NextStart): Finding[] {
  const { alias, address } = start.node;
  if (!evidence(start, ['no-user', 'no-unit']).seen) return [];
  return [
    finding.error('START-ACCESS', {
      en: `${alias} cannot start, because its systemd unit names a user or another unit that does not exist on ${address}.`,
      zh: `${alias} 无法启动：其 systemd unit 指定的用户或依赖的 unit 在 ${address} 上不存在。`,
      ...evidence(start, ['no-user', 'no-unit', 'absent']),
      remedy: {
        en: 'Correct the listed lines in the unit, and run “systemctl daemon-reload”. Or put back what is missing. If you recreate the user, give it the uid that owns the node’s files.',
        zh: '请修正 unit 文件中的所列内容并执行“systemctl daemon-reload”，或补回缺少的项。重建用户时，其 uid 须与节点文件的属主一致。',
      },
    }),
  ];
}

export function accessFindings(start: NextStart): Finding[] {
  const { alias, address } = start.node;
  // Without a certificate the server makes its own, which is fine the first time.
  const lost: FileFault[] = isOn(start.record.ran?.settings.enableHTTPS) ? ['no-certificate'] : [];
  const ofUnit = unitFindings(start);
  const hasOtherCause = ofUnit.length > 0 || evidence(start, ['noexec']).seen;
  const closed: FileFault[] = ownerFindings(start).length > 0 ? ['denied'] : ['denied', 'unwritable'];
  return shown([
    ...ofUnit,
    finding.error('START-ACCESS', {
      en: `${alias} may not start, because it cannot use the listed paths on ${address}. They are missing, read-only or closed to its user.`,
      zh: `${alias} 可能无法启动：${address} 上的所列路径不存在、只读，或节点的运行用户无权访问。`,
      ...evidence(start, hasOtherCause ? [] : [...closed, 'absent']),
      remedy: {
        en: 'Check that their disks are mounted and writable. Put back what is missing, and give the paths to the node’s user with “chown -R”.',
        zh: '请确认所在磁盘已挂载且可写。补回缺少的文件或目录，并用 chown 将这些路径交给节点的运行用户。',
      },
    }),
    finding.error('START-NO-SPACE', {
      en: `${alias} may not start, because the listed directories on ${address} have no free space or no free inodes.`,
      zh: `${alias} 可能无法启动：${address} 上所列目录的磁盘空间或 inode 已用尽。`,
      ...evidence(start, ['full']),
      remedy: { en: 'Free some space on their disks.', zh: '请清理所在磁盘。' },
    }),
    finding.error('START-CERTIFICATE', {
      en: `The HTTPS certificate or key of ${alias} is missing or damaged on ${address}, or they do not belong together. The node would not start, or would make itself a new certificate.`,
      zh: `${alias} 在 ${address} 上的 HTTPS 证书或私钥缺失、损坏，或两者不匹配。节点将无法启动，或自行生成新证书。`,
      ...evidence(start, ['wrong-key', 'half-certificate', ...lost]),
      remedy: {
        en: 'Put the certificate (server.crt) and its unencrypted key (serverPrivate.key) in the directory of the listed file.',
        zh: '请将证书（server.crt）及其未加密的私钥（serverPrivate.key）放入所列文件的目录。',
      },
    }),
  ]);
}

/** What a licence has to cover. */
export interface Licensed {
  version: string | undefined;
  nodes: number;
}

function licenceFault({ node, licence, record }: NextStart, { version, nodes }: Licensed): Text | undefined {
  // An image has a licence of its own.
  if (!licence) return node.project ? undefined : { en: 'is missing', zh: '不存在' };
  // The server has accepted an older file, whatever Deck makes of it.
  const isNew = record.ran !== undefined && licence.changed > record.ran.startedAt;
  let terms: Licence;
  try {
    terms = parseLicence(licence.bytes);
  } catch {
    return isNew ? { en: 'is damaged or unreadable', zh: '已损坏或无法读取' } : undefined;
  }
  if ((licenceDaysLeft(terms.expiration, new Date()) ?? 0) < 0)
    return { en: `expired on ${terms.expiration}`, zh: `已于 ${terms.expiration} 过期` };
  if (isNew && version && terms.version && above(version, terms.version))
    return { en: `does not cover version ${version}`, zh: `不支持 ${version} 版本` };
  if (isNew && terms.maxNodes > 0 && terms.maxNodes < nodes)
    return { en: `has a node limit of ${terms.maxNodes}`, zh: `最多只允许 ${terms.maxNodes} 个节点` };
  return undefined;
}

export function licenceFindings(start: NextStart, licensed: Licensed): Finding[] {
  const { node, changes, settings } = start;
  const path = start.licence?.path ?? pathsOf(node).licence;
  if (usesLicenceServer(settings) || putsOn(node.hostId, changes).some((put) => put.path === path)) return [];
  const fault = licenceFault(start, licensed);
  if (!fault) return [];
  return [
    finding.error('START-LICENCE', {
      en: `${node.alias} would not start, because its licence file on ${node.address} ${fault.en}.`,
      zh: `${node.alias} 将无法启动：${node.address} 上的授权许可文件${fault.zh}。`,
      ...evidence(start, [], [path]),
      remedy: {
        en: 'Replace the cluster’s licence in Deck, or put a valid licence at the listed path.',
        zh: '请在 Deck 中更换集群的授权许可，或将有效的授权许可文件放到所列路径。',
      },
    }),
  ];
}
