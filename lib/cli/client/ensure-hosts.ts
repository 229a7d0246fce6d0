import type { Host } from '@/lib/api/requests/hosts';
import { isSshFailure } from '@/lib/core/errors/host-failures';
import { joinTexts, type Remedy, type Text } from '@/lib/core/text';
import { mayBecome } from '@/lib/inventory/hosts/credential-schemas';
import { UsageError } from '../usage-error';
import type { Context } from './context';
import { EXIT, Failure } from './failure';
import { confirmKeys, fingerprintIn, givenKeys, type ScannedKey, scanKey } from './host-keys';
import {
  addHost,
  changeHost,
  credentialIdOf,
  differs,
  hostIn,
  jumpHostId,
  keepHost,
  type WantedHost,
  type WantedLogin,
} from './host-records';
import { readKnownHosts } from './known-hosts';
import { refuseMovedHosts } from './moved-hosts';

export type { WantedHost, WantedLogin } from './host-records';

interface Options {
  dryRun?: boolean;
  /** The path of a known_hosts file. --known-hosts overrides it. */
  knownHosts?: string;
  /** The field or flags that give a login, for errors. */
  loginHint: string;
  /** The name of the one cluster whose hosts may be changed. */
  cluster?: string;
  /** Only the first host must let Deck sign in, and earlier repairs are kept. */
  takingOver?: boolean;
}

/** Returns the hosts that Deck has, in the same order. Changes nothing. */
export async function findHosts(wanted: WantedHost[], { api }: Context): Promise<(Host | undefined)[]> {
  const all = await api.list<Host>('/hosts');
  return wanted.map((each) => hostIn(all, each));
}

export const retryRemedy = (where: string): Text => ({
  en: `Correct the login (${where}) and repeat the command. If you have fixed the account instead, add --retry-login. Without it, Deck does not send a rejected secret again.`,
  zh: `请更正登录信息（${where}）后重新执行命令。如已在服务器端修复账户，请添加 --retry-login，否则 Deck 不会再次发送被拒绝的密码或密钥。`,
});

/** Adds the command's own way to retry to Deck's remedy for a rejected login. */
export const loginAdvice = (remedy: Remedy | undefined, where: string): Remedy =>
  joinTexts(remedy, retryRemedy(where));

/** Returns the host with the wanted addresses and route. A dry run returns undefined instead of changing anything. */
async function ensureRecord(
  wanted: WantedHost,
  all: Host[],
  options: Options,
  context: Context,
): Promise<Host | undefined> {
  const { address, login, nodeAddress, nodePorts, allowPlain } = wanted;
  const viaId = jumpHostId(all, wanted);
  let host = hostIn(all, wanted);
  const getsJumpHost = viaId && !host?.viaId;
  const settings = {
    viaId,
    nodeAddress,
    allowPlain,
    nodePorts: nodePorts ?? (getsJumpHost ? 'ssh' : undefined),
  };
  if (options.dryRun) {
    if (login && 'credential' in login && !host) await credentialIdOf(login, context);
    if (host && !differs(host, settings)) return host;
    context.out.progress({
      en: `Would ${host ? 'change' : 'add'} the host ${address}.`,
      zh: `将${host ? '修改' : '添加'}主机 ${address}。`,
    });
    return undefined;
  }
  if (!host && login)
    host = await addHost(wanted, { credentialId: await credentialIdOf(login, context), viaId }, context);
  return host && changeHost(host, settings, options.cluster, context);
}

/** The same login keeps the DolphinDB user that a repair has given it. */
function withWorkAs(login: WantedLogin, { username, workAs }: Host): WantedLogin {
  if ('credential' in login || login.user !== username || login.workAs) return login;
  return mayBecome({ username, sudo: login.sudo ?? 'none' }) ? { ...login, workAs } : login;
}

/** Returns whether a retry would send the command's own login, and not an older one that the host keeps. */
async function isOwnLogin(host: Host, login: WantedLogin | undefined, context: Context): Promise<boolean> {
  if (!login) return true;
  for (const each of new Set([login, withWorkAs(login, host)]))
    if ((await credentialIdOf(each, context)) === host.credentialId) return true;
  context.out.progress({
    en: `--retry-login does not apply to ${host.name}, because Deck has stored another login for it than the one that you gave. Enter a new password, or retry the stored one, on the Hosts page.`,
    zh: `--retry-login 不适用于 ${host.name}：Deck 为其保存的登录信息与您提供的不同。请在“主机”页输入新密码，或重试已保存的密码。`,
    targets: ['page connections'],
  });
  return false;
}

/** With --retry-login, signs in once more to those hosts of a finished cluster that have rejected Deck. Throws `Failure`. */
export async function retryRejected(readHosts: () => Promise<WantedHost[]>, context: Context): Promise<void> {
  const { api, out, flags } = context;
  if (!flags['retry-login'] || flags['dry-run']) return;
  const { logins } = await api.get<{ logins: { targetId: string }[] }>('/connections');
  if (logins.length === 0) return;
  const wanted = await readHosts();
  for (const [at, found] of (await findHosts(wanted, context)).entries()) {
    if (!found || !logins.some(({ targetId }) => targetId === found.id)) continue;
    const retryLogin = await isOwnLogin(found, wanted[at]?.login, context);
    const host = await api.query<Host>(`/hosts/${found.id}/check`, { retryLogin });
    if (host.lastError) throw new Failure(host.lastError, EXIT.rejected);
    out.progress(signedIn(host));
  }
}

