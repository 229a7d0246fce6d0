import type { ChannelInput, ChannelRow } from '@/lib/alerts/channel-schemas';

export interface PartProps {
  draft: ChannelDraft;
  set: (change: Partial<ChannelDraft>) => void;
  /** The stored channel. Its secrets are kept unless new ones are entered. */
  row?: ChannelRow;
}

type Webhook = Extract<ChannelInput, { kind: 'webhook' }>;
type Email = Extract<ChannelInput, { kind: 'email' }>;

/** The form's values for both channel kinds. Secrets are empty until the user enters them. */
export interface ChannelDraft
  extends Required<Omit<Webhook, 'kind'>>,
    Required<Omit<Email, 'kind' | 'to' | 'name' | 'enabled' | 'severity' | 'language'>> {
  kind: ChannelInput['kind'];
  /** Addresses separated by commas, spaces or newlines. */
  to: string;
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
  };
  if (row.kind === 'webhook') return { ...common, preset: row.config.preset };
  return { ...common, ...row.config, to: row.config.to.join(', ') };
}

/** A typed value replaces the stored secret. An empty field keeps it. */
function secretOf(typed: string, drop: boolean): string | undefined {
  return drop ? '' : typed || undefined;
}

/** Converts the form values to input for the server. */
export function inputOf(draft: ChannelDraft): ChannelInput {
  const { name, enabled, severity, language, dropSecret } = draft;
  const common = { name, enabled, severity, language };
  if (draft.kind === 'webhook') {
    const { preset, url, secret } = draft;
    const typed = secretOf(secret, dropSecret);
    return {
      ...common,
      kind: 'webhook',
      preset,
      ...(url ? { url } : {}),
      ...(typed === undefined ? {} : { secret: typed }),
    };
  }
  const { host, port, tls, user, from, to, password } = draft;
  const typed = secretOf(password, dropSecret || user === '');
  return {
    ...common,
    kind: 'email',
    host,
    port,
    tls,
    user,
    from,
    to: to.split(/[\s,;，；]+/).filter(Boolean),
    ...(typed === undefined ? {} : { password: typed }),
  };
}
