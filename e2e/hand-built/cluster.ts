import { readFileSync } from 'node:fs';
import { sandbox } from '../support/hosts';
import type { Combination } from './choices';
import { configFiles } from './config-files';
import { diskOf, killAtLogout, secondDisk } from './host-settings';
import { file, type Role } from './launch';
import { launchCommands } from './launchers';
import type { Names } from './names';
import { membersOf, type Scene, type SceneNode } from './scene';

/** What the administrator has appended to the package's dolphindb.dos. */
const INIT_LINE = '// loaded for the desk';

/** The login user, and the owner of the files and processes. */
export const LOGINS = {
  root: { username: 'root', sudo: 'none', owner: 'root' },
  'sudo-password': { username: 'dba', sudo: 'password', owner: 'dba' },
  'no-sudo': { username: 'ops', sudo: 'none', owner: 'ops' },
  'work-as': { username: 'ddb', sudo: 'nopasswd', owner: 'ops', workAs: 'ops' },
} as const;

export interface BuiltCluster extends Scene {
  /** The directory that holds `server`, as the administrator types it. */
  dir: string;
}

const ownFilesOf = (dir: string, { base }: Names): Record<string, string> => ({
  [`${dir}/server/plugins/feed/PluginFeed.txt`]: 'feed,libPluginFeed.so',
  [`${dir}/server/modules/desk/pricing.dos`]: 'module desk::pricing',
  [`${dir}/server/marketHoliday/DESK.csv`]: 'holidays\n2026.01.01',
  [`${base}/scripts/startup.dos`]: '// subscriptions of the desk',
});

function nodesOn(hosts: string[], raft: boolean, { aliases }: Names): SceneNode[] {
  const on = (role: SceneNode['role'], port: number, count: number): SceneNode[] =>
    hosts.slice(0, count).map((host, at) => ({ alias: `${aliases[role]}${at + 1}`, role, host, port }));
  return [...on('controller', 7100, raft ? 3 : 1), ...on('agent', 7101, 2), ...on('datanode', 7102, 2)];
}

/** Returns the commands that unpack the package into `dir` and install the licence. */
export function unpack(dir: string): string[] {
  const licence = readFileSync(`${sandbox('LICENCES')}/enterprise.lic`).toString('base64');
  return [
    `wget -q ${sandbox('DOWNLOADS')}DolphinDB_Linux64_V${sandbox('VERSION')}.zip -O ${dir}.zip`,
    `unzip -q ${dir}.zip -d ${dir}; rm ${dir}.zip`,
    `chmod +x ${dir}/server/dolphindb; mkdir -p ${dir}/server/clusterDemo/log`,
    `echo ${licence} | base64 -d > ${dir}/server/dolphindb.lic`,
  ];
}

/** Returns the paths on a host that the administrator has moved and linked back, each with its target. */
function linksOf(combination: Combination, names: Names, dir: string, here: SceneNode[]): [string, string][] {
  const work = `${dir}/server/clusterDemo`;
  const disk = diskOf(names);
  const config = ['controller.cfg', 'agent.cfg', 'cluster.nodes', 'cluster.cfg'];
  const files = [...config.map((name) => `${work}/config/${name}`), `${dir}/server/dolphindb.lic`];
  const inEtc = (path: string): [string, string] => [path, `/etc/${names.service}/${path.split('/').at(-1)}`];
  const directories: [string, string][] = [
    [`${work}/data`, `${disk}/home`],
    [`${names.base}/volumes`, `${disk}/volumes`],
    ...here
      .filter(({ role }) => role === 'datanode')
      .map(({ alias }): [string, string] => [`${names.base}/volumes/${alias}/CHUNKS`, `${disk}/chunks`]),
  ];
  return [
    ...(combination.config === 'config-links' ? files.map(inEtc) : []),
    ...(combination.storage === 'linked-disk' ? directories : []),
  ];
}

