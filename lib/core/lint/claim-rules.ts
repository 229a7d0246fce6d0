import { parameter } from '@/lib/core/config/catalogue';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import {
  type Claims,
  dataFinding,
  directoriesOf,
  directoryFindings,
  freeDirectory,
  portFinding,
  portOwners,
  serverOf,
  withoutClashes,
} from '@/lib/core/topology/claims';
import { locationIn, some } from './finding-parts';
import { type Model, numberOf } from './model';
import { dataPaths } from './path-rules';

/** Checks ports and directories against other clusters and other processes on the hosts: V-TOP-22, V-PTH-16 and 17. */
export function claimRules(model: Model): Finding[] {
  const { claims, installDirs = [] } = model.input;
  if (!claims || model.processes.length === 0) return [];
  const ports = claimedPorts(model, claims);
  return [
    ...(ports.length > 0 || claims.begun ? ports : neighbours(model, claims)),
    ...claimedData(model, claims),
    ...installDirs.flatMap((dir) => {
      const free = freeDirectory(dir, { nodes: model.processes }, claims);
      return directoryFindings(directoriesOf(model.processes, dir), claims, free === dir ? undefined : free);
    }),
  ];
}

/** The ports that nodes listen on, and where each is configured. */
function listeningOf(model: Model) {
  const own = model.processes.map((node) => ({
    node,
    host: node.host,
    port: node.port,
    place: locationIn(node),
  }));
  const further = model.workers.flatMap((node) => {
    const given = model.given(node, 'subPort');
    const port = numberOf(given);
    return given && port !== undefined ? [{ node, host: node.host, port, place: locationIn(given) }] : [];
  });
  return [...own, ...further];
}

function claimedPorts(model: Model, claims: Claims): Finding[] {
  const ownerOf = portOwners(claims);
  const all = listeningOf(model);
  const free = withoutClashes(all, claims);
  return all.flatMap(({ node, host, port, place }, at) => {
    const owner = ownerOf({ host, port });
    if (!owner) return [];
    const other = free[at]?.port ?? port;
    const canMove = other !== port && port === node.port;
    const found = portFinding({ host, port }, owner, other);
    return [{ ...found, ...place, alias: node.alias, ...(canMove && { fix: 'free-ports' }) }];
  });
}

/** Nodes of two clusters may have the same alias, so `<ALIAS>` does not make their paths distinct. */
function claimedData(model: Model, claims: Claims): Finding[] {
  if (claims.data.length === 0) return [];
  const owners = new Map(claims.data.map(({ server, dir, owner }) => [`${server}:${dir}`, owner]));
  const names = new Set(['dfsMetaDir', ...model.settings.flatMap(({ name }) => parameter(name)?.name ?? [])]);
  return model.processes.flatMap((node) =>
    [...names].flatMap((name) => {
      const given = model.given(node, name);
      const dirs = given ? dataPaths(node, name, given.value) : [];
      return dirs.flatMap((dir) => {
        const owner = owners.get(`${serverOf(claims, node.host)}:${dir}`);
        if (!given || !owner) return [];
        const found = dataFinding({ host: node.host, dir }, owner);
        return [{ ...found, ...locationIn(given), alias: node.alias }];
      });
    }),
  );
}

/** Explains why the ports differ from those in the tutorial, for users who compare it with the wizard. */
function neighbours({ processes }: Model, claims: Claims): Finding[] {
  const own = new Set(processes.map(({ host }) => serverOf(claims, host)));
  const ports = claims.ports.filter(
    ({ server, owner }) => own.has(server) && owner.kind !== 'program' && !owner.yields,
  );
  return [...groupBy(ports, ({ owner }) => owner.name)].map(([name, theirs]) => {
    const list = some([...new Set(theirs.map(({ port }) => port))].sort((a, b) => a - b).map(String));
    return finding.info('V-TOP-22', {
      en: `${name || 'Another cluster'} uses ports ${list.en} on these hosts, so this cluster was given different ports`,
      zh: `这些主机上的端口 ${list.zh} 属于${name ? ` ${name}` : '其他集群'}，因此本集群使用其他端口`,
    });
  });
}
