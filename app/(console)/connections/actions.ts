'use server';

import {
  enterClusterPassword,
  enterHostPassword,
  NewPasswordInput,
  RetryLoginInput,
  retryLogin,
} from '@/lib/cluster/installations/sessions/fix-login';
import { AcceptCertificateInput, acceptCertificate } from '@/lib/cluster/records/certificates';
import { defineAction } from '@/lib/identity/auth/action';
import { asChange } from '../change';

const page = '/connections';

export const retryLoginAction = defineAction('operator', RetryLoginInput, asChange(retryLogin, page), {
  on: ({ kind, targetId }) => (kind === 'dolphindb' ? targetId : null),
  exempt: 'first-aid',
});

export const enterClusterPasswordAction = defineAction(
  'operator',
  NewPasswordInput,
  asChange(enterClusterPassword, page),
  { on: ({ targetId }) => targetId, exempt: 'first-aid' },
);

/** Credentials are shared, so only administrators replace their secrets. */
export const enterHostPasswordAction = defineAction(
  'administrator',
  NewPasswordInput,
  asChange(enterHostPassword, page),
  { exempt: 'first-aid' },
);

export const acceptCertificateAction = defineAction(
  'administrator',
  AcceptCertificateInput,
  asChange(acceptCertificate, page),
  { exempt: 'first-aid' },
);
