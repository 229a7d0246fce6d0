import { readFileSync } from 'node:fs';
import type { HandMade } from '../support/by-hand';
import { sandbox } from '../support/hosts';
import type { Combination } from './choices';
import { file, launchCommands, type Role } from './launchers';

export const BASE = '/srv/market';
/** What the administrator has appended to the package's dolphindb.dos. */
export const INIT_LINE = '// loaded for the desk';
export const DATA_PORT = 7102;

/** The login user, and the owner of the files and processes. */
export const LOGINS = {
  root: { username: 'root', sudo: 'none', owner: 'root' },
  'sudo-password': { username: 'dba', sudo: 'password', owner: 'dba' },
  'no-sudo': { username: 'ops', sudo: 'none', owner: 'ops' },
  'work-as': { username: 'ddb', sudo: 'nopasswd', owner: 'ops', workAs: 'ops' },
} as const;

export interface BuiltCluster extends HandMade {
  hosts: string[];
  /** A host that the cluster does not use yet. */
  spare: string;
  /** The directory that holds `server`, as the administrator types it. */
  dir: string;
  /** The contents of the files that are not from a package, by path. */
  ownFiles: Record<string, string>;
}

/** Returns the name that the nodes use for a host. Only the sandbox's hosts can resolve these names. */
export const nameOf = ({ addressing }: Combination, address: string): string =>
  addressing === 'names' ? `h${address.split('.').at(-1)}` : address;

const ownFilesOf = (dir: string): Record<string, string> => ({
  [`${dir}/server/plugins/feed/PluginFeed.txt`]: 'feed,libPluginFeed.so',
  [`${dir}/server/modules/desk/pricing.dos`]: 'module desk::pricing',
  [`${dir}/server/marketHoliday/DESK.csv`]: 'holidays\n2026.01.01',
  [`${BASE}/scripts/startup.dos`]: '// subscriptions of the desk',
});

/** The contents of the four configuration files on the host with this index. */
function configuration(combination: Combination, hosts: string[], at: number): Record<string, string> {
  const raft = combination.controllers === 'raft';
  const site = (n: number, port: number, alias: string) =>
    `${nameOf(combination, hosts[n] ?? '')}:${port}:${alias}${n + 1}`;
  const controllers = (raft ? hosts : hosts.slice(0, 1)).map((_, n) => site(n, 7100, 'ctl'));
  const agent = site(at, 7101, 'agent');
  const sites = [`${agent}:agent`, ...controllers.map((each) => `${each}:controller`)].join(',');
  const files = {
    'controller.cfg': [
      ...[
        'mode=controller',
        `localSite=${site(at, 7100, 'ctl')}`,
        'dfsReplicationFactor=2',
        'dfsReplicaReliabilityLevel=1',
      ],
      ...[
        'dataSync=1',
        'maxConnections=256',
        'maxMemSize=4',
        'lanCluster=0',
        ...(raft ? ['dfsHAMode=Raft'] : []),
      ],
    ],
    'agent.cfg': [
      ...[
        'mode=agent',
        `localSite=${agent}`,
        `controllerSite=${controllers[0]}`,
        'maxConnections=256',
        'maxMemSize=4',
      ],
      ...['lanCluster=0', ...(raft ? [`sites=${sites}`] : [])],
    ],
    'cluster.nodes': [
      'localSite,mode',
      ...(raft ? controllers.map((each) => `${each},controller`) : []),
      ...[0, 1].flatMap((n) => [`${site(n, 7101, 'agent')},agent`, `${site(n, DATA_PORT, 'data')},datanode`]),
    ],
    'cluster.cfg': [
      ...[
        '# Agreed with the trading desk',
        'maxMemSize=4',
        'maxConnections=256',
        'OLAPCacheEngineSize=1',
        'lanCluster=0',
      ],
      ...(combination.plugins === 'own' ? [`startup=${BASE}/scripts/startup.dos`] : []),
    ],
  };
  return Object.fromEntries(Object.entries(files).map(([name, lines]) => [name, lines.join('\n')]));
}

/** Returns the commands that set up a cluster with two data nodes. A Raft group takes three of the hosts, a single controller two. */
export function buildCluster(combination: Combination, available: string[]): BuiltCluster {
  const raft = combination.controllers === 'raft';
  const hosts = available.slice(0, raft ? 3 : 2);
  const spare = available[hosts.length];
  if (!spare) throw new Error(`needs the sandbox with ${hosts.length + 1} hosts`);
  const version = sandbox('VERSION');
  const linked = combination.directory === 'symlink';
  const dir = `${BASE}/${linked ? 'current' : 'ddb'}`;
  const user = LOGINS[combination.login].owner;
  const ownFiles = combination.plugins === 'own' ? ownFilesOf(dir) : {};
  const licence = readFileSync(`${sandbox('LICENCES')}/enterprise.lic`).toString('base64');
  const own = `mkdir -p ${BASE}; chown -R ${user}: ${BASE}`;
  const install = (at: number): string[] => [
    `set -e; mkdir -p ${BASE}; cd ${BASE}`,
    `wget -q ${sandbox('DOWNLOADS')}DolphinDB_Linux64_V${version}.zip -O ddb.zip`,
    linked ? `unzip -q ddb.zip -d ${version}; ln -s ${version} current` : 'unzip -q ddb.zip -d ddb',
    `rm ddb.zip; chmod +x ${dir}/server/dolphindb; mkdir -p ${dir}/server/clusterDemo/log`,
    `echo ${licence} | base64 -d > ${dir}/server/dolphindb.lic`,
    ...Object.entries(configuration(combination, hosts, at)).map(([name, text]) =>
      file(`${dir}/server/clusterDemo/config/${name}`, text),
    ),
    ...Object.entries(ownFiles).map(([path, text]) => `mkdir -p $(dirname ${path})\n${file(path, text)}`),
    ...(combination.plugins === 'own' ? [`echo '${INIT_LINE}' >> ${dir}/server/dolphindb.dos`] : []),
    own,
  ];
  const rolesOf = (at: number): Role[] => [
    ...(raft || at === 0 ? (['controller'] as const) : []),
    ...(at < 2 ? (['agent'] as const) : []),
  ];
  return {
    ...{ hosts, spare, dir, ownFiles },
    rounds: [
      [...hosts.map((host, at) => ({ host, lines: install(at).join('\n') })), { host: spare, lines: own }],
      hosts.map((host, at) => ({
        host,
        lines: launchCommands({ combination, dir, user, roles: rolesOf(at) }),
      })),
    ],
    controllers: (raft ? hosts : hosts.slice(0, 1)).map((host) => `${host}:7100`),
    agents: ['agent1', 'agent2'],
    workers: ['data1', 'data2'],
    directories: [BASE],
  };
}
