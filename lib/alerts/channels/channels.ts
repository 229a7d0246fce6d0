import 'server-only';
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { differences } from '@/lib/core/changes/differences';
import { AppError } from '@/lib/core/errors/errors';
import { type Routing, routingOf } from '@/lib/platform/announcements/routing';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { AlertChannel } from '@/lib/platform/db/generated/client';
import { secretMark } from '@/lib/platform/secrets/cipher';
import { seal } from '@/lib/platform/secrets/seal';
import { retryNow } from '../delivery/queue';
import { canMention, mentionHelp } from '../transports/mentions';
import { channelHealth, testsKey } from './channel-health';
import {
  ChannelInput,
  type ChannelRow,
  type ChannelSettings,
  EmailConfig,
  WebhookConfig,
} from './channel-schemas';
import { type ChannelSecrets, openSecrets, sealContext } from './channel-secrets';
import { holdChannels } from './held-channels';
import { savedChannel } from './saved';

/** An omitted secret is kept. An empty one is removed. */
function secretsOf(input: ChannelInput, before: ChannelSecrets): ChannelSecrets {
  const secrets =
    input.kind === 'webhook'
      ? { url: input.url ?? before.url, secret: input.secret ?? before.secret }
      : { password: input.password ?? before.password };
  return Object.fromEntries(Object.entries(secrets).filter(([, value]) => value));
}

function configOf(input: ChannelInput, secrets: ChannelSecrets): WebhookConfig | EmailConfig {
  if (input.kind === 'email') return EmailConfig.parse(input);
  if (!secrets.url) {
    throw new AppError('ALERT-ADDRESS', {
      en: 'Enter the webhook address.',
      zh: '请填写 Webhook 地址。',
    });
  }
  return { preset: input.preset, origin: new URL(secrets.url).origin, signed: Boolean(secrets.secret) };
}

async function refuseTakenName(name: string, ownId?: string): Promise<void> {
  const found = await db().alertChannel.findUnique({ where: { name }, select: { id: true } });
  if (!found || found.id === ownId) return;
  throw new AppError('ALERT-CHANNEL-NAME', {
    en: `A channel named ${name} already exists.`,
    zh: `名为 ${name} 的渠道已存在。`,
  });
}

function checkedRouting(input: ChannelInput): Routing {
  const routing = routingOf(input);
  if (routing.clusters?.length === 0)
    throw new AppError('ALERT-NO-CLUSTER', {
      en: 'This channel would receive nothing.',
      zh: '该渠道将收不到任何消息。',
      remedy: { en: 'Select at least one cluster, or Deck itself.', zh: '请至少选择一个集群或“Deck 自身”。' },
    });
  if (input.kind === 'email' || input.preset === 'json') return { ...routing, mentions: [] };
  const service = input.preset;
  const wrong = routing.mentions.filter((person) => !canMention(service, person));
  if (wrong.length === 0) return { ...routing, mentions: [...new Set(routing.mentions)] };
  throw new AppError('ALERT-MENTION', {
    en: 'This chat service cannot mention people by these names.',
    zh: '该聊天工具无法通过这些名称 @ 成员。',
    seen: wrong.join(', '),
    remedy: mentionHelp[service],
  });
}

async function settingsOf(row: AlertChannel, client: Tx = db()): Promise<ChannelSettings> {
  const { id, name, enabled, severity, language } = row;
  const routing = routingOf(row);
  const clusters = await client.cluster.findMany({
    where: { id: { in: routing.clusters ?? [] } },
    select: { id: true, name: true },
  });
  const nameOf = (clusterId: string): string =>
    clusters.find((each) => each.id === clusterId)?.name ?? clusterId;
  const common = {
    id,
    name,
    enabled,
    severity,
    language,
    routing,
    clusterNames: routing.clusters?.map(nameOf) ?? null,
    secretMark: secretMark(row.secretSealed),
  };
  return row.kind === 'email'
    ? {
        ...common,
        kind: 'email',
        config: EmailConfig.parse(row.config),
        hasPassword: row.secretSealed !== null,
      }
    : { ...common, kind: 'webhook', config: WebhookConfig.parse(row.config) };
}

/** Mobile numbers stay out of the audit log. */
async function audited(tx: Tx, row: AlertChannel): Promise<object> {
  const saved = savedChannel(await settingsOf(row, tx));
  return { ...saved, mentions: saved.mentions.length };
}

function columns(id: string, input: ChannelInput, before: ChannelSecrets) {
  const { name, kind, enabled, severity, language } = input;
  const secrets = secretsOf(input, before);
  const config = configOf(input, secrets);
  const isEmpty = Object.keys(secrets).length === 0;
  // Kept secrets are not sealed again, which would show as a change.
  const sealed = isDeepStrictEqual(secrets, before)
    ? undefined
    : seal(JSON.stringify(secrets), sealContext(id));
  const secretSealed = isEmpty ? null : sealed;
  return { name, kind, enabled, severity, language, config, secretSealed, routing: checkedRouting(input) };
}

