import { X509Certificate } from 'node:crypto';
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { serverUrls } from './ldap/connect';
import { isDn } from './ldap/dn';
import { parseFilter } from './ldap/filter';
import { isSafeUrl } from './oidc/request';
import type { LdapConfig, Mapping, OidcConfig, WithSecret } from './schemas';

function check(field: string, isValid: unknown, text: Text): void {
  if (!isValid) throw new AppError('SIGN-IN-SETTINGS', { ...text, fields: { [field]: text } });
}

function parses(parse: () => unknown): boolean {
  try {
    parse();
    return true;
  } catch {
    return false;
  }
}

function checkShared({ ca, mappings }: { ca: string; mappings: Mapping[] }): void {
  check('config.ca', ca === '' || parses(() => new X509Certificate(ca)), {
    en: 'The CA certificate must be in PEM (Base64) format, starting with -----BEGIN CERTIFICATE-----.',
    zh: 'CA 证书必须是 PEM（Base64）格式，以 -----BEGIN CERTIFICATE----- 开头。',
  });
  check('config.ca', !ca.includes('PRIVATE KEY'), {
    en: 'The CA certificate field contains a private key. Paste only the certificate.',
    zh: 'CA 证书中包含私钥，请只粘贴证书。',
  });
  for (const [row, { group, clusterIds }] of mappings.entries()) {
    check(`config.mappings.${row}.group`, group, {
      en: 'Enter a group name in every row of the table that assigns roles to groups.',
      zh: '请在角色分配表的每一行填写用户组名称。',
    });
    check(`config.mappings.${row}.clusterIds`, clusterIds?.length !== 0, {
      en: `Select at least one cluster for ${show(group)}.`,
      zh: `请为 ${show(group)} 至少选择一个集群。`,
    });
  }
}

function isServerUrl(text: string): boolean {
  if (!/^ldaps?:\/\/[^/@?#]+\/?$/i.test(text)) return false;
  return URL.canParse(text);
}

/** Throws SIGN-IN-SETTINGS for the first setting that cannot work. */
export function validateLdap(config: WithSecret<LdapConfig>): void {
  const urls = serverUrls(config);
  check('config.urls', urls.length > 0 && urls.length <= 5 && urls.every(isServerUrl), {
    en: 'Enter one to five server addresses, such as ldaps://dc1.example.com or ldap://dc1.example.com:389.',
    zh: '请输入 1 至 5 个服务器地址，例如 ldaps://dc1.example.com 或 ldap://dc1.example.com:389。',
  });
  check('secret', config.bindDn === '' || config.secret !== '', {
    en: 'Enter the password of the bind account.',
    zh: '请输入绑定账户的密码。',
  });
  for (const [key, base] of Object.entries({
    userBase: config.userBase,
    groupBase: config.groupBase || config.userBase,
  }))
    check(`config.${key}`, isDn(base), {
      en: `“${show(base)}” is not a base DN. A base DN looks like ou=people,dc=example,dc=com.`,
      zh: `“${show(base)}”不是有效的 Base DN，格式应如 ou=people,dc=example,dc=com。`,
    });
  check(
    'config.userFilter',
    !/[{%]/.test(config.userFilter) && parses(() => parseFilter(config.userFilter)),
    {
      en: 'Enter the user filter as an LDAP filter, such as (objectClass=person). Do not include a placeholder for the user name: Deck adds that condition itself.',
      zh: '用户过滤器必须是不含占位符的 LDAP 过滤器，例如 (objectClass=person)。Deck 会自动加上用户名条件。',
    },
  );
  check('config.nameAttribute', /^[a-z][a-z0-9-]*$/i.test(config.nameAttribute), {
    en: 'Enter a single LDAP attribute for the user name, such as uid or sAMAccountName.',
    zh: '请输入一个用户名属性，例如 uid 或 sAMAccountName。',
  });
  checkShared(config);
  for (const [row, { group }] of config.mappings.entries())
    check(`config.mappings.${row}.group`, isDn(group), {
      en: `Enter the full DN of the group ${show(group)}, such as cn=dba,ou=groups,dc=example,dc=com. To see the DNs of a user’s groups, enter that user’s name and click Test.`,
      zh: `请输入用户组 ${show(group)} 的完整 DN，例如 cn=dba,ou=groups,dc=example,dc=com。如需查看某个用户所属各组的 DN，请填写其用户名并点击“测试”。`,
    });
}

/** Throws SIGN-IN-SETTINGS for the first setting that cannot work. */
export function validateOidc(config: WithSecret<OidcConfig>): void {
  check('config.issuer', isSafeUrl(config.issuer), {
    en: 'In the “Issuer” field, enter your identity provider’s URL. The URL must start with https:// and must not contain a user name or password.',
    zh: 'Issuer 必须是 https:// 地址，且不含用户名和密码。',
  });
  check(config.clientId ? 'secret' : 'config.clientId', config.clientId && config.secret, {
    en: 'Enter the client ID and the client secret.',
    zh: '请输入客户端 ID 和客户端密钥。',
  });
  check(
    config.nameClaim ? 'config.groupsClaim' : 'config.nameClaim',
    config.nameClaim && config.groupsClaim,
    {
      en: 'Enter the names of the token claims that hold the user name and the groups.',
      zh: '请输入令牌中用户名和用户组对应的声明（claim）名称。',
    },
  );
  checkShared(config);
}
