// Changes behind Deck's back. A running cluster notices none of them until its next start.
import { readFileSync } from 'node:fs';
import { configOf, DISK, type Hosts, homeOf, type Node, unitOf } from './hosts';

export type Undo = () => Promise<void>;
export type Change = (hosts: Hosts) => Promise<Undo>;
export type State = 'writing' | 'running' | 'stopped';
type Line = (node: Node) => string;

export const WRONG = `${DISK}/wrong`;

function onHosts(which: 'controllers' | 'dataNodes', change: Line, undo: Line): Change {
  return async (hosts) => {
    const nodes = hosts[which]();
    await hosts.each(nodes, change);
    return () => hosts.each(nodes, undo);
  };
}

const settingOf = ({ role, alias }: Node, name: string, dir: string): string =>
  `${role === 'datanode' ? `${alias}.` : ''}${name}=${dir}/${alias}/${name}`;

function emptyDirectory(name: string): Change {
  return async (hosts) => {
    const added = hosts.dataNodes().map((node) => settingOf(node, name, WRONG));
    await hosts.editSettings((lines) => [...lines, ...added]);
    return async () => {
      const isStandalone = hosts.nodes.length === 1;
      if (isStandalone) await hosts.each(hosts.nodes, unset);
      else await hosts.editSettings((lines) => lines.filter((line) => !added.includes(line)));
    };
  };
}

const unset: Line = (node) => `sed -i '\\#=${WRONG}#d' ${configOf(node)}; rm -rf ${WRONG}`;
const setMetaDir = (node: Node, dir: string): string =>
  `echo ${settingOf(node, 'dfsMetaDir', dir)} >> ${configOf(node)}`;

function copyCatalogue(node: Node, dir: string): string {
  const to = `${dir}/${node.alias}/dfsMetaDir`;
  const home = homeOf(node);
  return `mkdir -p ${to}; cp -a ${home}/dfsMeta/. ${to} 2>/dev/null || cp -a ${home}/../DFS* ${to}; ${setMetaDir(node, dir)}`;
}

/** Puts a file aside. Several nodes may share it. */
function replaced(file: string, by: () => string): Change {
  const aside = (node: Node) => `${DISK}/aside${node.dir}`;
  return onHosts(
    'dataNodes',
    (node) => `mkdir -p ${aside(node)}; test -e ${aside(node)}/${file} || mv ${file} ${aside(node)}; ${by()}`,
    (node) => `test ! -e ${aside(node)}/${file} || mv ${aside(node)}/${file} .`,
  );
}

function unmounted(which: 'controllers' | 'dataNodes'): Change {
  return onHosts(
    which,
    (node) => `mkdir -p ${DISK}; mv ${homeOf(node)} ${DISK}/${node.alias}; mkdir ${homeOf(node)}`,
    (node) => `rm -r ${homeOf(node)}; mv ${DISK}/${node.alias} ${homeOf(node)}`,
  );
}

const editUnits =
  (edit: string): Line =>
  (node) =>
    `sed -i '/^ExecStart=/${edit}' /etc/systemd/system/${unitOf(node)}; systemctl daemon-reload`;

const expired = (): string => readFileSync(`${process.env.SANDBOX_LICENCES}/expired.lic`, 'base64');

const anyTime: Record<string, Change> = {
  'an empty dfsMetaDir': onHosts('controllers', (node) => setMetaDir(node, WRONG), unset),
  'a blank first line': onHosts(
    'controllers',
    (node) => `sed -i '1s/^/\\n/' ${configOf(node)}`,
    (node) => `sed -i '1{/^$/d}' ${configOf(node)}`,
  ),
  'an expired licence': replaced('dolphindb.lic', () => `echo ${expired()} | base64 -d > dolphindb.lic`),
  'a missing executable': replaced('dolphindb', () => 'true'),
  'an executable without its mode': onHosts(
    'dataNodes',
    () => 'chmod a-x dolphindb',
    () => 'chmod a+x dolphindb',
  ),
};

export const whileRunning: Record<string, Change> = {
  'empty volumes': emptyDirectory('volumes'),
  'an empty chunkMetaDir': emptyDirectory('chunkMetaDir'),
  'a TSDBRedoLogDir without TSDBMeta': emptyDirectory('TSDBRedoLogDir'),
};

const whileStopped: Record<string, Change> = {
  'unmounted disks of the data nodes': unmounted('dataNodes'),
  'unmounted disks of the controllers': unmounted('controllers'),
};

/** A standalone server's command has no `-home` to replace. */
const withUnits: Record<string, Change> = {
  'another home in the units': onHosts(
    'controllers',
    editUnits(`{s#-home data#-home ${WRONG}#;t;s# >> # -home ${WRONG} >> #}`),
    editUnits(`{s# -home ${WRONG} >># >>#;s#${WRONG}#data#}`),
  ),
};

/** The copy is stale after the next write. */
const whileWriting: Record<string, Change> = {
  'a stale copy as dfsMetaDir': onHosts('controllers', (node) => copyCatalogue(node, WRONG), unset),
};

export function hazardsOf(hosts: Hosts, state: State): [string, Change][] {
  return Object.entries({
    ...anyTime,
    ...(state === 'stopped' ? whileStopped : whileRunning),
    ...(state === 'writing' && whileWriting),
    ...(hosts.hasUnits && withUnits),
  });
}

const RIGHT = `${DISK}/right`;

/** Moves that are done properly, once, and stay. Only older configuration is wrong afterwards. */
export const relocations: Record<string, (hosts: Hosts) => Promise<void>> = {
  async dfsMetaDir(hosts) {
    await hosts.stop();
    await hosts.each(hosts.controllers(), (node) => copyCatalogue(node, RIGHT));
    await hosts.start();
  },
  async volumes(hosts) {
    const nodes = hosts.dataNodes();
    await hosts.editSettings((lines) => [
      ...lines,
      ...nodes.map((node) => settingOf(node, 'volumes', RIGHT)),
    ]);
    await hosts.stop();
    await hosts.each(
      nodes,
      (node) =>
        `mkdir -p ${RIGHT}/${node.alias}; mv ${homeOf(node)}/storage ${RIGHT}/${node.alias}/volumes; ln -s ${RIGHT}/${node.alias}/volumes ${homeOf(node)}/storage`,
    );
    await hosts.start();
  },
};
