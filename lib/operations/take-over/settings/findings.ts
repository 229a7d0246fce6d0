// What the review says about the settings and files of containers that Deck recreates. Pure.
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { isMountable } from '@/lib/core/topology/mountable';
import { type FoundCluster, imageOf, type NamedInstallation, type SeenHost } from '../clusters';
import { configuredPaths } from '../recreation-spec';
import { isCarried } from './mounts';
import { placeOf } from './other-files';
import { nameOf, overrideOf } from './override';

const DECKS_OPTIONS = /^-(console|mode|home|config|logFile|nodesFile|clusterConfig)$/;

/** Only their names, because a value may be a password. */
const ownOptions = (args: string[]): string[] =>
  args.filter(
    (word, at) =>
      /^-[a-z]\w*$/i.test(word) &&
      !args[at - 1]?.startsWith('-') &&
      !DECKS_OPTIONS.test(word) &&
      args[at + 1] !== 'dolphindb.dos',
  );

type Lists = Record<'unread' | 'retagged' | 'kept' | 'lost' | 'files' | 'disks' | 'dirs', string[]>;

function listsOf(cluster: FoundCluster, installation: NamedInstallation): Lists {
  const { host, at } = installation;
  const seen = [...at.started, ...(at.spare ?? [])].map((each) => ({
    ...each,
    old: host.containers?.[each.pid],
  }));
  const read = seen.flatMap(({ old, ...each }) => (old && 'id' in old ? [{ ...each, old }] : []));
  const paths = configuredPaths(cluster, installation);
  const own = { inside: at.apart ?? '', outside: paths.filter(isMountable) };
  const of = (role: string) => read.flatMap((each) => (each.role === role ? [each.old] : []));
  const { kept, lost } = overrideOf({ controller: of('controller'), agent: of('agent') }, own);
  const replaced = read.flatMap(({ old, args }) =>
    [
      ...ownOptions(args).map((option) => `command ${option}`),
      ...(old.image === imageOf(cluster) ? [] : [`image ${old.image}`]),
    ].map((text) => `${nameOf(old)}: ${text}`),
  );
  return {
    unread: seen.flatMap(({ old }) => (old && 'error' in old ? [old.error] : [])),
    retagged: read.flatMap(({ old }) =>
      old.isRetagged ? [shell`docker tag ${old.imageId ?? ''} ${old.image}`] : [],
    ),
    disks: read.flatMap(({ old }) => old.disks.map((line) => `${nameOf(old)}: ${line}`)),
    dirs: read.some(({ old }) => old.disks.length > 0) ? [at.programs] : [],
    kept,
    lost: [...lost, ...replaced],
    files: read.flatMap(({ old }) =>
      old.files
        .filter((path) => !isCarried(path, own))
        .map(
          (path) =>
            `${nameOf(old)}: ${path} → ${placeOf(path, at.programs, own.inside) ?? `${at.programs}/saved`}`,
        ),
    ),
  };
}

