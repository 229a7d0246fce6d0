// Deck without its pages: the functions here are those that the pages call.

import { execFileSync } from 'node:child_process';
import { createReadStream, readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { startPortVerifier } from '@/lib/cluster/installations/sessions/verify-port-owner';
import { startLoginGuard } from '@/lib/cluster/records/rejected-logins';
import { startNodePolicies } from '@/lib/cluster/records/session-policies';
import { dataPath } from '@/lib/core/env';
import { tokensOf } from '@/lib/core/findings/consent';
import { isQuestion } from '@/lib/core/findings/finding';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { addHosts } from '@/lib/inventory/hosts/add-hosts';
import { checkHosts } from '@/lib/inventory/hosts/check-hosts';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { acceptHostKey, offeredKey } from '@/lib/inventory/hosts/host-key';
import { startNodePorts } from '@/lib/inventory/hosts/node-ports';
import { packageFileName } from '@/lib/inventory/packages/name';
import { acceptUpload } from '@/lib/inventory/packages/packages';
import { receiveFile } from '@/lib/inventory/packages/receive';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { begin, type Operation, review } from '@/lib/operations/operation';
import { wireSources } from '@/lib/operations/shared/sources';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import { startEngine } from '@/lib/runs/boot';
import { cancelRun } from '@/lib/runs/cancel';
import { getRunView } from '@/lib/runs/queries';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunView } from '@/lib/runs/view';
import { addresses, PATIENCE_MS, sandbox, until } from './hosts';
import type { Package } from './inputs';

const RUN_MS = 45 * 60_000;

export const actor = { userId: 'tester', userName: 'tester', role: 'administrator' } as const;

/** Starts Deck's engine on a new database, and adds the sandbox's hosts. */
export async function startDeck(): Promise<void> {
  execFileSync(process.execPath, ['server/database/migrate.mjs', dataPath('deck.db')], {
    timeout: PATIENCE_MS,
  });
  wireSources();
  await startLoginGuard();
  startNodePolicies();
  startNodePorts();
  startPortVerifier();
  registerOperations();
  await startEngine();
  const privateKey = readFileSync(sandbox('KEY'), 'utf8');
  const credentialId = await createCredential(
    { name: 'sandbox', username: 'root', kind: 'key', privateKey, sudo: 'none' },
    actor,
  );
  const ids = await addHosts({ addresses: addresses().join(' '), port: 22, credentialId }, actor);
  for (const hostId of ids)
    await acceptHostKey({ hostId, fingerprint: (await offeredKey(hostId)).fingerprint }, actor);
  await checkHosts(ids);
}

export const hostIdsOf = ({ hosts }: ClusterSpec): Promise<string[]> =>
  Promise.all(
    hosts.map(async ({ address }) => (await db().host.findFirstOrThrow({ where: { address } })).id),
  );

/** Uploads a package unless Deck has it, and returns its id. */
export async function upload(pack: Package): Promise<string> {
  const fileName = packageFileName(pack);
  const known = await db().package.findFirst({ where: { fileName, source: 'upload' } });
  if (known) return known.id;
  const body = Readable.toWeb(createReadStream(pack.path)) as ReadableStream<Uint8Array>;
  return acceptUpload(await receiveFile(body, undefined), fileName, actor);
}

/** Waits for a run. Unless it succeeds, throws its error and leaves the cluster free for the next run. */
export async function succeeded(runId: string): Promise<RunView> {
  const hasEnded = async (): Promise<boolean> =>
    (await db().run.count({ where: { id: runId, status: { in: activeStatuses } } })) === 0;
  const late = await until('the end of the run', hasEnded, RUN_MS).then(() => '', String);
  const run = await getRunView(runId);
  if (run.status === 'succeeded') return run;
  if (run.canCancel) {
    await cancelRun({ runId, actor });
    await until('the end of the cancelled run', hasEnded);
  }
  const step = run.stages
    .flatMap(({ steps }) => steps)
    .find(({ status }) => status === 'failed' || status === 'running');
  const error = step?.error ?? run.error;
  const lines = [
    `Run ${run.status}: ${step?.title.en ?? run.title.en}`,
    late,
    error && `${error.code}: ${error.text.en}`,
    error?.seen,
  ];
  throw new Error(lines.filter(Boolean).join('\n'));
}

/** Reviews an operation, accepts its warnings and runs it. Returns its duration and those warnings as text. */
export async function perform<I extends { clusterId: string }, F, S>(
  operation: Operation<I, F, S>,
  input: I,
): Promise<string> {
  const started = Date.now();
  const { findings, word } = await review(operation, input);
  const { warning } = await succeeded(
    await begin(operation, input, { accepted: tokensOf(findings), word }, actor),
  );
  const accepted = [...new Set(findings.filter(isQuestion).map(({ rule }) => rule))].join(', ');
  return [
    `The run took ${Math.round((Date.now() - started) / 1000)} s.`,
    accepted && `Accepted: ${accepted}.`,
    warning && `${warning.code}: ${warning.text.en}`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Removes a cluster from Deck, if it is there. */
export async function forget(name: string): Promise<void> {
  const cluster = await db().cluster.findUnique({ where: { name } });
  if (cluster) await deleteCluster({ id: cluster.id, typed: name }, actor);
}
