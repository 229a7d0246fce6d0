import type { Text } from '@/lib/core/text';

/** Why a user of a directory or provider has no access. The keys are stored. */
export const lossReasons = {
  removed: { en: 'No longer in the directory', zh: '已不在目录中' },
  disabled: { en: 'Disabled in the directory', zh: '已在目录中停用' },
  'no-group': {
    en: 'The user is not in any group that has a role in Deck',
    zh: '不属于任何已分配角色的用户组',
  },
  rejected: { en: 'The provider rejected the refresh token', zh: '身份提供方拒绝了刷新令牌' },
  'provider-off': {
    en: 'This user’s sign-in method was turned off or replaced',
    zh: '该登录方式已关闭或被替换',
  },
  unconfirmed: {
    en: 'The user must sign in again so that Deck can check their group membership',
    zh: '需重新登录以确认所属用户组',
  },
  unchecked: {
    en: 'Deck has been unable to check this user for too long',
    zh: 'Deck 长时间未能检查该用户',
  },
  'group-lost': {
    en: 'The user’s group is missing from the directory, or cannot be read',
    zh: '该用户所属的组已不在目录中，或无法读取',
  },
} satisfies Record<string, Text>;
export type Loss = keyof typeof lossReasons;

/** Returns whether the loss is a fact rather than a doubt. A doubt never revokes tokens. */
export const isDefinite = (loss: Loss): boolean => !['unconfirmed', 'unchecked', 'group-lost'].includes(loss);
