import { z } from 'zod';
import { expecting } from '@/lib/core/input/rule';
import { DisplayName } from '@/lib/core/names/display-name';
import { ANNOUNCEMENTS, type Routing } from '@/lib/platform/announcements/routing';
import { alertKinds } from '../checks/list';
import { severities } from '../severity';

export const presets = ['json', 'wecom', 'dingtalk', 'feishu', 'slack'] as const;
export type Preset = (typeof presets)[number];
export type ChatService = Exclude<Preset, 'json'>;

/** Mail server encryption: TLS from the start, mandatory STARTTLS, or none. */
export const tlsModes = ['tls', 'starttls', 'none'] as const;

const RoutingInput = z.object({
  clusters: z.array(z.string().max(60)).max(2000).nullable(),
  rules: z
    .array(
      z
        .string()
        .refine(
          (rule) => [...alertKinds, ANNOUNCEMENTS].includes(rule),
          expecting({ en: 'the id of an alert rule', zh: '告警规则的 ID' }, alertKinds[0]),
        ),
    )
    .max(200)
    .nullable(),
  repeatMinutes: z.number().int().min(1).max(1440).nullable(),
  mentions: z.array(z.string().max(200)).max(20),
});

const common = {
  name: DisplayName.min(1),
  enabled: z.boolean(),
  severity: z.enum(severities),
  language: z.enum(['en', 'zh']),
  /** Omit to keep the stored one. */
  routing: RoutingInput.optional(),
};
/** Omit to keep the stored secret. An empty string removes it. */
const secret = z.string().max(500).optional();
const mailbox = z.email().max(254);
const hostName = z
  .string()
  .trim()
  .max(253)
  .regex(
    /^[A-Za-z0-9._:-]+$/,
    expecting({ en: 'a host name or IP address', zh: '主机名或 IP 地址' }, 'smtp.example.com'),
  );

/** An http(s) address without a user name or password, because `fetch` rejects those. */
const address = z
  .url({ protocol: /^https?$/ })
  .max(1000)
  .refine(
    (url) => !/^https?:\/\/[^/?#]*@/.test(url),
    expecting(
      { en: 'a web address without a user name or password', zh: '不含用户名和密码的网址' },
      'https://example.com/hook',
    ),
  );

const Webhook = z.object({
  ...common,
  kind: z.literal('webhook'),
  preset: z.enum(presets),
  /** Omit to keep the stored one. It is a secret, because many services accept any post to it. */
  url: address.optional(),
  secret,
});
const Email = z.object({
  ...common,
  kind: z.literal('email'),
  host: hostName,
  port: z.number().int().min(1).max(65_535),
  tls: z.enum(tlsModes),
  user: z.string().trim().max(254),
  password: secret,
  from: mailbox,
  to: z.array(mailbox).min(1).max(50),
});

export const ChannelInput = z.discriminatedUnion('kind', [Webhook, Email]);
export type ChannelInput = z.infer<typeof ChannelInput>;

/** The settings stored unencrypted. */
export const WebhookConfig = z.object({ preset: z.enum(presets), origin: z.string(), signed: z.boolean() });
export type WebhookConfig = z.infer<typeof WebhookConfig>;
export const EmailConfig = Email.pick({
  host: true,
  port: true,
  tls: true,
  user: true,
  from: true,
  to: true,
});
export type EmailConfig = z.infer<typeof EmailConfig>;

/** Whether a channel gets its alerts and announcements. */
export interface ChannelHealth {
  /** The number of queued messages. */
  waiting: number;
  /** The number of messages that Deck gave up on in the last 7 days. */
  lost: number;
  /** Set while the channel is failing. */
  lastError?: string;
  /** Real messages are affected, not only a test. */
  hasUndelivered: boolean;
  lastDeliveredAt?: string;
}

/** A channel without its secrets. */
export type ChannelSettings = {
  id: string;
  name: string;
  enabled: boolean;
  severity: string;
  language: string;
  routing: Routing;
  /** The names of `routing.clusters`. */
  clusterNames: string[] | null;
  /** Changes when a secret is replaced. */
  secretMark: string;
} & (
  | { kind: 'webhook'; config: WebhookConfig }
  | { kind: 'email'; config: EmailConfig; hasPassword: boolean }
);

export type ChannelRow = ChannelSettings & ChannelHealth;

/** The result of sending one message. */
export interface Outcome {
  ok: boolean;
  /** The server's response (status and first line), or why there was none. */
  answer: string;
  ms: number;
  /** Mail recipients that the server rejected temporarily while it accepted others. */
  deferred?: string[];
  /** The server's response and the recipients, if it rejected some for good while it accepted others. */
  rejection?: string;
}
