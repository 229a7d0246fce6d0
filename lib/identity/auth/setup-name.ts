import 'server-only';
import { isIP } from 'node:net';
import { headers } from 'next/headers';
import { env } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';

/** Another site can point its own name at this machine, but cannot control an IP address or the name that the administrator has set. */
function isSafe(host: string): boolean {
  if (!URL.canParse(`http://${host}`)) return false;
  const { hostname } = new URL(`http://${host}`);
  const address = hostname.replace(/^\[|\]$/g, '');
  return isIP(address) > 0 || hostname === 'localhost' || hostname === new URL(env().DECK_URL).hostname;
}

/** Throws SETUP-NAME if Deck was opened at a name that another site could control. DNS rebinding could otherwise create the first administrator. */
export async function requireSafeName(): Promise<void> {
  const given = await headers();
  const names = [given.get('host') ?? '', given.get('x-forwarded-host') ?? 'localhost'];
  const unsafe = names.find((host) => !isSafe(host));
  if (unsafe === undefined) return;
  const example = `${new URL(env().DECK_URL).protocol}//${unsafe}`;
  throw new AppError('SETUP-NAME', {
    en: `You cannot set up Deck at this URL, because Deck is not configured to use the host name ${unsafe}.`,
    zh: `Deck 未配置使用主机名 ${unsafe}，不能通过该地址进行初始设置。`,
    remedy: {
      en: `Open Deck at the server’s IP address instead. To use this host name, set DECK_URL to the URL that you opened and restart Deck. Example: DECK_URL=${example}.`,
      zh: `请改用服务器的 IP 地址打开 Deck。如需使用该主机名，请将 DECK_URL 设为浏览器中的地址并重启 Deck，例如 DECK_URL=${example}。`,
    },
  });
}
