import 'server-only';
import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import { AppError } from '@/lib/core/errors/errors';
import { digestOf } from '@/lib/core/hashes/digest';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { SyslogReceiver } from '@/lib/platform/db/generated/client';
import { secretMark } from '@/lib/platform/secrets/cipher';
import { seal, unseal } from '@/lib/platform/secrets/seal';
import { syslogAdvice } from './advice';
import { syslogFrame } from './format';
import type { ForwardingView, ReceiverInput } from './schemas';
import { failureOf, type Receiver, sendFrames } from './transport';

const id = 'audit';
const KEY_CONTEXT = `syslog-receiver:${id}:clientKey`;

/** The field is `address` in the schema, where `host` names a relation. */
type Stored = Omit<SyslogReceiver, 'address'> & { host: string };

export async function storedReceiver(): Promise<Stored | null> {
  const row = await db().syslogReceiver.findUnique({ where: { id } });
  return row && { ...row, host: row.address };
}

type Connection = Pick<Stored, 'host' | 'port' | 'tls' | 'ca' | 'clientCert' | 'clientKeySealed'>;

/** Returns the address with the decrypted client key. Throws SECRET-UNREADABLE. */
export function receiverOf({ host, port, tls, ca, clientCert, clientKeySealed }: Connection): Receiver {
  if (!tls) return { host, port };
  const client = clientKeySealed ? { cert: clientCert, key: unseal(clientKeySealed, KEY_CONTEXT) } : {};
  return { host, port, tls: { ...(ca ? { ca } : {}), ...client } };
}

async function connectionOf({
  host,
  port,
  tls,
  ca,
  clientCert,
  clientKey,
}: ReceiverInput): Promise<Connection> {
  if (!tls) return { host, port, tls, ca: '', clientCert: '', clientKeySealed: null };
  const key = clientKey ? seal(clientKey, KEY_CONTEXT) : (await storedReceiver())?.clientKeySealed;
  const connection = { host, port, tls, ca, clientCert, clientKeySealed: (clientCert && key) || null };
  let field = 'ca';
  try {
    if (ca) new X509Certificate(ca);
    field = 'clientCert';
    if (clientCert) new X509Certificate(clientCert);
    field = 'clientKey';
    if (clientCert ? !key : clientKey)
      throw new Error('a client certificate and its private key must be given together');
    createSecureContext(receiverOf(connection).tls);
  } catch (error) {
    throw new AppError('SYSLOG-CERTIFICATE', {
      en: 'Deck cannot use these certificates.',
      zh: 'Deck 无法使用这些证书。',
      fields: { [field]: { en: 'Check this value.', zh: '请检查此项。' } },
      seen: failureOf(error),
      remedy: {
        en: 'Paste the certificates in PEM format. If you use a client certificate, also paste its private key. The key must not have a passphrase.',
        zh: '请粘贴 PEM 格式的证书。如使用客户端证书，还须粘贴对应的私钥，且私钥不能设有口令。',
      },
    });
  }
  return connection;
}

const framingOf = async ({ framing }: ReceiverInput): Promise<string> =>
  framing ?? (await storedReceiver())?.framing ?? 'octet-counting';

type Settings = Pick<Stored, 'enabled' | 'host' | 'port' | 'tls' | 'framing' | 'ca' | 'clientCert'>;

/** Certificates are too long to compare by eye, so a digest stands for each. */
const settingsOf = ({ enabled, host, port, tls, framing, ca, clientCert }: Settings): Settings => ({
  enabled,
  host,
  port,
  tls,
  framing,
  ca: ca && digestOf([ca]),
  clientCert: clientCert && digestOf([clientCert]),
});

const audited = ({ host, port }: Connection) => about('setting', 'audit-forwarding', `${host}:${port}`);

/** Saves the settings. Unsent entries stay queued, even if forwarding is off or the server changes. Throws SYSLOG-CERTIFICATE. */
export async function saveReceiver(input: ReceiverInput, actor: Actor): Promise<void> {
  const { enabled, sendHistory } = input;
  const framing = await framingOf(input);
  const connection = await connectionOf(input);
  const before = await storedReceiver();
  const entry = await db().$transaction(async (tx) => {
    const entryId = await writeAudit(tx, actor, {
      action: 'audit-forwarding.update',
      ...audited(connection),
      details: { sendHistory, keyChanged: Boolean(input.clientKey) },
      change: {
        before: before && settingsOf(before),
        after: settingsOf({ ...connection, enabled, framing }),
      },
    });
    const { host: address, ...rest } = connection;
    const data = { ...rest, address, enabled, framing, lastError: null, ...(sendHistory && { sentId: 0 }) };
    await tx.syslogReceiver.upsert({
      where: { id },
      create: { id, sentId: entryId - 1, unfinished: [], ...data },
      update: data,
    });
    return tx.auditEntry.findUniqueOrThrow({ where: { id: entryId } });
  });
  // Otherwise the current server would never learn who turned it off or replaced it.
  if (before?.enabled && (!enabled || before.host !== input.host || before.port !== input.port))
    await Promise.resolve()
      .then(() => sendFrames(receiverOf(before), [syslogFrame(entry, before.framing)], 3000))
      .catch(() => undefined);
}

/** Sends the audit entry of this test twice to a server that need not be saved yet. Throws SYSLOG-FAILED and SYSLOG-CERTIFICATE. */
export async function testReceiver(input: ReceiverInput, actor: Actor): Promise<void> {
  const connection = await connectionOf(input);
  const entryId = await writeAudit(db(), actor, { action: 'audit-forwarding.test', ...audited(connection) });
  const entry = await db().auditEntry.findUniqueOrThrow({ where: { id: entryId } });
  const framing = await framingOf(input);
  // A server that expects the other framing joins or garbles two messages, but may show a single one well.
  const frames = [1, 2].map((part) => syslogFrame({ ...entry, details: { part } }, framing));
  await sendFrames(receiverOf(connection), frames, 10_000).catch(async (error: unknown) => {
    await db().auditEntry.update({ where: { id: entryId }, data: { outcome: 'failed' } });
    throw new AppError('SYSLOG-FAILED', {
      en: `Deck could not deliver the test message to ${input.host}:${input.port}.`,
      zh: `Deck 未能将测试消息发送到 ${input.host}:${input.port}。`,
      seen: failureOf(error),
      remedy: syslogAdvice(failureOf(error)) ?? {
        en: 'Check that the server listens on this TCP port. Check that the TLS settings match the server’s.',
        zh: '请确认服务器正在监听该 TCP 端口，且 TLS 设置与服务器一致。',
      },
    });
  });
}

/** Returns the settings and the backlog, or null if forwarding was never set up. */
export async function forwardingView(): Promise<ForwardingView | null> {
  const row = await storedReceiver();
  if (!row) return null;
  const { enabled, host, port, tls, ca, clientCert, lastError } = row;
  const where = { id: { gt: row.sentId } };
  const oldest = await db().auditEntry.findFirst({ where, select: { at: true }, orderBy: { id: 'asc' } });
  return {
    enabled,
    host,
    port,
    tls,
    ca,
    clientCert,
    lastError,
    framing: row.framing === 'line' ? 'line' : 'octet-counting',
    saved: { ...settingsOf(row), secretMark: secretMark(row.clientKeySealed) },
    backlog: await db().auditEntry.count({ where }),
    oldestAt: oldest?.at.toISOString() ?? null,
    lastSentAt: row.lastSentAt?.toISOString() ?? null,
  };
}
