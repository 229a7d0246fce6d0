// The messages of the operations on disks.
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { LATER } from './script';

export const badPath = (path: string): Finding =>
  finding.error('DISK-PATH', {
    en: `Deck cannot use “${show(path)}” as a data directory.`,
    zh: `“${show(path)}”不能用作数据目录。`,
    remedy: {
      en: 'Enter an absolute path outside the system’s and Deck’s own directories. Use only letters, digits and . _ - + @.',
      zh: '请输入系统目录和 Deck 自用目录之外的绝对路径，只能包含字母、数字和 . _ - + @。',
    },
  });

export const whichDirectory = ({ alias }: NodeArgs, choices: string[]): Finding =>
  finding.error('DISK-WHICH', {
    en: `The request does not identify one directory of ${alias}.`,
    zh: `无法根据请求确定 ${alias} 的某一个目录。`,
    seen: choices.join('\n'),
    remedy: {
      en: 'Give one of the listed directories as “parameter” and “from”. Agents and compute nodes have none.',
      zh: '请用“parameter”和“from”指定所列目录之一。代理节点和计算节点没有此类目录。',
    },
  });

export const noVolumes = (alias: string): Finding =>
  finding.error('DISK-ROLE', {
    en: `${show(alias)} is not a data node of this cluster, so it has no volumes.`,
    zh: `${show(alias)} 不是该集群的数据节点，没有数据卷。`,
    remedy: { en: 'Choose a data node.', zh: '请选择数据节点。' },
  });

export const absent = (node: NodeArgs, path: string): Finding =>
  finding.error('DISK-ABSENT', {
    en: `${path} does not exist on ${node.address}, or the SSH user cannot reach it.`,
    zh: `${node.address} 上不存在 ${path}，或 SSH 用户无权访问。`,
    ...about(node),
    remedy: {
      en: 'Check that its disk is mounted. If the node has never used this directory, change the parameter in the configuration instead.',
      zh: '请确认其所在磁盘已挂载。如果节点从未使用过该目录，直接在配置中修改参数即可。',
    },
  });

export const taken = (node: NodeArgs, path: string, other: string): Finding =>
  finding.error('DISK-TAKEN', {
    en: `${path} is already in use on ${node.address}${path === other ? '' : `: it overlaps ${other}`}.`,
    zh: `${node.address} 上的 ${path} 已被使用${path === other ? '' : `：它与 ${other} 重叠`}。`,
    ...about(node),
    remedy: { en: 'Choose a separate directory.', zh: '请另选一个独立的目录。' },
  });

export const occupied = (node: NodeArgs, path: string, seen: string): Finding =>
  finding.error('DISK-OCCUPIED', {
    en: `${path} on ${node.address} is not an empty directory.`,
    zh: `${node.address} 上的 ${path} 不是空目录。`,
    ...about(node),
    seen,
    remedy: {
      en: 'Choose a new or empty directory, or move the listed files elsewhere.',
      zh: '请选择新目录或空目录，或将所列文件移到别处。',
    },
  });

export const tangled = (node: NodeArgs, path: string): Finding =>
  finding.error('DISK-SHARED', {
    en: `Another parameter or node also uses ${path}, and Deck cannot tell their files apart.`,
    zh: `其他参数或节点也在使用 ${path}，Deck 无法区分各自的文件。`,
    ...about(node),
    remedy: {
      en: 'Have Deck move the other directory first. Or stop the nodes, run “cp -a DIRECTORY/. NEW_DISK”, and mount that disk at the directory’s path.',
      zh: '请先由 Deck 迁移另一个目录；或停止相关节点，执行“cp -a 目录/. 新磁盘”，再把新磁盘挂载到该目录的路径。',
    },
  });

export const notCopyable = (node: NodeArgs, path: string, seen: string): Finding =>
  finding.error('DISK-NOT-COPYABLE', {
    en: `Deck cannot make an exact copy of ${path} on ${node.address}.`,
    zh: `Deck 无法完整复制 ${node.address} 上的 ${path}。`,
    ...about(node),
    seen,
    remedy: {
      en: 'Have Deck work on the host as the owner of the listed files, or as root. Make relative links absolute, and take mounts, pipes and sockets out of the directory.',
      zh: '请让 Deck 以所列文件的属主或 root 身份操作该主机。将相对链接改为绝对链接，并移走目录中的挂载点、管道和套接字。',
    },
  });

export const notInspected = (node: NodeArgs, path: string, seen: string): Finding =>
  finding.error('DISK-NOT-INSPECTED', {
    en: `Deck could not tell whether ${path} on ${node.address} can be copied, because the search through its files failed.`,
    zh: `遍历 ${node.address} 上 ${path} 中的文件时出错，Deck 无法判断能否复制该目录。`,
    ...about(node),
    seen,
    remedy: {
      en: 'Fix the listed error and try again. For an input/output error, check the disk with dmesg.',
      zh: '请排除所列错误后重试。如果是输入/输出错误，请用 dmesg 检查磁盘。',
    },
  });

