import type { Text } from '@/lib/core/text';
import type { ChatService } from '../channels/channel-schemas';

const MOBILE = /^(1\d{10}|\+\d[\d-]{6,18})$/;

/** None of these can hold markup. */
const USER_IDS: Record<ChatService, RegExp> = {
  dingtalk: /^\w[\w.-]{0,63}$/,
  wecom: /^\w[\w.@-]{0,63}$/,
  feishu: /^ou_\w{1,61}$/,
  slack: /^[UWS][A-Z0-9]{6,20}$/,
};

export const mentionHelp: Record<ChatService, Text> = {
  dingtalk: {
    en: 'Enter mobile numbers or DingTalk user IDs, separated by commas.',
    zh: '请填写手机号或钉钉 userId，用逗号分隔。',
  },
  wecom: {
    en: 'Enter mobile numbers or WeCom user IDs, separated by commas.',
    zh: '请填写手机号或企业微信账号（userid），用逗号分隔。',
  },
  feishu: {
    en: 'Enter Open IDs, which start with ou_, separated by commas.',
    zh: '请填写以 ou_ 开头的 Open ID，用逗号分隔。',
  },
  slack: {
    en: 'Enter member IDs (U… or W…) or user group IDs (S…), separated by commas.',
    zh: '请填写成员 ID（U… 或 W…）或用户组 ID（S…），用逗号分隔。',
  },
};

export function canMention(service: ChatService, person: string): boolean {
  const takesMobiles = service === 'dingtalk' || service === 'wecom';
  return person !== 'all' && (USER_IDS[service].test(person) || (takesMobiles && MOBILE.test(person)));
}

/** Returns the line to append to a text message, and the fields to add to the request, that mention people. */
export function mentionsFor(service: ChatService, people: string[]): { line: string; fields?: object } {
  if (people.length === 0) return { line: '' };
  const mobiles = people.filter((person) => MOBILE.test(person));
  const ids = people.filter((person) => !MOBILE.test(person));
  const line = (mark: (person: string) => string): string => `\n\n${people.map(mark).join(' ')}`;
  switch (service) {
    // https://work.weixin.qq.com/api/doc/90000/90136/91770
    case 'wecom':
      return { line: '', fields: { mentioned_list: ids, mentioned_mobile_list: mobiles } };
    // DingTalk needs each person both in the text and in the list.
    case 'dingtalk':
      return {
        line: line((person) => `@${person}`),
        fields: { at: { atMobiles: mobiles, atUserIds: ids, isAtAll: false } },
      };
    // Feishu shows the tag's text only if it does not know the id.
    case 'feishu':
      return { line: line((id) => `<at user_id="${id}">${id}</at>`) };
    case 'slack':
      return { line: line((id) => (id.startsWith('S') ? `<!subteam^${id}>` : `<@${id}>`)) };
  }
}
