// The usual set-up mistakes, by what the other side reports.

import { AppError } from '@/lib/core/errors/errors';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import type { Text } from '@/lib/core/text';

/** `when` is matched against the error's code, a space, and the evidence. The first match wins. */
const SYMPTOMS: ({ when: RegExp } & Text)[] = [
  {
    when: /^SIGN-IN-UNREACHABLE .*(ENOTFOUND|EAI_AGAIN)/,
    en: 'Deck’s server cannot resolve this host name. Correct “Servers” or “Issuer”, or the DNS settings of Deck’s server.',
    zh: 'Deck 所在服务器无法解析该主机名。请更正“服务器”或“Issuer 地址”，或检查该服务器的 DNS 设置。',
  },
  {
    when: /^SIGN-IN-UNREACHABLE .*Proxy response/,
    en: 'The HTTP proxy rejected the connection. Add an internal provider to NO_PROXY, or correct the account in HTTPS_PROXY. Then restart Deck.',
    zh: 'HTTP 代理拒绝了连接。请将内网的身份提供方加入 NO_PROXY，或更正 HTTPS_PROXY 中的账户，然后重启 Deck。',
  },
  {
    when: /^SIGN-IN-UNREACHABLE .*(unsupported protocol|protocol version|key too small|legacy renegotiation)/,
    en: 'The server’s TLS is too old. Enable TLS 1.2 or later on the server, with keys of at least 2048 bits.',
    zh: '服务器的 TLS 版本过旧。请在服务器上启用 TLS 1.2 或更高版本，并使用至少 2048 位的密钥。',
  },
  {
    when: /^SIGN-IN-UNREACHABLE ldaps:\/\/[^:]+(:636|:3269)?\/? .*ECONNRESET/i,
    en: 'A domain controller without a certificate closes LDAPS connections. Install a server certificate on it, or enter another one in “Servers”.',
    zh: '未安装证书的域控制器会关闭 LDAPS 连接。请为其安装服务器证书，或在“服务器”中改填其他域控制器。',
  },
  {
    when: /^SIGN-IN-UNREACHABLE .*Code: 0x3[34]$/,
    en: 'The directory server is busy or unavailable. Try again later, or add a second server to “Servers”.',
    zh: '目录服务器繁忙或不可用。请稍后重试，或在“服务器”中再添加一台。',
  },
  {
    when: /^LDAP-BIND .*\bdata (532|773)\b/,
    en: 'The bind account’s password has expired or must be changed. Set a new one in Active Directory, and enter it in “Bind password”.',
    zh: '绑定账户的密码已过期或必须修改。请在 Active Directory 中设置新密码，并填入“绑定密码”。',
  },
  {
    when: /^LDAP-BIND .*\bdata (533|701)\b/,
    en: 'The account in “Bind DN” is disabled or has expired. Enable it in Active Directory, or use another account.',
    zh: '“绑定 DN”中的账户已停用或已过期。请在 Active Directory 中启用该账户，或改用其他账户。',
  },
  {
    when: /^LDAP-BIND .*\bdata (530|531)\b/,
    en: 'In Active Directory, remove the “Logon Hours” and “Log On To” limits of the account in “Bind DN”.',
    zh: '请在 Active Directory 中取消“绑定 DN”账户的“登录时间”和“登录到”限制。',
  },
  {
    when: /^LDAP-BIND .*\bdata 775\b/,
    en: 'The account in “Bind DN” is locked out. Correct “Bind password” first, then unlock the account in Active Directory.',
    zh: '“绑定 DN”中的账户已被锁定。请先更正“绑定密码”，再在 Active Directory 中解锁。',
  },
  {
    when: new RegExp(`^LDAP-BIND ${NOTE.paddedPassword}`),
    en: '“Bind password” starts or ends with a space. If it was copied by mistake, enter the password without it.',
    zh: '“绑定密码”的开头或结尾有空格。如果是误复制的，请去掉后重新输入。',
  },
  {
    when: /^LDAP-BIND .*\bdata (525|52e)\b/,
    en: '“Bind DN” or “Bind password” is wrong. A DN in Active Directory holds the full name, not the logon name, so the form deck@example.com is easier to get right.',
    zh: '“绑定 DN”或“绑定密码”不正确。Active Directory 的 DN 中是全名而非登录名，建议使用 deck@example.com 的形式。',
  },
  {
    when: /^LDAP-BIND .*Code: 0x22$/,
    en: 'In “Bind DN”, enter the account’s full DN, such as cn=deck,ou=services,dc=example,dc=com. Only Active Directory accepts a plain name.',
    zh: '请在“绑定 DN”中填写账户的完整 DN，例如 cn=deck,ou=services,dc=example,dc=com。只有 Active Directory 接受普通用户名。',
  },
  {
    when: new RegExp(`^LDAP-(BIND|BASE|SEARCH|NO-USERS) (${NOTE.anonymousBind}|.*000004DC)`),
    en: 'The directory may not allow anonymous searches. Fill in “Bind DN” and “Bind password”, and check the base DNs.',
    zh: '目录服务可能不允许匿名查询。请填写“绑定 DN”和“绑定密码”，并检查 Base DN。',
  },
  {
    when: /^LDAP-BASE .*Code: 0xa$/,
    en: 'This server does not hold that domain. Correct the dc= parts of the base DN. To search a whole Active Directory forest, use port 3269 in “Servers”.',
    zh: '该服务器不包含此域。请更正 Base DN 中的 dc= 部分。如需查询整个 Active Directory 林，请在“服务器”中使用 3269 端口。',
  },
  {
    when: /^LDAP-BASE .*\bou=users,dc=.*0000208D/i,
    en: 'Active Directory’s built-in Users folder is CN=Users, not OU=Users. Correct the base DN.',
    zh: 'Active Directory 内置的 Users 文件夹是 CN=Users，而不是 OU=Users。请更正 Base DN。',
  },
  {
    when: /^OIDC-DISCOVERY .*(\{tenantid\}|sts\.windows\.net|sts\.chinacloudapi\.cn|AADSTS90002\b)/,
    en: 'For Microsoft Entra ID, “Issuer” must end in your tenant ID followed by /v2.0. The names common and organizations do not work.',
    zh: '使用 Microsoft Entra ID 时，“Issuer 地址”须以租户 ID 加 /v2.0 结尾，不能使用 common 或 organizations。',
  },
  {
    when: new RegExp(`^OIDC-DISCOVERY (${NOTE.unsafeEndpoint}|${NOTE.otherIssuer})|^OIDC-RESPONSE .*"iss"`),
    en: 'The provider must use one HTTPS address everywhere, and “Issuer” must match it. Behind a reverse proxy, set its public address: hostname and proxy-headers in Keycloak, origin in Casdoor, or the issuer of Okta’s authorization server.',
    zh: '身份提供方须统一使用同一个 HTTPS 地址，且与“Issuer 地址”一致。位于反向代理之后时，请设置其对外地址：Keycloak 的 hostname 和 proxy-headers、Casdoor 的 origin，或 Okta 授权服务器的 Issuer。',
  },
  {
    when: /^OIDC-DISCOVERY \S+\/(auth|authorize|token|access_token|userinfo|certs)\/\.well-known/,
    en: '“Issuer” takes the provider’s base address, not an endpoint. Copy the value of “issuer” from the provider’s discovery document.',
    zh: '“Issuer 地址”应填写身份提供方的基础地址，而不是某个端点。请复制其发现文档中 issuer 的值。',
  },
  {
    when: /^OIDC-DISCOVERY \S+\/(realms|admin)\//,
    en: 'For Keycloak, “Issuer” is https://HOST/realms/REALM, without /auth since version 17 and with /auth/realms before. The realm’s name is case-sensitive.',
    zh: 'Keycloak 的“Issuer 地址”是 https://主机/realms/名称，17 之前的版本为 /auth/realms。realm 名称区分大小写。',
  },
  {
    when: /AADSTS7000215\b/,
    en: 'In “Client secret”, enter the Value of a current secret from Entra ID’s “Certificates & secrets”, not its Secret ID.',
    zh: '请在“客户端密钥”中填写 Entra ID“证书和密码”里有效密钥的“值”，而不是“机密 ID”。',
  },
  {
    when: /AADSTS7000222\b/,
    en: 'The secret has expired. Create one under “Certificates & secrets” in Entra ID, and enter it in “Client secret”.',
    zh: '密钥已过期。请在 Entra ID 的“证书和密码”中新建一个，并填入“客户端密钥”。',
  },
  {
    when: /AADSTS(700025|9002327)\b/,
    en: 'In Entra ID, register Deck’s redirect URI under the Web platform, not as a single-page or desktop application.',
    zh: '请在 Entra ID 中将 Deck 的回调地址登记在“Web”平台下，而不是单页应用或桌面应用。',
  },
  {
    when: /AADSTS700016\b|MSIS9607|client_id is invalid/,
    en: 'The provider does not know this “Client ID”. Copy the application’s client ID, not its object ID, and check the tenant in “Issuer”.',
    zh: '身份提供方找不到该“客户端 ID”。请复制应用的客户端 ID（不是对象 ID），并检查“Issuer 地址”中的租户。',
  },
  {
    when: /AADSTS(90094|65001)\b/,
    en: 'Grant admin consent to the application in Entra ID, and turn off “Ask for consent at every sign-in” in Deck.',
    zh: '请在 Entra ID 中为该应用授予管理员同意，并在 Deck 中关闭“每次登录时请求用户授权”。',
  },
  {
    when: /AADSTS50105\b|not assigned to the client/,
    en: 'At the provider, assign the user or one of their groups to Deck’s application.',
    zh: '请在身份提供方将该用户或其所属的组分配给 Deck 应用。',
  },
  {
    when: /MSIS9605/,
    en: 'In AD FS, add a Web API to Deck’s application group, with the client ID as its identifier. Permit the scopes that Deck requests.',
    zh: '请在 AD FS 中为 Deck 的应用程序组添加 Web API，以客户端 ID 作为标识符，并允许 Deck 请求的 Scope。',
  },
  {
    when: /Offline tokens not allowed/,
    en: 'In Keycloak, give users the offline_access role, and add the offline_access scope to the client.',
    zh: '请在 Keycloak 中为用户分配 offline_access 角色，并为客户端添加 offline_access Scope。',
  },
  {
    when: /unsupported_(grant|response)_type|Standard flow is disabled|unauthorized_client.*grant.type/,
    en: 'In the provider’s settings for Deck’s client, allow the grant types authorization code (“Standard flow” in Keycloak) and refresh token.',
    zh: '请在身份提供方的客户端设置中允许授权码模式（Keycloak 中为 Standard flow）和刷新令牌模式。',
  },
  {
    when: /\binvalid_scope\b/,
    en: 'In “Scopes”, list only those that the provider allows for this client, such as “profile email offline_access”. Keycloak and Okta’s custom servers have no groups scope until you add one.',
    zh: '请在“请求的 Scope”中只填写该客户端允许的 Scope，例如“profile email offline_access”。Keycloak 和 Okta 自定义授权服务器默认没有 groups Scope。',
  },
  {
    when: /AADSTS50011\b|redirect.uri/i,
    en: 'Register Deck’s “Redirect URI” at the provider exactly as shown. If browsers open Deck at another address, correct DECK_URL first.',
    zh: '请将 Deck 的“回调地址”原样登记到身份提供方。如果浏览器通过其他地址访问 Deck，请先更正 DECK_URL。',
  },
  {
    when: new RegExp(`^OIDC-RESPONSE .*("alg"|JWE|${NOTE.noKeys})`),
    en: 'In the provider’s settings for Deck’s client, set the ID token’s signing algorithm to RS256, without encryption. Authing may be set to HS256.',
    zh: '请在身份提供方的客户端设置中将 id_token 签名算法改为 RS256，且不要加密。Authing 可能设置为 HS256。',
  },
  {
    when: new RegExp(String.raw`${NOTE.noGroupsClaim} \S+\/adfs\/`, 'i'),
    en: 'AD FS sent no groups. Add a claim rule for them to the Web API, and permit allatclaims. In Deck, add allatclaims to “Scopes” and enter the claim’s name in “Groups claim”.',
    zh: 'AD FS 未发送用户组。请为 Web API 添加用户组的声明规则并允许 allatclaims；再在 Deck 的“请求的 Scope”中加入 allatclaims，并在“用户组声明”中填写声明名称。',
  },
  {
    when: new RegExp(String.raw`${NOTE.noGroupsClaim} \S+\/protocol\/openid-connect\/`),
    en: 'Keycloak sent no groups. If the user has some, add a Group Membership mapper to the client, for the ID token, with the name in Deck’s “Groups claim”.',
    zh: 'Keycloak 未发送用户组。如果该用户已加入用户组，请为客户端添加写入 ID 令牌的 Group Membership 映射器，名称与 Deck 的“用户组声明”一致。',
  },
  {
    when: new RegExp(String.raw`${NOTE.noGroupsClaim} \S+\/oauth2\/v2\.0\/`),
    en: 'Entra ID sent no groups. Add a groups claim under the application’s “Token configuration”. To use app roles, enter roles in Deck’s “Groups claim”.',
    zh: 'Entra ID 未发送用户组。请在应用的“令牌配置”中添加组声明。如使用应用角色，请在 Deck 的“用户组声明”中填写 roles。',
  },
  {
    when: new RegExp(String.raw`${NOTE.noGroupsClaim} \S+\/v1\/authorize`),
    en: 'Okta sent no groups. Add a groups claim for the ID token to the application or authorization server, with a filter that matches the user’s groups.',
    zh: 'Okta 未发送用户组。请在应用或授权服务器中为 ID 令牌添加 groups 声明，且其过滤条件须匹配该用户所属的组。',
  },
  {
    when: new RegExp(`${NOTE.noGroupsClaim} `),
    en: 'The provider sent no groups. Ask an administrator to check “Groups claim” and “Scopes” in Deck’s Sign-in settings, and your groups at the provider.',
    zh: '身份提供方未发送用户组。请管理员检查 Deck 登录设置中的“用户组声明”和“请求的 Scope”，以及您所属的组。',
  },
  {
    when: new RegExp(`^SIGN-IN-NO-ROLE ${NOTE.similarGroup}`),
    en: 'A group with a role differs from yours only in case or prefix. An administrator must enter it as the audit log shows it. Keycloak adds “/” while “Full group path” is on, and Casdoor adds the organization.',
    zh: '某个已分配角色的用户组与您的组仅大小写或前缀不同，请管理员按审计日志中的写法填写。Keycloak 开启 Full group path 时会加上“/”，Casdoor 会加上组织名。',
  },
  {
    when: new RegExp(String.raw`^SIGN-IN-NO-ROLE ${NOTE.sentGroups} \[?"[0-9a-f]{8}(-[0-9a-f]{4}){3}-`),
    en: 'The provider sends group IDs. An administrator must assign the role to the group’s object ID, not to its name.',
    zh: '身份提供方发送的是用户组 ID。请管理员按用户组的对象 ID（而不是名称）分配角色。',
  },
  {
    when: new RegExp(String.raw`^SIGN-IN-NO-ROLE ${NOTE.sentGroups} \[?\{`),
    en: 'The claim holds objects. An administrator must set “Groups claim” to a claim that is a list of names, such as groups or realm_access.roles.',
    zh: '该声明的内容是对象。请管理员将“用户组声明”改为内容是名称列表的声明，例如 groups 或 realm_access.roles。',
  },
];

/** Returns the error, with the remedy of the set-up mistake that `evidence` shows, if it shows one. */
export function withAdvice(error: AppError, evidence: string): AppError {
  const line = `${error.code} ${evidence.slice(0, 2000).replace(/\s+/g, ' ')}`;
  const symptom = SYMPTOMS.find(({ when }) => when.test(line));
  if (!symptom) return error;
  const remedy = { en: symptom.en, zh: symptom.zh };
  return new AppError(error.code, { ...error.text, ...error.detail, remedy });
}
