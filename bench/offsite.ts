import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import { EncryptedStore } from '@/lib/table-backups/offsite-storage/encrypted-store';
import { HostStore } from '@/lib/table-backups/offsite-storage/host-store';
import type { Point } from '@/lib/table-backups/offsite-storage/read-copy';
import { S3Client } from '@/lib/table-backups/offsite-storage/s3-client';
import { S3Store } from '@/lib/table-backups/offsite-storage/s3-store';
import { readWhole } from '@/lib/table-backups/offsite-storage/store';
import { uploadPoint } from '@/lib/table-backups/offsite-storage/upload';
import { parseFileLine } from '@/lib/table-backups/restore-points/manifest';
import { seaweedFs } from '@/lib/testing/seaweedfs';
import { onEach, sandbox, targets } from './hosts';
import { line, median, seconds, verdict } from './measure';

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3);
const DIR = '/opt/bench-offsite';
const CASES = [
  { name: '4 files of 64 MB', count: 4, bytes: 64_000_000 },
  { name: '2,000 files of 20 kB', count: 2000, bytes: 20_000 },
];
const { signal } = new AbortController();

type S3 = Awaited<ReturnType<typeof seaweedFs>>;

/** Writes random files on the host, and returns a restore point that lists them. */
async function makePoint(host: SshTarget, count: number, bytes: number): Promise<Point> {
  const [fileListText = Buffer.alloc(0)] = await onEach([host], async (conn) => {
    const { stdout } = await conn.exec(
      `rm -rf ${DIR} && mkdir -p ${DIR}/data && cd ${DIR} && head -c ${count * bytes} /dev/urandom | split -a 4 -b ${bytes} - data/ &&
      sha256sum data/* | sed 's/  /\t${bytes}\t/' > list && wc -c < list`,
      { timeoutMs: 300_000 },
    );
    return readWhole(new HostStore(conn, DIR, signal), 'list', Number(stdout));
  });
  const manifest = { id: '20200101T000000Z-0000abcd', policy: { id: 'bench' } } as Point['manifest'];
  const files = fileListText.toString().trim().split('\n').map(parseFileLine);
  return { manifest, manifestText: Buffer.from(JSON.stringify(manifest)), files, fileListText };
}

async function deck(host: SshTarget, s3: S3, point: Point, prefix: string, key?: Uint8Array): Promise<void> {
  const location = { ...s3, kind: 's3' as const, prefix, region: 'us-east-1', pathStyle: true };
  const client = new S3Client(location, s3.secretKey, signal);
  const bucket = new S3Store(client, prefix);
  const store = key ? new EncryptedStore(bucket, key) : bucket;
  await onEach([host], (conn) =>
    uploadPoint(new HostStore(conn, DIR, signal), point, store, { verifyAll: true, onProgress: () => {} }),
  );
  await client.close();
}

/** Copies from the host over SFTP, then reads every object back and hashes it, as Deck does. */
async function rclone(host: SshTarget, s3: S3, point: Point, prefix: string): Promise<void> {
  const remotes = {
    HOST: { TYPE: 'sftp', HOST: host.address, USER: 'root', KEY_FILE: sandbox('KEY') },
    S3: {
      TYPE: 's3',
      PROVIDER: 'SeaweedFS',
      ENDPOINT: s3.endpoint,
      ACCESS_KEY_ID: s3.accessKey,
      SECRET_ACCESS_KEY: s3.secretKey,
    },
  };
  const settings = Object.entries(remotes).flatMap(([remote, values]) =>
    Object.entries(values).map(([name, value]) => [`RCLONE_CONFIG_${remote}_${name}`, value]),
  );
  const env = { ...Object.fromEntries(settings), PATH: process.env.PATH };
  const run = (...args: string[]) =>
    promisify(execFile)('rclone', ['--config=', ...args], { env, timeout: 600_000 });
  const to = `s3:${s3.bucket}/${prefix}`;
  // Otherwise rclone runs md5sum on the host for each file, which Deck has no need for.
  await run('copy', '--sftp-disable-hashcheck', `host:${DIR}/data`, to);
  const { stdout } = await run('hashsum', 'sha256', '--download', to);
  const sums = new Set(stdout.match(/^\w{64}/gm));
  if (!point.files.every(({ sha256 }) => sums.has(sha256))) throw new Error('rclone copied something else.');
}

/** Copies files from a host to S3 and reads them back, alternating between Deck and rclone. */
export async function benchOffsite(): Promise<void> {
  const [host] = await targets();
  if (!host) throw new Error('The sandbox has no host.');
  for (const { name, count, bytes } of CASES) {
    const [s3, point] = await Promise.all([seaweedFs(), makePoint(host, count, bytes)]);
    const times = { deck: [] as number[], encrypted: [] as number[], rclone: [] as number[] };
    const tools = {
      deck: (prefix: string) => deck(host, s3, point, prefix),
      encrypted: (prefix: string) => deck(host, s3, point, prefix, new Uint8Array(32).fill(1)),
      rclone: (prefix: string) => rclone(host, s3, point, prefix),
    };
    try {
      for (let round = 0; round < ROUNDS; round++)
        for (const tool of ['rclone', 'deck', 'encrypted'] as const) {
          times[tool].push(await seconds(() => tools[tool](tool)));
          const client = new S3Client(
            { ...s3, kind: 's3', prefix: '', region: 'us-east-1', pathStyle: true },
            s3.secretKey,
            signal,
          );
          const bucket = new S3Store(client, '');
          await bucket.remove([...(await bucket.list(tool)).keys()]);
          await client.close();
        }
    } finally {
      await s3.close();
    }
    console.log(`offsite: ${name}`);
    console.log(line('Deck', times.deck));
    console.log(line('Deck with encryption', times.encrypted));
    console.log(line('rclone', times.rclone));
    console.log(verdict('Deck / rclone', median(times.deck) / median(times.rclone), { atMost: 1 }));
  }
  console.log(
    verdict('Peak memory of this process in MB', process.resourceUsage().maxRSS / 1024, { atMost: 300 }),
  );
}
