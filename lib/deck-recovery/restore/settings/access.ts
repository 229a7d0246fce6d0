// Settings that decide whom Deck trusts, and where secrets and the audit log go.
import { commonAddresses, EVERYWHERE } from '@/lib/inventory/hosts/address-range';
import { carried, firstOf, neither, newer, plain, protective, secret, staysOn, titled } from './choices';
import type { Chooser, Column, SettingGroup, Table } from './types';

const allowed = { en: 'Allowed addresses', zh: '允许的地址' };
const address = protective({ en: 'Address', zh: '地址' }, neither);
const port = protective({ en: 'Port', zh: '端口' }, neither);

/** An older database lacks the hosts that were added since, which is no decision against them. */
const fewerAddresses: Chooser<string> = (backup, later, { merge }) => {
  const value = commonAddresses(backup, later);
  return merge.isLater || value === backup ? { value } : neither(backup);
};

/** Only DolphinDB's published password may go everywhere, and the limits of its successor do not concern it. */
const accountAddresses: Chooser<string> = (backup, later, pair) =>
  backup === EVERYWHERE && pair.backup.consolePasswordSealed !== pair.later.consolePasswordSealed
    ? { value: backup }
    : fewerAddresses(backup, later, pair);

export const cluster: Table<Column<'Cluster'>> = {
  title: () => ({ en: 'DolphinDB accounts', zh: 'DolphinDB 账户' }),
  path: 'accounts',
  fields: {
    ...plain('id', 'name', 'environment', 'progress', 'revision', 'createdAt', 'createdBy', 'updatedAt'),
    // These describe the hosts, which a restore does not change.
    ...plain('spec', 'installDir', 'deployedAt', 'packageId', 'licenceId', 'consolePasswordAt'),
    ...plain('safeLogins'),
    ...carried('disabledAccounts'),
    ownAccounts: staysOn({ en: 'Personal accounts', zh: '个人账户' }),
    operatorAccounts: staysOn({ en: 'Personal accounts for operators', zh: '操作员的个人账户' }),
    consoleUser: protective({ en: 'Account that Deck uses', zh: 'Deck 使用的账户' }, neither),
    consolePasswordSealed: secret({ en: 'Password', zh: '密码' }),
    nextPasswordSealed: secret({ en: 'Password for the deployment', zh: '部署时设置的密码' }),
    consoleAddresses: protective(allowed, accountAddresses, { initial: '' }),
  },
};

export const credential: Table<Column<'Credential'>> = {
  title: titled({ en: 'Credential', zh: '凭据' }),
  path: '/hosts',
  removed: 'confirm',
  fields: {
    ...plain('id', 'name', 'createdAt', 'updatedAt'),
    username: protective({ en: 'User', zh: '用户' }, neither),
    kind: protective({ en: 'Login method', zh: '登录方式' }, neither),
    passwordSealed: secret({ en: 'Password', zh: '密码' }),
    privateKeySealed: secret({ en: 'Private key', zh: '私钥' }),
    passphraseSealed: secret({ en: 'Passphrase', zh: '私钥口令' }),
    sudo: protective({ en: 'sudo', zh: 'sudo' }, firstOf('none'), {
      brings: ['sudoPasswordSealed', 'workAs'],
    }),
    sudoPasswordSealed: secret({ en: 'sudo password', zh: 'sudo 密码' }),
    workAs: protective({ en: 'User that Deck works as', zh: '执行操作的用户' }, neither),
    addresses: protective(allowed, fewerAddresses, { initial: '' }),
    ownerId: protective({ en: 'Operator who owns it', zh: '所属操作员' }, () => ({ value: null })),
  },
};

/** Without a pinned key, Deck does not log in at all. */
const hostKey: Chooser = (ours, theirs, pair) => {
  const { backup, later } = pair;
  const isSameServer = backup.address === later.address && backup.port === later.port;
  return ours && theirs && isSameServer ? newer(ours, theirs, pair) : { value: ours };
};

