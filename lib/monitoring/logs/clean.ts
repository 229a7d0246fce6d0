import 'server-only';
import { secretsOf as credentialSecrets } from '@/lib/inventory/hosts/target';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { redactLine } from '@/lib/protocols/dolphindb/redact';
import { makeRedactor } from '@/lib/protocols/ssh/redact';
import { clusterSecrets } from '@/lib/runs/cluster-secrets';
import { maskLikelySecrets } from './redactor';
import { visible } from './visible';

export type Clean = (text: string) => string;

const secretsOf = sharedValue('secrets-to-mask', async (clusterId: string): Promise<string[]> => {
  const hosts = await db().host.findMany({
    where: { clusters: { some: { clusterId } } },
    include: { credential: true },
  });
  const ofHosts = hosts.flatMap(({ credential }) => Object.values(credentialSecrets(credential)));
  return [...ofHosts, ...(await clusterSecrets(clusterId))];
});

/**
 * Returns the function that cleans every line before it leaves the server. It masks the secrets of the cluster and
 * its hosts, removes the passwords that it recognises, and escapes control characters.
 */
export async function lineCleaner(clusterId: string): Promise<Clean> {
  const mask = makeRedactor(await secretsOf(clusterId));
  return (text) => visible(mask(text).split('\n').map(redactLine).join('\n'));
}

/** Like `lineCleaner`, for errors and scripts that are quoted in alerts and lists. It prefers masking too much. */
export async function messageCleaner(clusterId: string): Promise<Clean> {
  const clean = await lineCleaner(clusterId);
  return (text) => text && maskLikelySecrets(clean(text));
}

/** Like `lineCleaner`, but for whole files. Bytes with nothing to mask are unchanged. */
export async function byteCleaner(clusterId: string): Promise<(bytes: Buffer) => Buffer> {
  const secrets = await secretsOf(clusterId);
  const mask = makeRedactor([...secrets, ...secrets.map((s) => Buffer.from(s).toString('latin1'))]);
  return (bytes) =>
    Buffer.from(mask(bytes.toString('latin1')).split('\n').map(cutCredentials).join('\n'), 'latin1');
}

/** Truncation marks are outside Latin-1. */
const cutCredentials = (line: string) => redactLine(line).replace(/[\u0100-\uffff]/g, '*');
