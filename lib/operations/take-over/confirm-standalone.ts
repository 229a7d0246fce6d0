import 'server-only';
import { posix as path } from 'node:path';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { isSingleMode } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';
import type { Member } from './clusters';

/**
 * Throws TAKE-IDENTITY unless the server reports the type and home that the scan derived from defaults. Opening the
 * session has verified its alias.
 */
export async function confirmStandalone(
  session: DdbSession,
  { host, at, started, site }: Member,
  timeoutMs: number,
): Promise<void> {
  const isSingle = await isSingleMode(session, { timeoutMs });
  const home = path.resolve(at.work, String(scalar(await session.call('getHomeDir', [], { timeoutMs }))));
  const isLinked = () =>
    withHost(host.id, async (conn) => {
      const { exitCode } = await conn.exec(shell`[ ${home} -ef ${started.home} ]`, {
        timeoutMs,
        check: false,
      });
      return exitCode === 0;
    });
  if (isSingle && (home === started.home || (await isLinked()))) return;
  throw new AppError('TAKE-IDENTITY', {
    en: `${site.alias} does not confirm that it is a standalone server with the home directory ${started.home}.`,
    zh: `${site.alias} 的应答与扫描结果不符：它应是主目录为 ${started.home} 的单节点。`,
    seen: `getNodeType() ${isSingle ? '=' : '≠'} 3, getHomeDir(): ${home}`,
    remedy: {
      en: 'Restart it with its actual -mode, and with absolute paths for -home and -config. Then scan again.',
      zh: '请在启动命令中写明实际的 -mode，并用绝对路径指定 -home 和 -config，重启后重新扫描。',
    },
  });
}
