import { AppError } from '@/lib/core/errors';
import { show } from '@/lib/core/show';

/** The `deck` command and the server tell each other their versions in this header. Other clients send none. */
export const VERSION_HEADER = 'deck-version';

export const otherVersion = (command: string, server: string | undefined): AppError =>
  new AppError('CLIENT-VERSION', {
    en: 'The deck command and the Deck server have different versions.',
    zh: 'deck 命令与 Deck 服务端的版本不一致。',
    seen: `deck: ${show(command)}, Deck: ${server ? show(server) : '?'}`,
    remedy: {
      en: 'Install the deck command of the server’s version, which the console’s sidebar shows.',
      zh: '请安装与服务端版本相同的 deck 命令。服务端版本见控制台侧边栏。',
    },
  });
