import { execFileSync, spawn } from 'node:child_process';
import { createHash, randomFillSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { setSources } from '@/lib/cluster/records/sources';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { installStages } from '@/lib/operations/deploy/plan';
import { connectHost } from '@/lib/protocols/ssh/connect';
import type { HostConnection, SshTarget } from '@/lib/protocols/ssh/types';
import { mustRun } from '@/lib/testing/run-plan';
import { onEach, sandbox, targets } from './hosts';
import { line, median, seconds, verdict } from './measure';

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 5);
const MEGABYTE = 1_000_000;
const SIZE_BYTES = 200 * MEGABYTE;
const REMOTE = '/opt/package.zip';

interface LocalFile {
  file: string;
  sha256: string;
}

async function randomFile(folder: string): Promise<LocalFile> {
  const file = path.join(folder, 'package.zip');
  const handle = await open(file, 'w');
  const hash = createHash('sha256');
  const block = Buffer.alloc(MEGABYTE);
  for (let written = 0; written < SIZE_BYTES; written += MEGABYTE) {
    await handle.write(randomFillSync(block));
    hash.update(block);
  }
  await handle.close();
  return { file, sha256: hash.digest('hex') };
}

async function deck(hosts: SshTarget[], { file, sha256 }: LocalFile): Promise<void> {
  await onEach(hosts, (host) =>
    host.upload(file, REMOTE, { timeoutMs: 600_000, sha256, sizeBytes: SIZE_BYTES }),
  );
}

async function scp(hosts: SshTarget[], { file }: LocalFile): Promise<void> {
  const options = ['-q', '-B', '-i', sandbox('KEY'), '-o', `UserKnownHostsFile=${sandbox('KNOWN_HOSTS')}`];
  await Promise.all(
    hosts.map(async ({ address }) => {
      const child = spawn('scp', [...options, file, `root@${address}:${REMOTE}`], {
        stdio: ['ignore', 'inherit', 'inherit'],
      });
      const [code] = await once(child, 'exit');
      if (code !== 0) throw new Error(`scp to ${address} ended with ${code}.`);
    }),
  );
}

/** Verifies the uploaded file's checksum, removes the file, and syncs the disk before the next round. */
async function proveAndClear(hosts: SshTarget[], { sha256 }: LocalFile): Promise<void> {
  await onEach(hosts, async (host) => {
    const { stdout } = await host.exec(`sha256sum ${REMOTE} && rm ${REMOTE} && sync`, { timeoutMs: 300_000 });
    if (!stdout.startsWith(sha256)) throw new Error(`Something else arrived on ${host.address}.`);
  });
}

/** Uploads a 200 MB package to one host and to five at once, alternating between Deck's upload and scp. */
export async function benchUpload(): Promise<void> {
  const all = await targets();
  const folder = await mkdtemp(path.join(tmpdir(), 'deck-bench-'));
  try {
    const local = await randomFile(folder);
    for (const count of [1, 5]) await compare(all.slice(0, count), local);
    await compareOnSlowLine(all.slice(0, 5), local);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function compare(hosts: SshTarget[], local: LocalFile): Promise<void> {
  const ways = { Deck: deck, scp };
  const times = { Deck: [] as number[], scp: [] as number[] };
  const whom = hosts.length === 1 ? 'one host' : `${hosts.length} hosts at once`;
  console.log(
    `\n${SIZE_BYTES / MEGABYTE} MB to ${whom}, ${ROUNDS} rounds, connecting included; Deck also compares the hash and renames`,
  );
  for (let round = 0; round <= ROUNDS; round++) {
    for (const name of ['Deck', 'scp'] as const) {
      const took = await seconds(() => ways[name](hosts, local));
      await proveAndClear(hosts, local);
      if (round > 0) times[name].push(took); // the first round only warms up
    }
  }
  for (const name of ['Deck', 'scp'] as const) console.log(line(name, times[name]));
  console.log(verdict('Deck : scp', median(times.Deck) / median(times.scp), { atMost: 0.9 }));
}

const LINE = '20mbit';

/** Distributes the package to the hosts as a deployment does. */
async function distribute(hosts: SshTarget[], { sha256 }: LocalFile): Promise<void> {
  const spec = defaultHaSpec(hosts.map(({ address }, at) => ({ name: `P${at + 1}`, address })));
  const known = hosts.map(({ address }) => ({ id: address, address }));
  const cluster = { id: 'bench', name: 'bench', installDir: '/opt/dolphindb', spec };
  const named = { id: 'package', fileName: 'package.zip', version: '3.00.2', variant: '' };
  const input = {
    cluster,
    hosts: known,
    licence: { id: '', sha256: '' },
    package: { ...named, source: 'upload' as const, sha256, sizeBytes: SIZE_BYTES },
  };
  const connections = new Map<string, HostConnection>();
  const connecting = hosts.map(async (host) =>
    connections.set(host.address, await connectHost(host, { timeoutMs: 60_000 })),
  );
  await Promise.all(connecting);
  const stages = installStages(input, resolveLayout(cluster, known).installations).filter(({ key }) =>
    ['send', 'distribute'].includes(key),
  );
  const title = { en: 'Distribute', zh: '分发' };
  const connect = async (id: string) => connections.get(id) as HostConnection;
  await mustRun({ version: 1, kind: 'deploy', title, stages }, { connect });
  for (const connection of connections.values()) {
    await connection.exec('rm -rf /opt/dolphindb* && sync', { timeoutMs: 60_000 });
    connection.close();
  }
}

/** The same, with Deck on a slower link than those between the hosts. Sending to each of five hosts directly would take five times as long. */
async function compareOnSlowLine(hosts: SshTarget[], local: LocalFile): Promise<void> {
  setSources({
    packageFile: async () => ({ path: local.file, sizeBytes: SIZE_BYTES, sha256: local.sha256 }),
    licenceContent: async () => Buffer.alloc(0),
    consoleAccount: async () => ({ user: '', password: '' }),
  });
  // Traffic sent by the bridge itself comes from this machine. Host-to-host traffic bypasses the limit.
  const shape = (how: string) => execFileSync('tc', `qdisc ${how}`.split(' '));
  console.log(`\n${SIZE_BYTES / MEGABYTE} MB over a line of ${LINE}, as a deployment does it`);
  shape(`replace dev decksb0 root tbf rate ${LINE} burst 256kb latency 400ms`);
  try {
    const one = await seconds(() => distribute(hosts.slice(0, 1), local));
    const five = await seconds(() => distribute(hosts, local));
    console.log(line('one host', [one]));
    console.log(line('five hosts', [five]));
    console.log(verdict('five : one', five / one, { atMost: 1.3 }));
  } finally {
    shape('del dev decksb0 root');
  }
}