/** Creates an alert channel with its secrets encrypted, and returns its id. Throws ALERT-CHANNEL-NAME and ALERT-ADDRESS. */
export async function createChannel(raw: ChannelInput, actor: Actor): Promise<string> {
  const input = ChannelInput.parse(raw);
  await refuseTakenName(input.name);
  const id = randomUUID();
  const data = columns(id, input, {});
  await db().$transaction(async (tx) => {
    const row = await tx.alertChannel.create({ data: { id, ...data } });
    await writeAudit(tx, actor, {
      ...about('alert-channel', id, input.name),
      action: 'alert-channel.create',
      change: { before: null, after: await audited(tx, row) },
    });
  });
  await holdChannels();
  return id;
}

/** A saved password is bound to its server, so that a user cannot send it elsewhere just by changing the server. */
function refuseMovedPassword(input: ChannelInput, before: AlertChannel): void {
  if (input.kind !== 'email' || before.kind !== 'email' || input.password !== undefined) return;
  const { host, port, tls } = EmailConfig.parse(before.config);
  if (before.secretSealed && tls !== 'none' && input.tls === 'none')
    throw new AppError('ALERT-PASSWORD', {
      en: 'The saved password is only for encrypted connections.',
      zh: '已保存的密码仅用于加密连接。',
      remedy: {
        en: 'Keep encryption on, enter the password again, or remove the saved password.',
        zh: '请保持加密、重新输入密码，或删除已保存的密码。',
      },
    });
  if (!before.secretSealed || (host === input.host && port === input.port)) return;
  throw new AppError('ALERT-PASSWORD', {
    en: `The saved password is only for ${host}:${port}. Enter the password for ${input.host}:${input.port}, or remove the saved password.`,
    zh: `已保存的密码仅用于 ${host}:${port}。请输入 ${input.host}:${input.port} 的密码，或删除已保存的密码。`,
  });
}

/** Another receiver could replay the signatures to the first one. */
function refuseMovedKey(input: ChannelInput, before: AlertChannel): void {
  if (input.kind !== 'webhook' || before.kind !== 'webhook' || !input.url || input.secret !== undefined)
    return;
  const { origin, signed } = WebhookConfig.parse(before.config);
  if (!signed || origin === new URL(input.url).origin) return;
  throw new AppError('ALERT-SIGNING-KEY', {
    en: `The saved signing key is only for ${origin}.`,
    zh: `已保存的签名密钥仅用于 ${origin}。`,
    remedy: {
      en: 'Enter the signing key for the new address, or remove the saved key.',
      zh: '请输入新地址的签名密钥，或删除已保存的密钥。',
    },
  });
}

/** Updates a channel. Omitted secrets are kept. Throws ALERT-CHANNEL-NAME, ALERT-ADDRESS, ALERT-PASSWORD, ALERT-SIGNING-KEY and NOT-FOUND. */
export async function updateChannel(id: string, raw: ChannelInput, actor: Actor): Promise<void> {
  const input = ChannelInput.parse(raw);
  const before = await channelById(id);
  refuseMovedPassword(input, before);
  refuseMovedKey(input, before);
  await refuseTakenName(input.name, id);
  const routing = input.routing ?? routingOf(before);
  const secrets = before.kind === input.kind ? openSecrets(before) : {};
  const data = columns(id, { ...input, routing }, secrets);
  // The audit entry names these, but does not show their values.
  const hidden = differences(
    { ...secrets, mentions: routingOf(before).mentions },
    { ...secretsOf(input, secrets), mentions: data.routing.mentions },
  );
  await db().$transaction(async (tx) => {
    const row = await tx.alertChannel.update({ where: { id }, data });
    await writeAudit(tx, actor, {
      ...about('alert-channel', id, input.name),
      action: 'alert-channel.update',
      details: { changed: hidden.flatMap(({ field }) => field) },
      change: { before: await audited(tx, before), after: await audited(tx, row) },
    });
  });
  await holdChannels();
  if (input.enabled) await retryNow(id);
}

/** Removes a channel and its queued messages. */
export async function deleteChannel(id: string, actor: Actor): Promise<void> {
  const before = await channelById(id);
  await db().$transaction(async (tx) => {
    await tx.alertChannel.delete({ where: { id } });
    await tx.setting.deleteMany({ where: { key: testsKey(id) } });
    await writeAudit(tx, actor, {
      ...about('alert-channel', id, before.name),
      action: 'alert-channel.delete',
      change: { before: await audited(tx, before), after: null },
    });
  });
  await holdChannels();
}

/** Returns a channel with its encrypted secrets. Throws NOT-FOUND. */
export async function channelById(id: string): Promise<AlertChannel> {
  const found = await db().alertChannel.findUnique({ where: { id } });
  if (found) return found;
  throw new AppError('NOT-FOUND', { en: 'This channel no longer exists.', zh: '该渠道已不存在。' });
}

/** Returns all channels with their delivery status, without their secrets. */
export async function listChannels(): Promise<ChannelRow[]> {
  const rows = await db().alertChannel.findMany({ orderBy: { name: 'asc' } });
  return Promise.all(
    rows.map(async (row) => ({ ...(await settingsOf(row)), ...(await channelHealth(row.id)) })),
  );
}
