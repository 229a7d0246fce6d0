/**
 * Docker Compose projects as third parties publish them, flaws included: container-only paths, single-file mounts
 * and a private network with fixed addresses.
 */

const HOME = '/data/ddb/server';
const DEMO = `${HOME}/clusterDemo`;

interface Container {
  role: 'controller' | 'agent';
  /** Appears in the names of its configuration and folder. */
  number: string;
  address: string;
  ports: string[];
  licence?: boolean;
  /** Where its data and log are, if not in a folder of its own. */
  folder?: string;
}

function service({ role, number, address, ports, licence, folder }: Container): string {
  const name = `${role}${number}`;
  const own = `./cluster/${folder ?? name}`;
  const config = `${DEMO}/config`;
  const data = `${DEMO}/data`;
  const log = `${DEMO}/log`;
  const lists = `-nodesFile ${config}/cluster.nodes -clusterConfig ${config}/cluster.cfg`;
  const shared = role === 'controller' ? ['cluster.cfg', 'cluster.nodes'] : [];
  const volumes = [
    ...[`${name}.cfg`, ...shared].map((file) => `./cfg/${file}:${config}/${file}`),
    ...[`${own}/data:${data}`, `${own}/log:${log}`],
    ...(licence ? [`./dolphindb.lic:${HOME}/dolphindb.lic`] : []),
  ];
  const options = `-console 0 -mode ${role} -home clusterDemo/data -script dolphindb.dos -config ${config}/${name}.cfg -logFile ${log}/${name}.log`;
  const list = (items: string[]) => items.map((item) => `\n      - "${item}"`).join('');
  return `  ddb_${name}:
    image: \${IMAGE}
    restart: always
    ulimits: {nofile: 65536}
    entrypoint: ["sh", "-c", "cd ${HOME}; export LD_LIBRARY_PATH=$$PWD; ./dolphindb ${options}${role === 'controller' ? ` ${lists}` : ''}"]
    networks: {dev_ddb: {ipv4_address: ${address}}}
    ports:${list(ports)}
    volumes:${list(volumes)}
`;
}

const project = (containers: Container[]) => `services:
${containers.map(service).join('')}
networks:
  dev_ddb: {driver: bridge, ipam: {config: [{subnet: 10.5.0.0/16}]}}
`;

/** One controller, one agent and one data node on one server, with container-only addresses. */
export function quickProject(image: string): Record<string, string> {
  return {
    'docker-compose.yml': project([
      { role: 'controller', number: '', address: '10.5.0.5', ports: ['8900:8900'] },
      {
        role: 'agent',
        number: '1',
        address: '10.5.0.2',
        ports: ['8710:8710', '8711:8711', '8712:8712'],
      },
    ]),
    '.env': `IMAGE=${image}\n`,
    'cfg/controller.cfg':
      'mode=controller\nlocalSite=10.5.0.5:8900:master\ndfsReplicationFactor=1\ndfsReplicaReliabilityLevel=0\nlanCluster=0\nworkerNum=4\n',
    'cfg/cluster.nodes': 'localSite,mode\n10.5.0.2:8710:P1-agent,agent\n10.5.0.2:8711:P1-node1,datanode\n',
    'cfg/cluster.cfg': 'maxMemSize=5\nlanCluster=0\nchunkCacheEngineMemSize=8\n',
    'cfg/agent1.cfg':
      'mode=agent\nlocalSite=10.5.0.2:8710:P1-agent,agent\ncontrollerSite=10.5.0.5:8900:master\nlanCluster=0\n',
  };
}

const SERVERS = [0, 1, 2];

/**
 * Three controllers, agents and data nodes on one server, each with a container-only address. Controllers share
 * their folders, and so do agents.
 */
