import { PASSWORD, passwordRules } from '@/lib/cluster/records/password';
import { YES } from '@/lib/core/config/same-value';
import { type FileHost, PASSWORD_VARIABLE } from '@/lib/operations/deploy/file/schema';
import type { WantedHost, WantedLogin } from '../client/ensure-hosts';
import { readSecret } from '../client/secret-source';
import type { ReadFile } from './read';
import { type FileSpec, hostsOf } from './spec';

type Ssh = NonNullable<FileHost['ssh']>;

const SECRETS = ['password', 'privateKey', 'passphrase', 'sudoPassword'] as const;

/** Returns the hosts' addresses, routes and keys. It reads no secret. */
export function wantedHosts({ file }: ReadFile): WantedHost[] {
  return hostsOf(file).map((host) => {
    const { address = host.address, port, via, nodePorts, allowPlain }: Ssh = { ...file.ssh, ...host.ssh };
    return {
      name: host.name,
      address,
      port,
      via,
      nodePorts,
      allowPlain,
      hostKey: host.hostKey?.replace(/=$/, ''),
      ...(address !== host.address && { nodeAddress: host.address }),
    };
  });
}

async function loginOf(
  { file, source, directory }: ReadFile,
  own: Ssh,
  index: number,
): Promise<WantedLogin | undefined> {
  const ssh: Ssh = own.user || own.credential ? own : { ...file.ssh, ...own };
  const pathOf = (key: keyof Ssh): string => (key in own ? `hosts.${index}.ssh.${key}` : `ssh.${key}`);
  const { credential, user, sudo = ssh.sudoPassword && 'password', workAs } = ssh;
  const given = (['user', ...SECRETS, 'sudo', 'workAs'] as const).find((key) => key in ssh);
  if (!given) return credential ? { credential } : undefined;
  if (credential)
    throw source.error(pathOf(given), {
      en: 'this key cannot be combined with credential',
      zh: '此键不能与 credential 同时使用',
    });
  if (!user || !ssh.password === !ssh.privateKey)
    throw source.error(pathOf(given), {
      en: 'a login needs user, and either privateKey or password',
      zh: '登录信息须包含 user，以及 privateKey 或 password 之一',
    });
  const secrets: Partial<Record<(typeof SECRETS)[number], string>> = {};
  for (const key of SECRETS) {
    const reference = ssh[key];
    if (reference) secrets[key] = await readSecret(reference, source.at(pathOf(key)), directory);
  }
  if (secrets.privateKey && !/PRIVATE KEY|PuTTY-User-Key/.test(secrets.privateKey))
    throw source.error(pathOf('privateKey'), {
      en: 'expected the text of a private key, not its path or the public key. Deck does not use SSH certificates: the public key must be in authorized_keys',
      zh: '应为私钥的内容，而不是其路径或公钥。Deck 不使用 SSH 证书，公钥须已加入 authorized_keys',
    });
  return { user, sudo, workAs, ...secrets };
}

/** Returns the hosts with their logins' secrets. Throws `UsageError`. */
export async function hostsWithLogins(read: ReadFile): Promise<WantedHost[]> {
  const listed = hostsOf(read.file);
  const hosts = wantedHosts(read);
  for (const [index, host] of hosts.entries())
    host.login = await loginOf(read, listed[index]?.ssh ?? {}, index);
  return hosts;
}

/** The server would reject the password only after its nodes have started with the default one. */
function requireComplex({ spec, source }: ReadFile & FileSpec, password: string): void {
  const settings = [spec.controllerSettings, ...spec.nodes.map((node) => node.settings)];
  if (!settings.some((each) => YES.test(each?.enhancedSecurityVerification ?? ''))) return;
  const { minLength, maxLength, upper, lower, digits, special } = passwordRules(spec);
  const needs: [RegExp, number][] = [
    [/./g, minLength],
    [/[A-Z]/g, upper],
    [/[a-z]/g, lower],
    [/\d/g, digits],
    [/[^A-Za-z\d]/g, special],
  ];
  if (
    password.length <= maxLength &&
    needs.every(([kind, least]) => (password.match(kind)?.length ?? 0) >= least)
  )
    return;
  throw source.error('adminPassword', {
    en: `with enhancedSecurityVerification, the password needs ${minLength} to ${maxLength} characters: at least ${upper} upper case, ${lower} lower case, ${digits} numeric and ${special} special`,
    zh: `启用 enhancedSecurityVerification 后，密码须为 ${minLength} 至 ${maxLength} 个字符，且至少包含 ${upper} 个大写字母、${lower} 个小写字母、${digits} 个数字和 ${special} 个特殊字符`,
  });
}

/** Reads the password of admin. Only a new one must follow the rule. Throws `UsageError`. */
export async function adminPasswordOf(read: ReadFile & FileSpec, isNew: boolean): Promise<string> {
  const { file, source, directory } = read;
  const password = await readSecret(
    file.adminPassword ?? { env: PASSWORD_VARIABLE },
    source.at('adminPassword'),
    directory,
  );
  if (isNew) requireComplex(read, password);
  if (!isNew || PASSWORD.test(password)) return password;
  throw source.error('adminPassword', {
    en: 'the password needs 6 to 20 ASCII characters without spaces, and cannot be DolphinDB’s default',
    zh: '密码须为 6 至 20 个不含空格的 ASCII 字符，且不能是 DolphinDB 的默认密码',
  });
}
