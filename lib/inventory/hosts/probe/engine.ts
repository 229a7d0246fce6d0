import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';

/** A host's container engine, as reported by the host. */
interface EngineFacts {
  uid: number;
  user: string;
  /** The client is installed. */
  client: boolean;
  /** The `docker` command, or the engine behind it, is Podman. */
  podman: boolean;
  /** The engine's version and storage driver; absent if it does not respond. */
  engine?: { version: string; driver: string };
  /** The error output if it does not respond. */
  refusal: string;
  /** Version of the Compose plugin. */
  compose?: string;
  /** The older standalone `docker-compose` is installed. */
  old: boolean;
  /** Files that containers share with their host but that are missing. */
  missing: string[];
}

/** Host files shared with containers: the first sets the nodes' time zone, and licences are bound to the second. */
const SHARED = ['/etc/localtime', '/etc/machine-id'];

/** Prints the facts about a host's container engine. Changes nothing. */
export const engineCommand = [
  `printf 'USER %s %s\\n' "$(id -u)" "$(id -un)"`,
  'command -v docker >/dev/null 2>&1 && echo CLIENT',
  // Podman answers through a wrapper script, through a link named docker, or on Docker's socket.
  `{ docker version; docker --help | head -n 3; } 2>&1 | grep -qi podman && echo PODMAN`,
  `docker info -f 'ENGINE {{.ServerVersion}} {{.Driver}}' 2>&1`,
  `docker compose version --short 2>/dev/null | sed 's/^/COMPOSE /'`,
  'command -v docker-compose >/dev/null 2>&1 && echo OLD',
  ...SHARED.map((file) => `[ -e ${file} ] || echo MISSING ${file}`),
  'true',
].join('\n');

const TOLD = /^(USER|CLIENT|PODMAN|COMPOSE|OLD|MISSING)(?: |$)|^ENGINE( \d|\s*$)/;

/** Reads the output of `engineCommand`. */
export function parseEngine(output: string): EngineFacts {
  const lines = output.split('\n');
  const wordsOf = (name: string) =>
    lines.filter((line) => line.split(' ', 1)[0] === name).map((line) => line.split(' ').slice(1));
  const [uid = '', user = ''] = wordsOf('USER')[0] ?? [];
  const [version = '', driver = ''] = wordsOf('ENGINE')[0] ?? [];
  const compose = wordsOf('COMPOSE')[0]?.[0];
  return {
    uid: Number(uid),
    user,
    client: wordsOf('CLIENT').length > 0,
    podman: /podman|system\.infoReport|define\.Info/i.test(output),
    ...(/^\d+\.\d/.test(version) && { engine: { version, driver } }),
    refusal: lines.filter((line) => line.trim() !== '' && !TOLD.test(line)).join('\n'),
    ...(compose && { compose }),
    old: wordsOf('OLD').length > 0,
    missing: wordsOf('MISSING').flat(),
  };
}

const error = (rule: string, message: Finding['message'], remedy: Finding['remedy'], seen = ''): Finding => ({
  ...finding.error(rule, { ...message }),
  ...(remedy && { remedy }),
  ...(seen && { seen }),
});

function composeFindings({ compose, old }: EngineFacts): Finding[] {
  if (compose) return [];
  const message = old
    ? { en: 'Only the older docker-compose is installed.', zh: '仅安装了旧版 docker-compose。' }
    : { en: 'Docker Compose is not installed.', zh: '未安装 Docker Compose。' };
  const remedy = {
    en: 'Install Compose v2 (usually the docker-compose-plugin package), then check that “docker compose version” works.',
    zh: '请安装 Compose v2（通常为软件包 docker-compose-plugin），并确认 docker compose version 可用。',
  };
  return [error('H-CNT-03', message, remedy)];
}

function rootFindings({ uid, user }: EngineFacts): Finding[] {
  if (uid === 0) return [];
  const message = {
    en: `Deck needs root access to manage containers and their files, but it runs commands on this host as ${user}.`,
    zh: `Deck 以用户 ${user} 操作该主机，而容器及其文件属于 root。`,
  };
  const remedy: Remedy = {
    en: 'Give this host an SSH credential for root. Alternatively, use a credential whose user can use sudo, and set “DolphinDB user” to root in that credential (workAs in a cluster file).',
    zh: '请为主机配置 root 凭据，或在具有 sudo 权限的凭据中将“DolphinDB 运行用户”设为 root（集群文件中为 workAs）。',
    targets: ['field workAs'],
  };
  return [error('H-CNT-04', message, remedy)];
}

function* storageFindings({ engine }: EngineFacts): Iterable<Finding> {
  if (engine?.driver !== 'vfs') return;
  yield finding.warning('H-CNT-05', {
    en: 'The container engine uses the vfs storage driver, which makes a full copy of the image for every container.',
    zh: '容器引擎的存储驱动为 vfs：每个容器都会完整复制一份镜像。',
    remedy: {
      en: 'Move the container engine’s data directory to an ext4 or xfs file system, so that the engine can use the overlay2 storage driver.',
      zh: '请将容器引擎的数据目录移到 ext4 或 xfs 文件系统上，以便使用 overlay2 存储驱动。',
    },
  });
}

/** Returns the problems with running containers on a host, most fundamental first. Pure. */
export function engineFindings(facts: EngineFacts): Finding[] {
  const install = {
    en: 'Install Docker Engine with Compose v2.',
    zh: '请安装 Docker Engine（含 Compose v2）。',
  };
  if (!facts.client)
    return [error('H-CNT-01', { en: 'Docker is not installed.', zh: '未安装 Docker。' }, install)];
  if (facts.podman) {
    const message = {
      en: 'This host’s docker command runs Podman, which Deck does not support.',
      zh: '该主机的 docker 命令实际运行的是 Podman，Deck 不支持 Podman。',
    };
    const remedy = {
      en: 'Deploy a package instead of containers, or replace Podman with Docker Engine and Compose v2.',
      zh: '请改用安装包部署，或将 Podman 替换为 Docker Engine（含 Compose v2）。',
    };
    return [error('H-CNT-07', message, remedy)];
  }
  const root = rootFindings(facts);
  // The engine usually rejects non-root users, and these findings already report that.
  if (root.length > 0) return root;
  const silent = { en: 'The container engine is not responding.', zh: '容器引擎没有响应。' };
  const start = {
    en: 'Start Docker: systemctl enable --now docker',
    zh: '请启动：systemctl enable --now docker',
  };
  const give = {
    en: 'Create the missing file on the host. Use systemd-machine-id-setup for /etc/machine-id, or timedatectl set-timezone for /etc/localtime.',
    zh: '请在主机上创建缺少的文件：/etc/machine-id 用 systemd-machine-id-setup 生成，/etc/localtime 用 timedatectl set-timezone 生成。',
  };
  return [
    ...(facts.engine ? [] : [error('H-CNT-02', silent, start, facts.refusal)]),
    ...composeFindings(facts),
    ...facts.missing.map((file) =>
      error('H-CNT-06', { en: `${file} does not exist.`, zh: `${file} 不存在。` }, give),
    ),
    ...storageFindings(facts),
  ];
}