const signedIn = ({ name, username }: Host): Text => ({
  en: `Signed in to ${name} as ${username}.`,
  zh: `已以 ${username} 登录 ${name}。`,
});

/** Sets a host's login, pins its trusted key and signs in. */
async function signIn(
  { host: before, fingerprint }: ScannedKey,
  { login }: WantedHost,
  { cluster, loginHint, takingOver }: Options,
  context: Context,
): Promise<Host> {
  const { api, out, flags } = context;
  const { name, hostKey, credentialId } = before;
  const path = `/hosts/${before.id}`;
  const isShared = before.clusters.some((each) => each.name !== cluster);
  let host = before;
  if (login && isShared) keepHost(before, context);
  else if (login)
    host = await changeHost(
      before,
      { credentialId: await credentialIdOf(takingOver ? withWorkAs(login, before) : login, context) },
      cluster,
      context,
    );
  if (hostKey !== fingerprint) {
    host = await api.post<Host>(`${path}/key/accept`, { fingerprint });
    out.progress({
      en: `Trusted the host key of ${name}: ${fingerprint}${hostKey ? `, which replaces ${hostKey}` : ''}`,
      zh: `已信任 ${name} 的主机密钥：${fingerprint}${hostKey ? `，替换原密钥 ${hostKey}` : ''}`,
    });
  } else {
    // The change of a login has already made its one attempt.
    const isAsked = flags['retry-login'] && host.credentialId === credentialId;
    const retryLogin = isAsked && (await isOwnLogin(host, login, context));
    host = await api.query<Host>(`${path}/check`, { retryLogin });
  }
  const problem = host.lastError;
  if (!problem) {
    out.progress(signedIn(host));
    return host;
  }
  // A typing error must not cost a host the login that worked.
  if (host.credentialId !== credentialId && before.checkedAt && !before.lastError)
    await api
      .post(path, { credentialId })
      .then(() => api.query(`${path}/check`))
      .catch((error: Failure) => out.problem(error.problem));
  const isRejected = ['SSH-AUTH', 'SSH-SUDO-PASSWORD'].includes(problem.code);
  const where = isShared ? out.t({ en: 'in the web console', zh: '在 Web 控制台中' }) : loginHint;
  throw new Failure(
    isRejected ? { ...problem, remedy: loginAdvice(problem.remedy, where) } : problem,
    EXIT.rejected,
  );
}

/**
 * Adds the hosts that Deck lacks, verifies all their keys, and only then signs in. Returns them in the same order.
 * A dry run changes nothing, and returns undefined for a host that is not ready.
 */
export async function ensureHosts(
  wanted: WantedHost[],
  options: Options,
  context: Context,
): Promise<(Host | undefined)[]> {
  const { api, out, flags } = context;
  const given = givenKeys(flags['host-key']);
  const required = wanted.map(
    ({ address, hostKey }) => hostKey && fingerprintIn(hostKey, `hostKey of ${address}`),
  );
  const knownHosts = await readKnownHosts(flags['known-hosts'] ?? options.knownHosts);
  const all = await api.list<Host>('/hosts');
  // A take-over has looked for moved hosts already.
  if (!options.takingOver) await refuseMovedHosts(wanted, options.cluster, context);
  const lacking = wanted.find((each) => !each.login && !hostIn(all, each));
  if (lacking)
    throw new UsageError({
      en: `${lacking.address} is not in Deck yet, so it needs an SSH login: ${options.loginHint}`,
      zh: `${lacking.address} 尚未添加到 Deck，须提供 SSH 登录信息：${options.loginHint}`,
    });
  const tolerated =
    (at: number) =>
    (error: unknown): undefined => {
      if (!options.takingOver || at === 0 || !(error instanceof Failure && isSshFailure(error.problem.code)))
        throw error;
      out.problem(error.problem);
    };

  const hosts: (Host | undefined)[] = [];
  const keys: (ScannedKey | undefined)[] = [];
  for (const [at, each] of wanted.entries()) {
    const host = await ensureRecord(each, all, options, context);
    hosts.push(host);
    keys.push(
      host &&
        (await scanKey(host, { required: required[at], given, knownHosts }, context).catch(tolerated(at))),
    );
  }
  await confirmKeys(
    keys.flatMap((key) => key ?? []),
    context,
  );

  // One at a time: if the hosts share a directory account, a wrong password on each would lock it.
  for (const [at, each] of wanted.entries()) {
    const key = keys[at];
    if (!key) continue;
    if (!options.dryRun)
      hosts[at] = (await signIn(key, each, options, context).catch(tolerated(at))) ?? key.host;
    else if (key.host.hostKey !== key.fingerprint) {
      out.progress({
        en: `Would trust the host key of ${key.host.name}.`,
        zh: `将信任 ${key.host.name} 的主机密钥。`,
      });
      hosts[at] = undefined;
    }
  }
  return hosts;
}
