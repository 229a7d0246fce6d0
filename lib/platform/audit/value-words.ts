import { environmentWords } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';

/** The words for the values of fields that have fixed choices. */
const choices: Record<string, Record<string, Text>> = {
  environment: environmentWords,
  framing: {
    line: { en: 'one message per line', zh: '每行一条消息' },
    'octet-counting': { en: 'octet counting', zh: '长度前缀' },
  },
  kind: {
    email: { en: 'email', zh: '邮件' },
    key: { en: 'private key', zh: '私钥' },
    password: { en: 'password', zh: '密码' },
    webhook: { en: 'webhook', zh: 'Webhook' },
  },
  language: { en: { en: 'English', zh: '英文' }, zh: { en: 'Chinese', zh: '中文' } },
  method: {
    rolling: { en: 'rolling', zh: '滚动' },
    'script-offline': { en: 'upgrade.sh, offline', zh: 'upgrade.sh 离线升级' },
    'script-online': { en: 'upgrade.sh, online', zh: 'upgrade.sh 在线升级' },
  },
  mode: {
    running: { en: 'while running', zh: '运行中' },
    stop: { en: 'stop, then start again', zh: '先停止，完成后再启动' },
    stopped: { en: 'nodes stopped', zh: '节点已停止' },
  },
  nodePorts: {
    direct: { en: 'direct', zh: '直接连接' },
    ssh: { en: 'through SSH', zh: '通过 SSH' },
    'ssh-address': { en: 'at the SSH address', zh: '通过 SSH 地址' },
  },
  online: { auto: { en: 'where possible', zh: '尽可能' } },
  preset: {
    dingtalk: { en: 'DingTalk', zh: '钉钉' },
    feishu: { en: 'Feishu', zh: '飞书' },
    json: { en: 'JSON', zh: 'JSON' },
    slack: { en: 'Slack', zh: 'Slack' },
    wecom: { en: 'WeCom', zh: '企业微信' },
  },
  restart: {
    full: { en: 'all nodes at once', zh: '同时重启所有节点' },
    later: { en: 'at a later time', zh: '稍后' },
    rolling: { en: 'one node at a time', zh: '逐个节点' },
  },
  severity: {
    critical: { en: 'critical', zh: '严重' },
    info: { en: 'info', zh: '提示' },
    warning: { en: 'warning', zh: '警告' },
  },
  sudo: {
    auto: { en: 'Deck finds out', zh: '自动检测' },
    none: { en: 'no sudo', zh: '不使用 sudo' },
    nopasswd: { en: 'without password', zh: '免密码' },
    password: { en: 'with password', zh: '需密码' },
  },
  tls: {
    none: { en: 'none', zh: '无' },
    starttls: { en: 'STARTTLS', zh: 'STARTTLS' },
    tls: { en: 'TLS', zh: 'TLS' },
  },
};

/** Returns the words for a value of this field, if it is one of the field's fixed choices. */
export function choiceWords(field: string, value: string): Text | undefined {
  const known = Object.hasOwn(choices, field) ? choices[field] : undefined;
  return known && Object.hasOwn(known, value) ? known[value] : undefined;
}
