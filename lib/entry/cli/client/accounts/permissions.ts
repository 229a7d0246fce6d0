import type { Text } from '@/lib/core/text';
import { type Permission, PRESETS, permissionLine } from '@/lib/workspace/accounts/presets';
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

/** Makes the changes one by one, as the console does, and says which were made. Throws if the first is refused outright. */
async function changeEach(
  how: 'grant' | 'revoke',
  permissions: Permission[],
  accountsPath: string,
  { api, out, args: [, name = ''] = [] }: Context,
): Promise<{ code: number; result: object }> {
  const path = `${accountsPath}/${encodeURIComponent(name)}/rights`;
  const done: string[] = [];
  let verified = true;
  let failure: Failure | undefined;
  for (const permission of permissions) {
    const line = permissionLine(permission);
    try {
      const answer = await api.post<Verified>(path, { how, ...permission });
      out.line((how === 'grant' ? grantedWords : revokedWords)(name, line, answer.verified));
      verified &&= answer.verified;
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
  const result = { account: name, [how === 'grant' ? 'granted' : 'revoked']: done, verified };
  return {
    code: failure?.exitCode ?? EXIT.ok,
    result: failure ? { ...result, notDone, error: failure.problem } : result,
  };
}

export const grant: ClientCommand = async (cluster, context) => {
  const { api, out, flags, args: [, , word = '', object] = [] } = context;
  const permissions = askedPermissions(word, object, flags);
  const path = `/clusters/${(await api.cluster(cluster)).id}/accounts`;
  const { code, result } = await changeEach('grant', permissions, path, context);
  out.result(result);
  return code;
};

export const revoke: ClientCommand = async (cluster, context) => {
  const { api, out, flags, args: [, name = '', word = '', object] = [] } = context;
  const permissions = askedPermissions(word, object, flags);
  const path = `/clusters/${(await api.cluster(cluster)).id}/accounts`;
  const { code, result } = await changeEach('revoke', permissions, path, context);
  // An account that loses read-only may still write.
  const isPreset = PRESETS.some((preset) => preset === word.toLowerCase());
  const watched = isPreset ? askedPermissions('writer', object, flags) : permissions;
  const remaining = stillGranted(name, watched, await api.get<ClusterAccounts>(path));
  for (const { from, permission } of remaining)
    out.line(
      from === name
        ? { en: `${name} still has ${permission}.`, zh: `${name} 仍拥有 ${permission}。` }
        : {
            en: `${name} still has ${permission} through the group ${from}.`,
            zh: `${name} 仍通过用户组 ${from} 拥有 ${permission}。`,
          },
    );
  out.result({ ...result, remaining });
  return code;
};
