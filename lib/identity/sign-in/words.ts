import type { Text } from '@/lib/core/text';
import type { ProviderId, TwoFactorPolicy } from './schemas';

export const policyNames: Record<TwoFactorPolicy, Text> = {
  optional: { en: 'Optional for all users', zh: '由用户自行选择' },
  passwords: { en: 'Required for local and LDAP users', zh: '本地用户和 LDAP 用户必须使用' },
  everyone: { en: 'Required for all users', zh: '所有用户必须使用' },
};

export const methodNames: Record<ProviderId | 'local', Text> = {
  local: { en: 'Local password', zh: '本地密码' },
  ldap: { en: 'LDAP or Active Directory', zh: 'LDAP / Active Directory' },
  oidc: { en: 'OpenID Connect', zh: 'OpenID Connect' },
};

export const savedPolicy = (policy: TwoFactorPolicy): { policy: Text } => ({ policy: policyNames[policy] });