export const inspectedLater = (path: string): Finding =>
  finding.info('DISK-INSPECTED-LATER', {
    en: `Deck could not tell yet whether ${path} can be copied and fits, because listing its files takes too long for a review.`,
    zh: `遍历 ${path} 中的文件耗时过长，预览时还无法判断能否复制、空间是否足够。`,
    remedy: {
      en: 'You need not do anything. The run completes this check before it copies files or stops the node.',
      zh: '无需处理。任务会在复制文件和停止节点之前完成该检查。',
    },
  });

export const noRsync = (node: NodeArgs): Finding =>
  finding.info('DISK-NO-RSYNC', {
    en: `rsync is not installed on ${node.address}, so ${node.alias} stays down for the whole copy, and an interrupted copy starts again.`,
    zh: `${node.address} 上未安装 rsync，因此整个复制期间 ${node.alias} 都将保持停止，复制中断后需从头开始。`,
    ...about(node),
    fix: 'install-rsync',
    remedy: {
      en: 'Install rsync on the host first. Deck then copies while the node runs.',
      zh: '请先在该主机上安装 rsync，Deck 即可在节点运行期间复制。',
    },
  });

export const agentStays = (node: NodeArgs, why: Text): Finding =>
  finding.info('DISK-AGENT-RUNS', {
    en: `Deck cannot safely restart the agent of ${node.alias}, and leaves it running. If a controller restarts, it may start the node before the move is complete.`,
    zh: `Deck 无法安全地重启 ${node.alias} 的代理节点，因此不会停止它。控制节点一旦重启，可能在迁移完成前启动该节点。`,
    ...about(node),
    why,
    remedy: {
      en: 'Do not restart a controller during the move. If the run fails because the node started, start the same move again.',
      zh: '迁移期间请勿重启控制节点。如果任务因节点被启动而失败，请重新发起相同的迁移。',
    },
  });

export const otherWriters = (node: NodeArgs, path: string, seen: string): Finding =>
  finding.error('DISK-OTHER-WRITER', {
    en: `Another program is writing to files in ${path} on ${node.address}. After the move, it would write to the old copy.`,
    zh: `有其他程序正在写入 ${node.address} 上 ${path} 中的文件，迁移后它会继续写入旧数据。`,
    ...about(node),
    seen,
    remedy: {
      en: 'Stop that program until the move has finished, or take its files out of the directory.',
      zh: '请在迁移完成前停止该程序，或将其文件移出该目录。',
    },
  });

export const sameDisk = (node: NodeArgs, from: string, to: string): Finding =>
  finding.warning('DISK-SAME', {
    en: `${to} is on the same file system as ${from}, so the node gains no space.`,
    zh: `${to} 与 ${from} 位于同一文件系统，节点的可用空间不会增加。`,
    ...about(node),
    remedy: { en: 'If you meant a new disk, mount it first.', zh: '如果要使用新磁盘，请先挂载。' },
  });

export const inMemory = (node: NodeArgs, path: string): Finding =>
  finding.warning('DISK-MEMORY', {
    en: `${path} is in memory (tmpfs). Its data will be lost when ${node.address} reboots.`,
    zh: `${path} 位于内存文件系统（tmpfs），${node.address} 重启后其中的数据将丢失。`,
    ...about(node),
    accept: 'word',
    remedy: { en: 'Choose a directory on a disk.', zh: '请选择磁盘上的目录。' },
  });

export const temporary = (node: NodeArgs, path: string): Finding =>
  finding.warning('DISK-TEMPORARY', {
    en: `${path} is in a temporary directory. ${node.address} may delete its data at the next boot, or after a few days.`,
    zh: `${path} 位于临时目录中，${node.address} 可能在下次启动时或数天后删除其中的数据。`,
    ...about(node),
    accept: 'word',
    remedy: {
      en: 'Choose a directory outside /tmp and /var/tmp.',
      zh: '请选择 /tmp 和 /var/tmp 之外的目录。',
    },
  });

export const staying = (paths: string[]): Finding =>
  finding.info('DISK-STAYS', {
    en: `These directories have another use, and stay where they are: ${paths.join(', ')}.`,
    zh: `以下目录另有用途，将留在原处：${paths.join('、')}。`,
    remedy: {
      en: 'Keep their disk, or move them separately. A controller’s raft directory always stays in its home.',
      zh: '请保留其所在磁盘，或另行迁移。控制节点的 raft 目录始终位于其主目录。',
    },
  });

