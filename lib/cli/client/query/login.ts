import { openSync } from 'node:fs';
import { ReadStream } from 'node:tty';
import { AppError } from '@/lib/core/errors/errors';
import { visible } from '@/lib/core/show';
import { askHidden } from '../../hidden-prompt';
import { UsageError } from '../../usage-error';
import type { Context } from '../context';
import { EXIT, type Failure, failure } from '../failure';
import { answerTo } from '../prompt';

const missing = (): Failure =>
  failure(
    new AppError('QUERY-LOGIN', {
      en: 'This cluster requires your own DolphinDB account.',
      zh: '该集群要求使用您自己的 DolphinDB 账户。',
      remedy: {
        en: 'Set DOLPHINDB_USER and DOLPHINDB_PASSWORD, or enter them in a terminal.',
        zh: '请设置 DOLPHINDB_USER 和 DOLPHINDB_PASSWORD，或在终端中按提示输入。',
      },
    }),
    EXIT.usage,
  );

/** Standard input may hold the script. */
function openTerminal(): ReadStream {
  if (!process.stderr.isTTY) throw missing();
  try {
    return new ReadStream(openSync(process.platform === 'win32' ? '\\\\.\\CONIN$' : '/dev/tty', 'r+'));
  } catch {
    throw missing();
  }
}

/** Returns the user's DolphinDB account, if the cluster needs it. Throws `Failure` or `UsageError`. */
export async function loginFor(
  needsLogin: boolean,
  { flags, out }: Context,
): Promise<{ user: string; password: string } | undefined> {
  const { DOLPHINDB_USER, DOLPHINDB_PASSWORD } = process.env;
  let user = flags.user ?? DOLPHINDB_USER;
  if (!needsLogin) {
    const why = {
      en: 'on this cluster, your scripts run with Deck’s account',
      zh: '在该集群上，您的脚本使用 Deck 的账户执行',
    };
    if (flags.user)
      throw new UsageError({ en: `${why.en}. Leave out --user`, zh: `${why.zh}。请去掉 --user` });
    if (user)
      out.progress({
        en: `Note: DOLPHINDB_USER is not used: ${why.en}.`,
        zh: `提示：${why.zh}，未使用 DOLPHINDB_USER。`,
      });
    return undefined;
  }
  // Another account's password would count as a failed login.
  let password = DOLPHINDB_USER && DOLPHINDB_USER !== user ? undefined : DOLPHINDB_PASSWORD;
  if (user && password) return { user, password };
  const terminal = openTerminal();
  try {
    user ||= await answerTo(out.t({ en: 'DolphinDB account: ', zh: 'DolphinDB 账户：' }), terminal);
    if (!user) throw missing();
    const question = { en: `Password of ${visible(user)}: `, zh: `${visible(user)} 的密码：` };
    password ||= (await askHidden([out.t(question)], terminal))[0];
    if (!password) throw missing();
    return { user, password };
  } finally {
    terminal.destroy();
  }
}