const linkBack = ([path, target]: [string, string]): string =>
  `[ -e ${path} ] || mkdir -p ${path}; mkdir -p $(dirname ${target}); mv ${path} ${target}; ln -s ${target} ${path}`;

/** Returns the commands that set up a cluster with two data nodes. A Raft group takes three of the hosts, a single controller two. */
export function buildCluster(combination: Combination, available: string[], names: Names): BuiltCluster {
  const raft = combination.controllers === 'raft';
  const hosts = available.slice(0, raft ? 3 : 2);
  const spare = available[hosts.length];
  if (!spare) throw new Error(`needs the sandbox with ${hosts.length + 1} hosts`);
  const { base } = names;
  const dir = `${base}/${names.install}`;
  const user = LOGINS[combination.login].owner;
  const nodes = nodesOn(hosts, raft, names);
  const nodesOf = (host?: string): SceneNode[] => nodes.filter((node) => node.host === host);
  // Only the sandbox's hosts can resolve these names.
  const nameOf = (address: string): string =>
    combination.addressing === 'names' ? `h${address.split('.').at(-1)}` : address;
  const hasOwn = combination.plugins === 'own';
  const ownFiles = hasOwn ? ownFilesOf(dir, names) : {};
  const linkedDisk = combination.storage === 'linked-disk';
  const settings = [
    ...(hasOwn ? [`startup=${base}/scripts/startup.dos`] : []),
    ...(linkedDisk ? [`volumes=${base}/volumes/<ALIAS>`] : []),
  ];
  const prepare = [
    `set -e; mkdir -p ${base} /etc/${names.service}; cd ${base}`,
    ...(combination.logout === 'kills' ? killAtLogout(combination) : []),
    ...(linkedDisk ? secondDisk(names) : []),
  ];
  const own = `chown -R ${user}: ${base} /etc/${names.service}`;
  const install = (host: string): string[] => [
    ...(combination.directory === 'symlink'
      ? [...unpack(sandbox('VERSION')), `ln -s ${sandbox('VERSION')} ${dir}`]
      : unpack(dir)),
    ...Object.entries(configFiles(nodes, host, settings, nameOf)).map(([name, text]) =>
      file(`${dir}/server/clusterDemo/config/${name}`, text),
    ),
    ...Object.entries(ownFiles).map(([path, text]) => `mkdir -p $(dirname ${path})\n${file(path, text)}`),
    ...(hasOwn ? [`echo '${INIT_LINE}' >> ${dir}/server/dolphindb.dos`] : []),
    ...linksOf(combination, names, dir, nodesOf(host)).map(linkBack),
  ];
  const rolesOf = (host: string): Role[] =>
    nodesOf(host).flatMap(({ role }) => (role === 'datanode' ? [] : role));
  return {
    hosts,
    nodes,
    dir,
    login: combination.login,
    package: combination.package,
    ...membersOf(nodes),
    spare: { host: spare, replaces: nameOf(hosts[1] ?? '') },
    ownFiles: Object.fromEntries([
      ...Object.entries(ownFiles).map(([path, text]) => [`cat ${path}`, text]),
      ...(hasOwn ? [[`tail -n 1 ${dir}/server/dolphindb.dos`, INIT_LINE]] : []),
    ]),
    probes: [
      ...linksOf(combination, names, dir, nodesOf(hosts[0]))
        // The simulator's controller replaces these two files when it saves them.
        .filter(([path]) => !/\/cluster\.(nodes|cfg)$/.test(path))
        .map(([path]) => `readlink ${path}`),
      ...(combination.launcher === 'sysv' ? [`/etc/init.d/${names.service} status`] : []),
    ],
    rounds: [
      [...hosts, spare].map((host) => ({
        host,
        lines: [...prepare, ...(host === spare ? [] : install(host)), own].join('\n'),
      })),
      hosts.map((host) => ({
        host,
        lines: launchCommands({ combination, names, dir, user, roles: rolesOf(host) }),
      })),
    ],
    directories: [base, `/etc/${names.service}`],
  };
}
