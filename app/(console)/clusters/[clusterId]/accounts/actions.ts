'use server';

import {
  changeRight,
  createAccount,
  createGroup,
  deleteAccount,
  deleteGroup,
  disableAccount,
  resetAccountPassword,
  setMembers,
} from '@/lib/accounts/accounts';
import { AccountRef, GroupInput, NewAccount, NewPassword, RightChange } from '@/lib/accounts/types';
import { defineAction } from '@/lib/auth/action';

export const createAccountAction = defineAction('administrator', NewAccount, (input, { actor }) =>
  createAccount(input, actor),
);
export const resetAccountPasswordAction = defineAction('administrator', NewPassword, (input, { actor }) =>
  resetAccountPassword(input, actor),
);
export const disableAccountAction = defineAction('administrator', AccountRef, (input, { actor }) =>
  disableAccount(input, actor),
);
export const deleteAccountAction = defineAction('administrator', AccountRef, (input, { actor }) =>
  deleteAccount(input, actor),
);
export const changeRightAction = defineAction('administrator', RightChange, (input, { actor }) =>
  changeRight(input, actor),
);
export const createGroupAction = defineAction('administrator', GroupInput, (input, { actor }) =>
  createGroup(input, actor),
);
export const setMembersAction = defineAction('administrator', GroupInput, (input, { actor }) =>
  setMembers(input, actor),
);
export const deleteGroupAction = defineAction('administrator', AccountRef, (input, { actor }) =>
  deleteGroup(input, actor),
);
