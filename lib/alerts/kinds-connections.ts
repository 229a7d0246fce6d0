/** Alerts about problems that prevent Deck from signing in. */
export const connectionKinds = {
  'login-rejected': {
    name: { en: 'Login rejected', zh: '登录被拒绝' },
    explanation: {
      en: 'The cluster or one of its hosts rejected a stored password or key. Deck has stopped using that password or key, so checks and alerts that need it are paused.',
      zh: '集群或其主机拒绝了已保存的密码或密钥。Deck 已停止使用该凭据，依赖它的检查和告警随之暂停。',
    },
    remedy: {
      en: 'On the Connections page, enter the new password, or choose “Try again” to retry the stored password or key.',
      zh: '请在“连接”页输入新密码，或点击“重试”再次尝试已保存的密码或密钥。',
    },
    standard: { enabled: true, severity: 'critical', threshold: null, forS: 0, clearS: 0 },
  },
  'certificate-changed': {
    name: { en: 'Certificate changed', zh: '证书变更' },
    explanation: {
      en: 'A node’s HTTPS certificate is missing or is not the one that Deck trusts. For safety, Deck sends no password to that node.',
      zh: '节点未提供 HTTPS 证书，或其证书与 Deck 信任的证书不一致。为安全起见，Deck 不会向该节点发送密码。',
    },
    remedy: {
      en: 'Ask an administrator to review the node’s certificate on the Connections page.',
      zh: '请联系管理员在“连接”页核实该节点的证书。',
    },
    // One slow TLS handshake looks the same for a moment.
    standard: { enabled: true, severity: 'critical', threshold: null, forS: 20, clearS: 0 },
  },
} as const;