function findingsOn({ name, address }: SeenHost, all: Lists[]): Finding[] {
  const about = (list: keyof Lists) => ({
    host: address,
    seen: [...new Set(all.flatMap((each) => each[list]))].join('\n'),
  });
  const dirs = all.flatMap((each) => each.dirs);
  return [
    finding.error('TAKE-DOCKER', {
      en: `Deck cannot read the settings and files of the containers on ${name}, so it cannot recreate them safely.`,
      zh: `Deck 无法读取 ${name} 上容器的设置和文件，因此无法安全地重建容器。`,
      ...about('unread'),
      remedy: {
        en: 'Check that Docker Compose started the containers, and that docker inspect and docker diff work for them as root. Then scan again.',
        zh: '请确认容器由 Docker Compose 启动，且 root 能对其执行 docker inspect 和 docker diff，然后重新扫描。',
      },
    }),
    finding.error('TAKE-IMAGE', {
      en: `The image tag on ${name} no longer names the image that the containers run. New containers would run different binaries.`,
      zh: `${name} 上的镜像标签已不再指向容器正在运行的镜像，新容器会运行不同的程序。`,
      ...about('retagged'),
      remedy: {
        en: 'Run the command shown on the host, then scan again.',
        zh: '请在主机上执行所示命令，然后重新扫描。',
      },
    }),
    finding.warning('TAKE-NOT-KEPT', {
      en: `The new containers on ${name} will not have these settings.`,
      zh: `${name} 上的新容器将不保留以下设置。`,
      accept: 'read',
      ...about('lost'),
      why: {
        en: 'They run as root on the host’s network, with Deck’s start command and the image’s binaries. Node data on a listed mount is copied to the host, at the path that it has in the container.',
        zh: '新容器以 root 身份在主机网络上运行，使用 Deck 的启动命令和镜像中的程序。所列挂载中的节点数据会复制到主机上，路径与容器内相同。',
      },
      remedy: {
        en: 'Check that the cluster and its clients work without them. Put any listed server options in the config files before the take-over. Data on a listed mount may end up on another disk: to keep it where it is, first bind-mount its directory on the host at the path that it has in the container, and add the mount to /etc/fstab. For a mount in the installation’s data directory, follow TAKE-OTHER-DISK instead.',
        zh: '请确认集群及其客户端不依赖这些设置。若其中有 DolphinDB 的启动参数，请在接管前将其写入配置文件。所列挂载中的数据可能会被复制到另一块磁盘；如需留在原磁盘，请先在主机上将其目录 bind 挂载到与容器内相同的路径，并写入 /etc/fstab。若挂载位于安装目录的 data 目录中，请改按 TAKE-OTHER-DISK 处理。',
      },
    }),
    finding.warning('TAKE-OTHER-DISK', {
      en: `The take-over copies the nodes’ data on ${name} to another file system, and all new data goes there.`,
      zh: `接管会将 ${name} 上的节点数据复制到另一个文件系统，此后的新数据都写入该文件系统。`,
      accept: 'read',
      ...about('disks'),
      why: {
        en: 'The present disk keeps only an outdated copy, so its free space and its snapshots no longer serve the cluster.',
        zh: '现有磁盘上只会留下不再更新的旧数据，其剩余空间和快照对集群不再起作用。',
      },
      remedy: {
        en: `To stay on the present disk, create a new, empty directory on it and bind-mount that on the host at ${dirs.join(', and another at ')}. Add the mount to /etc/fstab, then scan again. The disk needs space for a second copy of the data.`,
        zh: `如需留在现有磁盘，请在该磁盘上新建空目录，并在主机上将其 bind 挂载到 ${dirs.join('、')}（每个路径各用一个目录）。将挂载写入 /etc/fstab 后重新扫描。该磁盘须能再容纳一份数据。`,
      },
    }),
    finding.warning('TAKE-OTHER-FILES', {
      en: `The containers on ${name} hold files besides the nodes’ data. Deck will copy them to the host. The nodes will not find those that go to the folder “saved”.`,
      zh: `${name} 上的容器中除节点数据外还有其他文件，Deck 会将其复制到主机。复制到 saved 目录的文件，节点将无法按原路径找到。`,
      accept: 'read',
      ...about('files'),
      remedy: {
        en: 'If the nodes need one, such as a module, mount its copy in compose.override.yaml after the take-over. Then restart the cluster.',
        zh: '若节点需要其中的文件（例如模块），请在接管后于 compose.override.yaml 中挂载其副本，再重启集群。',
      },
    }),
    finding.info('TAKE-KEPT', {
      en: `The new containers on ${name} will keep these settings, in compose.override.yaml.`,
      zh: `${name} 上的新容器将保留以下设置（写入 compose.override.yaml）。`,
      ...about('kept'),
      remedy: {
        en: 'Any folders and volumes in this list stay in use. Do not delete them with the old project.',
        zh: '列表中的目录和卷仍会继续使用，请勿随原项目一并删除。',
      },
    }),
  ].filter(({ seen }) => seen);
}

export function settingsFindings(cluster: FoundCluster): Finding[] {
  const apart = cluster.installations.filter(({ at }) => at.apart);
  return [...groupBy(apart, ({ host }) => host)].flatMap(([host, here]) =>
    findingsOn(
      host,
      here.map((each) => listsOf(cluster, each)),
    ),
  );
}
