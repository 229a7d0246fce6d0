import type { Text } from '@/lib/core/text';
import { type Permission, PRESETS, permissionLine } from '@/lib/workspace/accounts/presets';
import { savedRights } from '@/lib/workspace/accounts/saved';
import { stillGranted } from '@/lib/workspace/accounts/still-granted';
import type { ClusterAccounts, Verified } from '@/lib/workspace/accounts/types';
import type { ClientCommand, Context } from '../context';
import { EXIT, Failure } from '../failure';
import { askedPermissions } from './asked-permissions';

const withDoubt = ({ en, zh }: Text, verified: boolean): Text => ({
  en: verified ? en : `${en} (DolphinDB does not list this permission, so Deck could not verify it)`,
  zh: verified ? zh : `${zh}（DolphinDB 不会列出该权限，Deck 无法核实）`,
});

export const grantedWords = (name: string, line: string, verified: boolean): Text =>
  withDoubt({ en: `Granted to ${name}: ${line}`, zh: `已授予 ${name}：${line}` }, verified);

const revokedWords = (name: string, line: string, verified: boolean): Text =>
  withDoubt({ en: `Revoked from ${name}: ${line}`, zh: `已从 ${name} 撤销：${line}` }, verified);

/** These concern one object, so the other changes are still made. */
const OF_ONE_OBJECT = ['ACCOUNT-RIGHT-OBJECT', 'ACCOUNT-RIGHT-WIDER'];

/** Makes the changes one by one, as the console does. Throws if the first is refused outright. */
async function changeEach(
  how: 'grant' | 'revoke',
  permissions: Permission[],
  accountsPath: string,
  { api, out, args: [, name = ''] = [] }: Context,
): Promise<{ code: number; result: object; done: string[]; unverified: string[] }> {
  const path = `${accountsPath}/${encodeURIComponent(name)}/rights`;
  const done: string[] = [];
  const unverified: string[] = [];
  let failure: Failure | undefined;
  for (const permission of permissions) {
    const line = permissionLine(permission);
    try {
      const answer = await api.post<Verified>(path, { how, ...permission });
      if (how === 'grant') out.line(grantedWords(name, line, answer.verified));
      if (!answer.verified) unverified.push(line);
      done.push(line);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      const isLocal = OF_ONE_OBJECT.includes(error.problem.code);
      if (!isLocal && done.length === 0) throw error;
      if (error.problem.text.en !== failure?.problem.text.en) out.problem(error.shown);
      failure = error;
      if (!isLocal) break;
    }
  }
  const notDone = permissions.map(permissionLine).filter((line) => !done.includes(line));
  if (done.length > 0 && notDone.length > 0)
    out.progress({ en: `Not done: ${notDone.join(', ')}`, zh: `未完成：${notDone.join('、')}` });
  const result = { account: name, verified: unverified.length === 0 };
  return {
    done,
    unverified,
    code: failure?.exitCode ?? EXIT.ok,
    result: failure ? { ...result, notDone, error: failure.problem } : result,
  };
}

export const grant: ClientCommand = async (cluster, context) => {
  const { api, out, flags, args: [, name = '', word = '', object] = [] } = context;
  const permissions = askedPermissions(word, object, flags);
  const path = `/clusters/${(await api.cluster(cluster)).id}/accounts`;
  const { accounts } = await api.get<ClusterAccounts>(path);
  const { code, result, done } = await changeEach('grant', permissions, path, context);
  if (accounts.find((account) => account.name === name)?.disabled)
    out.line({
      en: `${name} is disabled, so it cannot sign in. To enable it, set a new password on the Accounts page.`,
      zh: `${name} 已停用，无法登录。如需启用，请在“账户”页重设密码。`,
      targets: ['page accounts'],
    });
  out.result({ ...result, granted: done });
  return code;
};

function entriesOf(name: string, { accounts, groups }: ClusterAccounts): ReturnType<typeof savedRights> {
  return savedRights([...accounts, ...groups].find((holder) => holder.name === name) ?? { rights: [] });
}

export const revoke: ClientCommand = async (cluster, context) => {
  const { api, out, flags, args: [, name = '', word = '', object] = [] } = context;
  const permissions = askedPermissions(word, object, flags);
  const path = `/clusters/${(await api.cluster(cluster)).id}/accounts`;
  const before = entriesOf(name, await api.get<ClusterAccounts>(path));
  const { code, result, unverified } = await changeEach('revoke', permissions, path, context);
  const now = await api.get<ClusterAccounts>(path);
  const after = entriesOf(name, now);
  // DolphinDB accepts the revocation of an entry that does not exist, and removes narrower ones with a wider one.
  const gone = before.allowed.filter((line) => !after.allowed.includes(line));
  const revoked = [...new Set([...gone, ...unverified])];
  const liftedDenials = before.denied.filter((line) => !after.denied.includes(line));
  for (const line of revoked) out.line(revokedWords(name, line, gone.includes(line)));
  for (const line of liftedDenials)
    out.line({ en: `No longer denied to ${name}: ${line}`, zh: `已解除对 ${name} 的禁止：${line}` });
  if (code === EXIT.ok && revoked.length + liftedDenials.length === 0)
    out.line({
      en: `Nothing changed, because ${name} has no such grant or denial of its own.`,
      zh: `没有任何变更：${name} 自身没有相应的允许或禁止条目。`,
    });
  // An account that loses read-only may still write.
  const isPreset = PRESETS.some((preset) => preset === word.toLowerCase());
  const watched = isPreset ? askedPermissions('writer', object, flags) : permissions;
  const remaining = stillGranted(name, watched, now);
  for (const { from, permission } of remaining)
    out.line(
      from === name
        ? { en: `${name} still has ${permission}.`, zh: `${name} 仍拥有 ${permission}。` }
        : {
            en: `${name} still has ${permission} through the group ${from}.`,
            zh: `${name} 仍通过用户组 ${from} 拥有 ${permission}。`,
          },
    );
  out.result({ ...result, revoked, liftedDenials, remaining });
  return code;
};
