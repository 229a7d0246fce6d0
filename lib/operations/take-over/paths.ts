import { posix as path } from 'node:path';
import { canBeOwn } from '@/lib/cluster/records/layout';
import type { InstallPaths as Parts } from '@/lib/cluster/records/node';
import { hideSecrets } from '@/lib/core/config/secret-values';
import type { Finding } from '@/lib/core/findings/finding';
import { containerPaths } from '@/lib/core/topology/compose';
import { ROLE_FILES } from '@/lib/core/topology/roles';
import type { NamedInstallation } from './clusters';
import type { FoundInstallation, Started } from './installations';
import { sharedBinaries } from './shared-binaries';

/** The absolute paths of an installation's parts. */
interface InstallPaths extends Parts {
  /** Deck's own files go here. */
  own: string;
}

/** The files that a node was started with, by their names in a package. */
const filesOf = ({ role, config, log, nodesFile, clusterConfig }: Started): [string, string | undefined][] =>
  role !== 'controller'
    ? [
        [ROLE_FILES[role].config, config],
        [ROLE_FILES[role].log, log],
      ]
    : [
        ['controller.cfg', config],
        ['cluster.nodes', nodesFile],
        ['cluster.cfg', clusterConfig],
        ['controller.log', log],
      ];

/** Returns the directory for Deck's own files: the package's directory, if nothing else can be in it. */
export function ownDirectory({
  programs,
  containerized,
  own,
}: Pick<FoundInstallation, 'programs' | 'containerized' | 'own'>): string {
  if (own) return own;
  const above = path.dirname(programs);
  return !containerized && path.basename(programs) === 'server' && canBeOwn(above) ? above : programs;
}

/** Returns the directory for Deck's files about one of the standalone servers that may run from these binaries. */
export const serverDirectory = (programs: string, port: number): string =>
  `${ownDirectory({ programs })}/deck-${port}`;

/** Returns the paths of an installation's parts. It must have no `misfits`. */
export function locationsOf(at: FoundInstallation): InstallPaths {
  const { programs, work } = at;
  if (at.apart) return { own: programs, ...containerPaths(programs) };
  // Data and compute nodes keep their logs where their agent does.
  const started = at.started.toSorted((a, b) => a.role.localeCompare(b.role));
  const all = started.flatMap(filesOf).flatMap(([name, file]) => (file ? [{ name, file }] : []));
  const folder = (isLog: boolean) =>
    path.dirname(all.find(({ name }) => name.endsWith('.log') === isLog)?.file ?? '');
  const config = folder(false);
  const log = folder(true);
  const odd = all.filter(({ name, file }) => file !== `${name.endsWith('.log') ? log : config}/${name}`);
  return {
    own: ownDirectory(at),
    programs,
    work,
    config,
    data: started[0]?.home ?? '',
    log,
    ...(odd.length > 0 && { files: Object.fromEntries(odd.map(({ name, file }) => [name, file])) }),
  };
}

/** Reports installation layouts that Deck could not locate later. */
export function misfits(installation: NamedInstallation): Finding[] {
  const { host, at, members } = installation;
  const subject = { severity: 'error' as const, host: members[0]?.site.host ?? host.address };
  const shared = sharedBinaries(installation);
  if (shared.length > 0) return shared;
  const homes = new Set(at.started.map(({ home }) => home));
  if (at.apart) return [];
  if (homes.size === 1 && at.started.flatMap(filesOf).every(([, file]) => file)) return [];
  const message = {
    en: `Deck cannot locate the config and log files of the installation in ${at.programs}.`,
    zh: `Deck 无法确定安装目录 ${at.programs} 对应的配置文件和日志文件的位置。`,
  };
  const remedy = {
    en: 'Start the controller and the agent with the same -home directory. Start both with the -config and -logFile options. The controller also needs the -nodesFile and -clusterConfig options.',
    zh: '请以相同的 -home 启动控制节点和代理节点，并指定 -config、-logFile，控制节点还需指定 -nodesFile 和 -clusterConfig。',
  };
  const seen = at.started.map(({ args }) => hideSecrets(args).join(' ')).join('\n');
  return [{ rule: 'TAKE-PLACES', ...subject, message, seen, remedy }];
}
