import type { Fields } from '@/components/form/use-fields';
import type { ChannelInput, ChannelRow } from '@/lib/alerts/channels/channel-schemas';
import { routingOf } from '@/lib/platform/announcements/routing';

export interface PartProps {
  form: Fields<ChannelDraft>;
  /** The stored channel. Its secrets are kept unless new ones are entered. */
  row?: ChannelRow;
}

type Webhook = Extract<ChannelInput, { kind: 'webhook' }>;
type Email = Extract<ChannelInput, { kind: 'email' }>;

/** The form's values for both channel kinds. Secrets are empty until the user enters them. */
export interface ChannelDraft
  extends Required<Omit<Webhook, 'kind'>>,
    Required<Omit<Email, 'kind' | 'to' | 'name' | 'enabled' | 'severity' | 'language' | 'routing'>> {
  kind: ChannelInput['kind'];
  /** Addresses separated by commas, spaces or newlines. */
  to: string;
  /** The people to mention, separated in the same way. */
  mentions: string;
  /** Remove the stored secret. */
  dropSecret: boolean;
}

const empty: ChannelDraft = {
  kind: 'webhook',
  name: '',
  enabled: true,
  severity: 'warning',
  language: 'en',
  preset: 'json',
  url: '',
  secret: '',
  dropSecret: false,
  host: '',
  port: 587,
  tls: 'starttls',
  user: '',
  password: '',
  from: '',
  to: '',
  routing: { ...routingOf({}), repeatMinutes: 30 },
  mentions: '',
};

/** Returns the form values for a new channel, or for a stored one without its secrets. */
export function draftOf(row: ChannelRow | undefined, language: 'en' | 'zh'): ChannelDraft {
  if (!row) return { ...empty, language };
  const common = {
    ...empty,
    kind: row.kind,
    name: row.name,
    enabled: row.enabled,
    severity: row.severity as ChannelDraft['severity'],
    language: row.language as ChannelDraft['language'],
    routing: row.routing,
    mentions: row.routing.mentions.join(', '),
  };
  if (row.kind === 'webhook') return { ...common, preset: row.config.preset };
  return { ...common, ...row.config, to: row.config.to.join(', ') };
}

/** A typed value replaces the stored secret. An empty field keeps it. */
function secretOf(typed: string, drop: boolean): string | undefined {
  return drop ? '' : typed || undefined;
}

const listOf = (typed: string): string[] => typed.split(/[\s,;，；、]+/).filter(Boolean);

/** Converts the form values to input for the server. */
export function inputOf(draft: ChannelDraft): ChannelInput {
  const { name, enabled, severity, language, dropSecret } = draft;
  const mentions = listOf(draft.mentions).map((person) => person.replace(/^@/, ''));
  const common = { name, enabled, severity, language, routing: { ...draft.routing, mentions } };
  if (draft.kind === 'webhook') {
    const { preset, url, secret } = draft;
    const drop = dropSecret || preset === 'wecom' || preset === 'slack';
    return { ...common, kind: 'webhook', preset, url: url || undefined, secret: secretOf(secret, drop) };
  }
  const { host, port, tls, user, from, to } = draft;
  const password = secretOf(draft.password, dropSecret || user === '');
  return { ...common, kind: 'email', host, port, tls, user, from, to: listOf(to), password };
}