export const linkedAway = (path: string, seen: string): Finding =>
  finding.warning('DISK-LINKED', {
    en: `${path} contains symbolic links. Deck moves the links, but not the files that they lead to.`,
    zh: `${path} 中含有符号链接。Deck 只迁移链接本身，不迁移其指向的文件。`,
    seen,
    remedy: { en: 'Keep the disks that the links lead to.', zh: '请保留链接所指向的磁盘。' },
  });

export const keepLinks = (from: string, to: string): Finding =>
  finding.info('DISK-LINK', {
    en: `${from} must keep leading to ${to}, because DolphinDB’s metadata can contain the old path. Deck leaves symbolic links there.`,
    zh: `DolphinDB 的元数据中可能记有原路径，因此 ${from} 必须始终指向 ${to}。Deck 会在原处保留符号链接。`,
    remedy: {
      en: 'To remove the old disk, stop the node and unmount the disk. The review of its start then shows the command that creates the links again.',
      zh: '如需移除旧磁盘，请先停止节点并卸载磁盘。启动该节点时，检查结果会给出重新创建链接的命令。',
    },
  });

export const olderBackups = (): Finding =>
  finding.info('DISK-BACKUPS', {
    en: 'This directory holds metadata. Earlier metadata backups can be restored only after you move it back.',
    zh: '该目录存有元数据。此前的元数据备份须在目录迁回后才能恢复。',
    remedy: { en: 'Back up the metadata after the move.', zh: '请在迁移完成后重新备份元数据。' },
  });

export const unfinished = (node: NodeArgs, to: string): Finding =>
  finding.error('DISK-UNFINISHED', {
    en: `The move of a directory of ${node.alias} to ${to} is not finished.`,
    zh: `${node.alias} 的目录迁往 ${to} 的操作尚未完成。`,
    ...about(node),
    remedy: {
      en: 'Resume its run, or start the same move again. You can move the directory back afterwards.',
      zh: '请继续执行该任务，或重新发起相同的迁移。完成后可以再迁回。',
    },
  });

export const inContainer = (): Finding =>
  finding.error('DISK-CONTAINER', {
    en: 'Deck cannot move the directories of a node in a container.',
    zh: 'Deck 无法迁移容器中节点的目录。',
    remedy: {
      en: 'Stop the host’s nodes and agent in Deck. On the host, run “cp -a DIRECTORY/. NEW_DISK”, and mount that disk at the directory’s path. Then start them in Deck, which checks the copy.',
      zh: '请在 Deck 中停止该主机上的节点和代理节点，在主机上执行“cp -a 目录/. 新磁盘”，并把新磁盘挂载到该目录的路径。然后在 Deck 中启动，Deck 会检查复制的数据。',
    },
  });

export const ranMeanwhile = ({ alias }: NodeArgs): AppError =>
  new AppError('DISK-NODE-RAN', {
    en: `${alias} was started, or its files changed, during the move. Deck has not switched to the copy.`,
    zh: `迁移期间 ${alias} 被启动过，或其文件发生了变化。Deck 未切换到新目录。`,
    remedy: {
      en: 'Turn off whatever started the node or wrote to the directory. Then start the same move again.',
      zh: '请先停用启动该节点或写入该目录的程序，再重新发起相同的迁移。',
    },
  });

export const copyFailed = (
  { address, alias }: NodeArgs,
  to: string,
  seen: string,
  isDown: boolean,
): AppError =>
  new AppError('DISK-COPY', {
    en: `The copy to ${to} on ${address} failed, or differs from the original. The original is unchanged.${isDown ? ` ${alias} is stopped until you resume the run or start it.` : ''}`,
    zh: `向 ${address} 上 ${to} 的复制失败，或结果与原目录不一致。原目录未改动。${isDown ? `${alias} 已停止，继续执行任务或启动该节点后才会恢复。` : ''}`,
    seen,
    remedy: {
      en: 'Check the disk and its free space, then resume the run. To give up the move, start any stopped nodes, and finalize the move to delete the unfinished copy.',
      zh: '请检查磁盘及其可用空间，然后继续执行任务。如需放弃迁移，请启动已停止的节点，再执行“确认完成”以删除未完成的副本。',
    },
  });

export const halfSwitched = ({ alias }: NodeArgs, from: string, seen: string): AppError =>
  new AppError('DISK-HALF-SWITCHED', {
    en: `The switch to the copy was interrupted, and ${alias} has since written to ${from} without all of its data.`,
    zh: `切换到新目录的过程被中断，此后 ${alias} 在数据不完整的情况下写入过 ${from}。`,
    seen,
    remedy: {
      en: `Keep the node stopped, run the listed command on its host, and resume the run. The command undoes the switch, and keeps what was written since in directories named ${LATER}-*.`,
      zh: `请保持节点停止，在其主机上执行所列命令，然后继续执行任务。该命令会撤销切换，并将此后写入的内容保留在名为 ${LATER}-* 的目录中。`,
    },
  });
