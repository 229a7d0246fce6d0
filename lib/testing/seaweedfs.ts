import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { AwsClient } from 'aws4fetch';
import { freePort } from '@/e2e/support/free-port';
import { findWeed } from '@/scripts/seaweedfs.mjs';

/** Starts a real S3 server on loopback, with one bucket and enforced access keys. The `readOnly` keys may only list and read. */
export async function seaweedFs() {
  const program = findWeed();
  if (!program) throw new Error('SeaweedFS is missing. Run: node scripts/step.mjs seaweedfs');
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-seaweedfs-'));
  const keys = { accessKey: 'deck-test', secretKey: 'Planted/s3+secret-41c7' };
  const readOnly = { accessKey: 'deck-reader', secretKey: 'reader-secret' };
  const identities = [
    { name: 'deck', credentials: [keys], actions: ['Admin', 'Read', 'Write', 'List'] },
    { name: 'reader', credentials: [readOnly], actions: ['Read', 'List'] },
  ];
  writeFileSync(`${dir}/s3.json`, JSON.stringify({ identities }));
  const port = await freePort();
  const args = [
    'server',
    `-dir=${dir}`,
    '-ip=127.0.0.1',
    '-ip.bind=127.0.0.1',
    '-master.telemetry=false',
    '-master.raftHashicorp',
  ];
  args.push(
    '-s3',
    `-s3.config=${dir}/s3.json`,
    `-s3.port=${port}`,
    '-s3.ip.bind=127.0.0.1',
    '-s3.port.iceberg=0',
  );
  args.push('-master.volumeSizeLimitMB=64', '-volume.max=30', '-volume.minFreeSpace=0');
  args.push(
    `-filer.localSocket=${dir}/filer.sock`,
    `-s3.localSocket=${dir}/s3.sock`,
    `-s3.port.grpc=${await freePort()}`,
  );
  for (const part of ['master', 'volume', 'filer'])
    args.push(`-${part}.port=${await freePort()}`, `-${part}.port.grpc=${await freePort()}`);
  const log = openSync(`${dir}/log`, 'w');
  const child = spawn(program, args, { cwd: dir, stdio: ['ignore', log, log] });
  const close = async (): Promise<void> => {
    if (child.kill('SIGKILL')) await once(child, 'exit');
    rmSync(dir, { recursive: true, force: true });
  };
  const endpoint = `http://127.0.0.1:${port}`;
  const bucket = 'backups';
  const client = new AwsClient({
    accessKeyId: keys.accessKey,
    secretAccessKey: keys.secretKey,
    service: 's3',
    retries: 0,
  });
  /** Sends a request to the bucket without Deck's code. */
  const send = (key: string, init: RequestInit = {}): Promise<Response> =>
    client.fetch(`${endpoint}/${bucket}/${key}`, { ...init, signal: AbortSignal.timeout(30_000) });
  const isReady = async (): Promise<boolean> => {
    await send('', { method: 'PUT' });
    return (await send('ready', { method: 'PUT', body: 'yes' })).ok;
  };
  for (let tries = 0; !(await isReady().catch(() => false)); tries++) {
    if (tries > 450 || child.exitCode !== null) {
      const output = readFileSync(`${dir}/log`, 'utf8').slice(-3000);
      await close();
      throw new Error(`SeaweedFS did not start:\n${output}`);
    }
    await sleep(200);
  }
  return { endpoint, bucket, ...keys, readOnly, send, close };
}