export const host: Table<Column<'Host'>> = {
  title: titled({ en: 'Host', zh: '主机' }),
  path: '/hosts',
  fields: {
    ...plain(
      'id',
      'name',
      'hostKeyType',
      'facts',
      'findings',
      'factsAt',
      'lastError',
      'createdAt',
      'updatedAt',
    ),
    address,
    port,
    nodeAddress: protective({ en: 'Address of the nodes', zh: '节点地址' }, neither),
    viaId: protective({ en: 'Jump host', zh: '跳板机' }, neither),
    nodePorts: protective({ en: 'Route to the nodes', zh: '节点连接方式' }, firstOf('ssh'), {
      initial: 'direct',
    }),
    allowPlain: protective({ en: 'Unencrypted secrets', zh: '明文传输机密信息' }, firstOf(0), {
      form: 'switch',
      initial: 0,
    }),
    credentialId: protective({ en: 'Credential', zh: '凭据' }, neither),
    hostKey: protective({ en: 'Host key', zh: '主机密钥' }, hostKey, { brings: ['hostKeyType'] }),
  },
};

/** A pin is stricter than none, and none is stricter than allowing unencrypted logins. */
const pin: Chooser<{ fingerprint: string } | 'plain' | null> = (backup, later, pair) => {
  const [first, second] = [backup, later].filter((each) => each !== null && each !== 'plain');
  return second && first?.fingerprint !== second.fingerprint
    ? newer(backup, later, pair)
    : { value: first ?? null };
};

export const nodeCertificate: Table<Column<'NodeCertificate'>> = {
  title: titled({ en: 'HTTPS of', zh: 'HTTPS 节点' }, 'site'),
  path: '',
  key: ['clusterId', 'site'],
  // With `configured`, the backup's older configuration would make Deck forget the pin.
  absent: () => ({ trusted: null, offered: null, configured: 0 }),
  fields: {
    ...plain('clusterId', 'site', 'offered', 'configured'),
    trusted: protective({ en: 'Trusted certificate', zh: '信任的证书' }, pin, { form: 'json' }),
  },
};

export const launchDecision: Table<Column<'LaunchDecision'>> = {
  title: titled({ en: 'Start and stop commands of', zh: '启停命令：' }, 'alias'),
  path: 'services',
  key: ['clusterId', 'hostId', 'alias'],
  added: 'confirm',
  removed: 'confirm',
  fields: {
    ...plain('clusterId', 'hostId', 'alias'),
    decision: protective({ en: 'Commands or accepted launchers', zh: '命令或已接受的启动方式' }, neither, {
      form: 'private-json',
    }),
  },
};

const CONNECTION = ['host', 'port', 'tls', 'ca', 'clientCert', 'clientKeySealed', 'framing'];

/** The column of `address` is called `host`. */
export const syslogReceiver: Table<Exclude<Column<'SyslogReceiver'>, 'address'> | 'host'> = {
  title: () => ({ en: 'Audit forwarding', zh: '审计日志转发' }),
  path: '/settings/audit-forwarding',
  added: 'keep',
  fields: {
    ...plain('id', 'lastSentAt', 'lastError'),
    ...carried('sentId', 'unfinished'),
    enabled: staysOn({ en: 'Forwarding', zh: '转发' }, ...CONNECTION),
    tls: staysOn({ en: 'TLS', zh: 'TLS' }, ...CONNECTION),
    host: address,
    port,
    ca: protective({ en: 'CA certificate', zh: 'CA 证书' }, neither, { initial: '' }),
    clientCert: protective({ en: 'Client certificate', zh: '客户端证书' }, neither, { initial: '' }),
    clientKeySealed: secret({ en: 'Client key', zh: '客户端私钥' }),
    framing: protective({ en: 'Framing', zh: '分帧方式' }, neither, { initial: 'octet-counting' }),
  },
};

export const signInProvider: SettingGroup<Column<'SignInProvider'>> = {
  title: ({ id }) => {
    const name = id === 'ldap' ? 'LDAP' : 'OpenID Connect';
    return { en: `${name} sign-in`, zh: `${name} 登录` };
  },
  path: '/settings/sign-in',
  fields: {
    ...plain('id', 'checkedAt', 'checkError'),
    enabled: 'carried',
    config: protective({ en: 'Settings', zh: '设置' }, neither, { form: 'json' }),
    secretSealed: secret({ en: 'Password or client secret', zh: '密码或客户端密钥' }),
  },
};
