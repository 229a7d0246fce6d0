// ssh2 runs OpenSSH's bcrypt synchronously, for seconds. On the main thread, that makes healthy nodes time out.
import { once } from 'node:events';
import ssh2 from 'ssh2';
import { keyError } from './private-key-errors';

// The bundler would try to follow these if they were imported.
const threads = process.getBuiltinModule('node:worker_threads');
const modules = process.getBuiltinModule('node:module');

const DEADLINE_MS = 120_000;

const SCRIPT = `
const { parentPort, workerData: { file, text, passphrase } } = require('node:worker_threads');
const key = require(file).utils.parseKey(text, passphrase);
parentPort.postMessage(key instanceof Error ? key : key.getPrivatePEM());`;

/** The path differs between a checkout and a release. A bundle that includes ssh2 has none. */
const fileOfSsh2 = (): string | undefined =>
  Object.values(modules.createRequire(process.execPath).cache).find(
    (loaded) => loaded?.filename?.includes('ssh2') && loaded.exports?.utils === ssh2.utils,
  )?.filename;

/** Returns a key as unencrypted PEM, or ssh2's error. Throws CREDENTIAL-KEY if that takes too long. */
export async function decryptKey(text: string, passphrase: string): Promise<string | Error> {
  const file = fileOfSsh2();
  if (!file) {
    const key = ssh2.utils.parseKey(text, passphrase);
    return key instanceof Error ? key : key.getPrivatePEM();
  }
  const worker = new threads.Worker(SCRIPT, {
    eval: true,
    execArgv: [],
    workerData: { file, text, passphrase },
  });
  const signal = AbortSignal.timeout(DEADLINE_MS);
  try {
    return (await once(worker, 'message', { signal }))[0];
  } catch (error) {
    throw signal.aborted ? keyError('rounds') : error;
  } finally {
    await worker.terminate();
  }
}
