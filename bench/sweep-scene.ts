// `@/` is the checkout in the working directory, which may be a baseline.
import { mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Deck, type Node, PASSWORD } from '@/e2e/explore/deck';
import { db } from '@/lib/platform/db/client';
import { newest, resolved } from '../e2e/explore/inputs';
import { VERSIONS } from '../e2e/explore/layouts';
import { OPERATIONS } from '../e2e/explore/operations';
import { DISK, holdsData, packageOf, siteOf } from '../e2e/explore/scene';
import { hosts, onEveryHost, sandbox } from '../e2e/support/hosts';
import { createManyTables } from './sample-tables';

/** The name that the walk's inputs expect. */
const CLUSTER = 'walk';
const TABLE = { database: 'dfs://history', name: 't1' };

/** A deployed cluster, and values for the inputs of rows. */
export interface Stage {
  deck: Deck;
  /** Throws if there is no value for that name. A sample for `row` goes before the general one. */
  sample(name: string, row?: string): Promise<unknown>;
  /** Returns the random walk's first choice of input, or else the example. Placeholders in `given` are the walk's. */
  inputOf(kind: string, given?: object, example?: unknown): Promise<unknown>;
}

function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined;
  return () => (made ??= make());
}

async function deploy(deck: Deck, file: string): Promise<void> {
  const ssh = { user: 'ddb', privateKey: { file: sandbox('KEY') }, sudo: 'nopasswd' };
  const cluster = {
    name: CLUSTER,
    package: await packageOf(VERSIONS.first),
    licence: `${sandbox('LICENCES')}/enterprise.lic`,
    ssh: { ...ssh, knownHosts: sandbox('KNOWN_HOSTS') },
    hosts,
    backupPolicies: [{ name: 'all', directory: `${DISK}/backups`, cron: null }],
  };
  writeFileSync(file, JSON.stringify(cluster));
  await onEveryHost(`chown ddb: ${DISK}`);
  await deck.must(`deck deploy ${file} --fix --yes`);
  deck.cluster = `/clusters/${(await newest(deck, '/clusters'))?.id}`;
}

function samplesOf(deck: Deck, file: string, data: Node): Record<string, unknown> {
  const id = (list: string) => async () => (await newest(deck, list))?.id;
  const emptyDir = (): string => mkdtempSync(path.join(deck.server.dataDir, 'files-'));
  const hostIds = async () => (await deck.list<{ id: string }>('/hosts')).map((host) => host.id);
  const packageFile = once(() => packageOf(VERSIONS.next));
  return {
    ...TABLE,
    file,
    emptyDir,
    packageFile,
    hostIds,
    cluster: CLUSTER,
    clusterId: path.basename(deck.cluster),
    alias: data.alias,
    node: data.alias,
    nodes: data.alias,
    host: data.host,
    port: 9500,
    number: 1,
    offset: 0,
    tables: [TABLE],
    metrics: 'cpuUsage',
    direction: 'enter',
    on: false,
    ports: '9500',
    from: 1,
    to: 1,
    form: 'nodes',
    page: 'security',
    kind: 'restart',
    input: { clusterId: path.basename(deck.cluster), aliases: [data.alias] },
    ids: hostIds,
    hostId: id('/hosts'),
    run: id('/runs'),
    runId: id('/runs'),
    userId: id('/users'),
    packageId: id('/packages'),
    policyId: id(`${deck.cluster}/backup-policies`),
    pointId: id(`${deck.cluster}/restore-points`),
    spec: async () => (await db().cluster.findFirstOrThrow()).spec,
    package: once(async () => (await deck.must(`deck upload ${await packageFile()}`)) && VERSIONS.next),
    configDir: once(async () => {
      const dir = emptyDir();
      await deck.must(`deck config pull ${dir} --cluster ${CLUSTER}`);
      return dir;
    }),
    log: once(async () => {
      await deck.must(`deck logs ${CLUSTER} ${data.alias} > ${file}.log`);
      return `${file}.log`;
    }),
    'recogniseHost address': data.host,
    'reviewDisableAccount name': undefined,
    'downloadMonitoringFile file': 'deck-rules.yml',
    'readScreenshot name': undefined,
  };
}

/** Starts the built Deck, and deploys twelve nodes with the default options and some tables. */
export async function setStage(tables: number): Promise<Stage> {
  const deck = await Deck.start();
  const file = path.join(deck.server.dataDir, 'cluster.json');
  await deploy(deck, file);
  const nodes = await deck.nodes();
  const data = nodes.find(holdsData)!;
  await createManyTables(siteOf(data), PASSWORD, TABLE.database, tables);
  const samples = samplesOf(deck, file, data);
  const choices = { pick: <T>(all: readonly T[]): T => all[0]!, nodes, data, serial: 1 };
  return {
    deck,
    async sample(name, row) {
      const known = samples[`${row} ${name}` in samples ? `${row} ${name}` : name];
      const value = typeof known === 'function' ? await known() : known;
      if (value === undefined) throw new Error(`There is no sample for "${name}".`);
      return value;
    },
    async inputOf(kind, given, example) {
      const walked = OPERATIONS[kind];
      if (!walked) return example;
      const input = await resolved(deck, given ?? walked.input?.(choices));
      if (!input) throw new Error(`It needs an earlier run of ${walked.after}.`);
      return input;
    },
  };
}
