'use server';

import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineAction } from '@/lib/identity/auth/action';
import {
  logIn,
  logOut,
  OwnAccountsInput,
  OwnLoginInput,
  setOwnAccounts,
} from '@/lib/workspace/query/own-account';
import { asChange } from '../../../change';

export const queryLoginAction = defineAction(
  'operator',
  OwnLoginInput,
  (input, { user, actor }) => logIn(input, user, actor),
  { exempt: 'deck-only' },
);

export const queryLogoutAction = defineAction(
  'operator',
  OfCluster,
  ({ clusterId }, { user }) => logOut(clusterId, user),
  { exempt: 'deck-only' },
);

export const setOwnAccountsAction = defineAction('operator', OwnAccountsInput, asChange(setOwnAccounts));
