// The login of a host that joins a cluster. By default it is like that of the cluster's hosts.
import type { Host } from '@/lib/api/requests/hosts';
import type { Scaling } from '@/lib/api/requests/scaling';
import { CredentialInput } from '@/lib/inventory/hosts/credential-schemas';
import type { Context } from '../context';
import type { WantedLogin } from '../ensure-hosts';
import { loginIn } from '../take-over-flags';

type Own = Pick<Scaling, 'hosts'>;

async function ownHosts({ hosts }: Own, { api }: Context): Promise<Host[]> {
  const all = await api.list<Host>('/hosts');
  return all.filter(({ id }) => hosts.some((host) => host.isOwn && host.id === id));
}

function only<T>(values: T[]): T | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}

/** Returns the credential that all of the cluster's hosts have, if the token may add hosts with it. */
export async function sharedLogin(room: Own, context: Context): Promise<WantedLogin | undefined> {
  const own = await ownHosts(room, context);
  const credential = only(own.map((host) => host.credentialId && host.credential));
  if (!credential) return undefined;
  context.out.progress({
    en: `New hosts get the credential ${credential}, like the cluster’s other hosts.`,
    zh: `新主机将使用凭据 ${credential}，与集群的其他主机相同。`,
  });
  return { credential };
}

/** Returns the login of the flags. Without --sudo, the user gets the setting that it has on the cluster's hosts. */
export async function givenLogin(room: Own, context: Context): Promise<WantedLogin | undefined> {
  const { api, out, flags } = context;
  const user = flags['ssh-user'];
  if (!user || flags.sudo !== undefined) return loginIn(flags);
  const own = (await ownHosts(room, context)).filter(({ username }) => username === user);
  if (own.length === 0) return loginIn(flags);
  const stored = await api.list<{ id: string; sudo?: string }>('/credentials');
  const shared = only(own.map(({ credentialId }) => stored.find(({ id }) => id === credentialId)?.sudo));
  // Operators cannot read the setting, and hosts may disagree. Deck then finds out, as in the console.
  const sudo = CredentialInput.shape.sudo.safeParse(shared).data ?? 'auto';
  if (sudo !== 'auto')
    out.progress({
      en: `Using --sudo ${sudo}, as on the cluster’s other hosts.`,
      zh: `使用 --sudo ${sudo}，与集群的其他主机相同。`,
    });
  return loginIn(flags, sudo);
}