export function localHaProject(image: string): Record<string, string> {
  const controllers = ['10.5.0.5:8901', '10.5.0.2:8902', '10.5.0.3:8903'].map(
    (at, n) => `${at}:controller${n + 1}`,
  );
  const agents = ['10.5.0.4:8904', '10.5.0.6:8906', '10.5.0.7:8908'].map((at, n) => `${at}:agent${n + 1}`);
  const nodes = ['10.5.0.4:8905', '10.5.0.6:8907', '10.5.0.7:8909'].map((at, n) => `${at}:P${n + 1}-node1`);
  const container = (role: 'controller' | 'agent') => (site: string, n: number) => {
    const [address = '', port = ''] = site.split(':');
    const ports = [port, ...(role === 'agent' ? [(nodes[n] ?? '').split(':')[1]] : [])];
    const own = { role, number: `${n + 1}`, address, licence: true, folder: role };
    return { ...own, ports: ports.map((each) => `${each}:${each}`) };
  };
  const rows = [
    ...controllers.map((site) => `${site},controller`),
    ...agents.map((site) => `${site},agent`),
    ...nodes.map((site) => `${site},datanode`),
  ];
  const known = controllers.map((site) => `${site}:controller`).join(',');
  const own = [
    ...controllers.map((site, n) => [
      `cfg/controller${n + 1}.cfg`,
      `mode=controller\nlocalSite=${site}\ndfsHAMode=Raft\ndfsReplicationFactor=2\ndfsReplicaReliabilityLevel=1\nlanCluster=0\npublicName=127.0.0.1\n`,
    ]),
    ...agents.map((site, n) => [
      `cfg/agent${n + 1}.cfg`,
      `mode=agent\nlocalSite=${site}\ncontrollerSite=${controllers[0]}\nsites=${site}:agent,${known}\nlanCluster=0\n`,
    ]),
  ];
  return {
    'docker-compose.yml': project([
      ...controllers.map(container('controller')),
      ...agents.map(container('agent')),
    ]),
    '.env': `IMAGE=${image}\n`,
    'cfg/cluster.nodes': `localSite,mode\n${rows.join('\n')}\n`,
    'cfg/cluster.cfg': 'maxMemSize=8\nlanCluster=0\nchunkCacheEngineMemSize=8\n',
    ...Object.fromEntries(own),
  };
}

/**
 * One of three servers, each with a controller, an agent and a data node of one Raft group. The licence is mounted
 * from the project directory.
 */
export function haProject(image: string, addresses: string[], at: number): Record<string, string> {
  const own = addresses[at] ?? '';
  const number = `${at + 1}`;
  const controller = 8901 + at;
  const agent = 8904 + 2 * at;
  const node = 8905 + 2 * at;
  const rows = SERVERS.map(
    (n) =>
      `${addresses[n]}:${8901 + n}:controller${n + 1},controller\n${addresses[n]}:${8904 + 2 * n}:agent${n + 1},agent\n${addresses[n]}:${8905 + 2 * n}:P${n + 1}-node1,datanode\n`,
  );
  const controllers = SERVERS.map((n) => `${addresses[n]}:${8901 + n}:controller${n + 1}:controller`);
  return {
    'docker-compose.yml': project([
      {
        role: 'controller',
        number,
        licence: true,
        address: '10.5.0.5',
        ports: [`${controller}:${controller}`],
      },
      {
        role: 'agent',
        number,
        licence: true,
        address: '10.5.0.2',
        // Nothing listens on 8910, so the third server's agent is unreachable.
        ports: [at === 2 ? '8908:8910' : `${agent}:${agent}`, `${node}:${node}`],
      },
    ]),
    '.env': `IMAGE=${image}\n`,
    [`cfg/controller${number}.cfg`]: `mode=controller\nlocalSite=${own}:${controller}:controller${number}\ndfsHAMode=Raft\ndfsReplicationFactor=2\ndfsReplicaReliabilityLevel=1\nworkNum=4\nlanCluster=0\npersistenceDir=/data/ddb/\n`,
    'cfg/cluster.nodes': `localSite,mode\n${rows.join('')}`,
    'cfg/cluster.cfg': 'maxMemSize=8\nlanCluster=0\n',
    [`cfg/agent${number}.cfg`]: `mode=agent\nlocalSite=${own}:${agent}:agent${number}\ncontrollerSite=${addresses[0]}:8901:controller1\nsites=${own}:${agent}:agent${number}:agent,${controllers.join(',')}\nlanCluster=0\n`,
  };
}
