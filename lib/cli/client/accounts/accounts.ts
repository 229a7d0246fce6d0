import { deckCommand } from '@/lib/core/commands/deck-command';
import type { Text } from '@/lib/core/text';
import { PRESETS, permissionLine, permissionsOn } from '@/lib/workspace/accounts/presets';
import { remainingWords } from '@/lib/workspace/accounts/remaining-words';
import { savedRights } from '@/lib/workspace/accounts/saved';
import type {
  ClusterAccount,
  ClusterAccounts,
  DisableResult,
  DisableReview,
  Verified,
} from '@/lib/workspace/accounts/types';
import { readPassword } from '../../new-password';
import { UsageError } from '../../usage-error';
import { askToContinue, notConfirmed } from '../ask';
import type { ClientCommand } from '../context';
import { EXIT } from '../failure';
import { type Column, rowsOf, STATE } from '../lists/list';
import { readSecret } from '../secret-source';
import { grantedWords } from './permissions';

function stateOf({ own, disabled, partlyDisabled, unverified, locked }: ClusterAccount): Text {
  if (disabled) return { en: 'disabled', zh: '已停用' };
  if (partlyDisabled) return { en: 'partly disabled', zh: '部分停用' };
  if (unverified) return { en: 'may be enabled again', zh: '可能已重新启用' };
  if (locked) return { en: 'locked', zh: '已锁定' };
  return own ? { en: 'used by Deck', zh: 'Deck 使用的账户' } : { en: 'enabled', zh: '已启用' };
}

const permissionColumns: Column<Pick<ClusterAccount, 'rights'>>[] = [
  [{ en: 'DENIED', zh: '禁止' }, (holder) => savedRights(holder).denied.join(', ')],
  [{ en: 'ALLOWED', zh: '允许' }, (holder) => savedRights(holder).allowed.join(', ')],
];

const accountColumns: Column<ClusterAccount>[] = [
  [{ en: 'ACCOUNT', zh: '账户' }, ({ name }) => name],
  [STATE, stateOf],
  [{ en: 'ADMINISTRATOR', zh: '管理员' }, ({ isAdmin }) => (isAdmin ? { en: 'yes', zh: '是' } : undefined)],
  [{ en: 'GROUPS', zh: '用户组' }, ({ groups }) => groups.join(', ')],
  ...permissionColumns,
];

const groupColumns: Column<ClusterAccounts['groups'][number]>[] = [
  [{ en: 'GROUP', zh: '用户组' }, ({ name }) => name],
  ...permissionColumns,
];

export const list: ClientCommand = async (cluster, { api, out }) => {
  const { id } = await api.cluster(cluster);
  const { accounts, groups } = await api.get<ClusterAccounts>(`/clusters/${id}/accounts`);
  out.result({ accounts, groups });
  if (accounts.length > 0) out.table(rowsOf(accountColumns, accounts));
  else if (!out.json)
    out.progress({
      en: 'Only the initial administrator exists. To add an account, see "deck accounts add --help".',
      zh: '只有初始管理员。添加账户的方法见“deck accounts add --help”。',
    });
  if (groups.length > 0) {
    out.line('');
    out.table(rowsOf(groupColumns, groups));
  }
  return EXIT.ok;
};

export const add: ClientCommand = async (cluster, { api, out, flags, args: [, name = ''] = [] }) => {
  const { database: databases, 'password-file': file } = flags;
  const access = PRESETS.find((preset) => preset === flags.access?.toLowerCase());
  if (!access && (flags.access || databases))
    throw new UsageError({
      en: 'give --access read-only or --access writer',
      zh: '请指定 --access read-only 或 --access writer',
    });
  const { id, name: clusterName } = await api.cluster(cluster);
  const password = file
    ? await readSecret({ file }, '--password-file')
    : process.env.DECK_ACCOUNT_PASSWORD || (await readPassword(out.locale));
  if (!password)
    throw new UsageError({
      en: 'give the password with --password-file, in DECK_ACCOUNT_PASSWORD or on standard input',
      zh: '请通过 --password-file、环境变量 DECK_ACCOUNT_PASSWORD 或标准输入提供密码',
    });
  const account = { name, password, isAdmin: false, groups: [], access, databases };
  const { verified } = await api.post<Verified>(`/clusters/${id}/accounts`, account);
  const granted = access ? permissionsOn(access, databases).map(permissionLine) : [];
  out.result({ account: name, granted, verified });
  out.line({ en: `Added the account ${name}.`, zh: `已添加账户 ${name}。` });
  for (const line of granted) out.line(grantedWords(name, line, verified));
  const grant = deckCommand.grantReading(clusterName, name);
  const connect = deckCommand.onCluster('connect', clusterName);
  if (!access)
    out.line({
      en: `It has no permissions yet. To let it read: ${grant}`,
      zh: `该账户还没有任何权限。授予读权限：${grant}`,
    });
  out.line({
    en: `For addresses and client code: ${connect}`,
    zh: `查看连接地址和客户端代码：${connect}`,
  });
  return EXIT.ok;
};

export const disable: ClientCommand = async (cluster, context) => {
  const { api, out, flags, args: [, name = ''] = [] } = context;
  const { id: clusterId, environment } = await api.cluster(cluster);
  const path = `/clusters/${clusterId}/accounts/${encodeURIComponent(name)}/disable`;
  // As in the console, a failed review must not keep a leaked account open.
  if (!flags.yes) {
    const { tokens, remaining } = await api.get<DisableReview>(path);
    out.progress({
      en: `The password of ${name} stops working until you set a new one. The account keeps its permissions.`,
      zh: `${name} 的密码将失效，重设密码即可重新启用。账户的权限仍然保留。`,
    });
    for (const { id, description } of tokens)
      out.progress({
        en: `This access token is revoked permanently: ${id} ${description}`,
        zh: `将永久撤销访问令牌：${id} ${description}`,
      });
    if (!flags.interactive) {
      for (const kind of remaining) out.progress(remainingWords[kind]);
      throw notConfirmed({ en: 'To disable the account, add: --yes', zh: '如需停用，请添加：--yes' });
    }
    await askToContinue(context, environment);
  }
  const { revokedTokens, locked, remaining } = await api.post<DisableResult>(path);
  out.result({ account: name, revokedTokens, locked, remaining });
  out.line({ en: `Disabled the account ${name}.`, zh: `已停用账户 ${name}。` });
  for (const id of revokedTokens)
    out.line({ en: `Revoked the access token ${id}.`, zh: `已撤销访问令牌 ${id}。` });
  for (const kind of remaining) out.line(remainingWords[kind]);
  return EXIT.ok;
};
