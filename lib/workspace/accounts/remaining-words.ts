import type { Text } from '@/lib/core/text';
import type { RemainingAccess } from './types';

export const remainingWords: Record<RemainingAccess, Text> = {
  sessions: {
    en: 'Open sessions keep working. You can close them under Jobs & sessions.',
    zh: '已建立的会话仍可使用，可在“作业与会话”中关闭。',
  },
  tickets: {
    en: 'Login tickets that were already issued may work until they expire. Deck cannot revoke them.',
    zh: '已签发的会话票据（ticket）在过期前可能仍可登录，Deck 无法撤销。',
  },
  scheduledJobs: {
    en: 'The account’s scheduled jobs and running jobs may continue.',
    zh: '该账户的定时作业和正在运行的作业可能继续执行。',
  },
  singleSignOn: {
    en: 'Single sign-on (oauth) may still accept this user. Disable the user at the identity provider too.',
    zh: '该用户可能仍可通过单点登录（oauth）登录，请同时在身份提供方停用该用户。',
  },
  thirdPartyAuthenticator: {
    en: 'The third-party authenticator (thirdPartyAuthenticator) may still accept this user. Disable the user in that system too.',
    zh: '该用户可能仍可通过第三方认证（thirdPartyAuthenticator）登录，请同时在该系统中停用该用户。',
  },
};
