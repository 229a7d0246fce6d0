import { type Locale, pick, type Text } from '@/lib/core/text';
import { optionWords } from './option-words';
import { choiceWords } from './value-words';

const words: Record<string, Text> = {
  ...optionWords,
  accepted: { en: 'Accepted findings', zh: '已接受的检查结果' },
  accessKey: { en: 'Access key', zh: 'Access Key' },
  account: { en: 'Account', zh: '账户' },
  accountLocked: { en: 'Account locked', zh: '账户已锁定' },
  accounts: { en: 'Accounts', zh: '账户' },
  added: { en: 'Added', zh: '新增' },
  address: { en: 'Address', zh: '地址' },
  addresses: { en: 'Addresses', zh: '地址' },
  alias: { en: 'Node', zh: '节点' },
  aliases: { en: 'Nodes', zh: '节点' },
  allowed: { en: 'Allowed', zh: '允许' },
  allowPlain: { en: 'Unencrypted secrets allowed', zh: '允许明文传输机密信息' },
  always: { en: 'Never report again', zh: '不再告警' },
  answer: { en: 'Response', zh: '响应' },
  answered: { en: 'Confirmed', zh: '已确认' },
  approval: { en: 'Second approval', zh: '双人审批' },
  approver: { en: 'Approved by', zh: '审批人' },
  askConsent: { en: 'Ask for consent', zh: '请求授权' },
  backup: { en: 'Backup', zh: '备份' },
  base: { en: 'Address', zh: '地址' },
  baseDir: { en: 'Directory', zh: '目录' },
  before: { en: 'Before', zh: '此前' },
  bindDn: { en: 'Bind DN', zh: '绑定 DN' },
  ca: { en: 'CA certificate', zh: 'CA 证书' },
  carriedOver: { en: 'Carried over', zh: '沿用的变更' },
  changed: { en: 'Changed', zh: '改动项' },
  check: { en: 'Check', zh: '检查项' },
  claims: { en: 'Claims', zh: '声明' },
  clearS: { en: 'Clears after (s)', zh: '恢复确认时间（秒）' },
  client: { en: 'Client', zh: '客户' },
  clientId: { en: 'Client ID', zh: '客户端 ID' },
  cluster: { en: 'Cluster', zh: '集群' },
  clusters: { en: 'Clusters', zh: '集群' },
  code: { en: 'Error', zh: '错误' },
  comment: { en: 'Comment', zh: '意见' },
  config: { en: 'Settings', zh: '设置' },
  configuration: { en: 'Configuration', zh: '配置' },
  consolePassword: { en: 'Password', zh: '密码' },
  consoleUser: { en: 'Account', zh: '账户' },
  consistency: { en: 'Cluster state', zh: '备份时集群状态' },
  copyTo: { en: 'Copy to', zh: '复制到' },
  credential: { en: 'Credential', zh: '凭据' },
  cron: { en: 'Schedule', zh: '备份计划' },
  database: { en: 'Database', zh: '数据库' },
  denied: { en: 'Denied', zh: '禁止' },
  dir: { en: 'Directory', zh: '目录' },
  directory: { en: 'Directory', zh: '目录' },
  disabled: { en: 'Disabled', zh: '停用' },
  documents: { en: 'Files', zh: '文件' },
  downloadBase: { en: 'Base address', zh: '下载基址' },
  environment: { en: 'Environment', zh: '环境' },
  hasPassword: { en: 'Has a password', zh: '已设置密码' },
  imageRepository: { en: 'Image repository', zh: '镜像仓库' },
  framing: { en: 'Framing', zh: '分帧方式' },
  clientCert: { en: 'Client certificate', zh: '客户端证书' },
  host: { en: 'Host', zh: '主机' },
  mentions: { en: 'People to mention', zh: '提醒成员' },
  nodePorts: { en: 'Node ports', zh: '节点端口' },
  offsiteTarget: { en: 'Off-site target', zh: '异地存储目标' },
  origin: { en: 'Server', zh: '服务器' },
  part: { en: 'Metadata', zh: '元数据类型' },
  password: { en: 'Password', zh: '密码' },
  pathStyle: { en: 'Bucket in the path', zh: '路径风格访问' },
  pinned: { en: 'Pinned', zh: '已锁定' },
  port: { en: 'Port', zh: '端口' },
  channels: { en: 'Channels', zh: '通知渠道' },
  domain: { en: 'Domain', zh: '域' },
  pauseAfterHours: { en: 'Pause access after (h)', zh: '暂停权限时限（小时）' },
  preset: { en: 'Format', zh: '消息格式' },
  privateKey: { en: 'Private key', zh: '私钥' },
  region: { en: 'Region', zh: '区域' },
  repeatMinutes: { en: 'Repeat every (min)', zh: '重复间隔（分钟）' },
  revokeAfterDays: { en: 'Revoke tokens after (days)', zh: '吊销令牌时限（天）' },
  driftMinutes: { en: 'Every (min)', zh: '间隔（分钟）' },
  drillCron: { en: 'Drill schedule', zh: '演练计划' },
  encrypted: { en: 'Encrypted', zh: '加密' },
  enabled: { en: 'Enabled', zh: '启用' },
  entries: { en: 'Entries', zh: '条目' },
  errors: { en: 'Errors', zh: '错误数' },
  everyHours: { en: 'Every (h)', zh: '间隔（小时）' },
  evidence: { en: 'Evidence', zh: '依据' },
  exceptions: { en: 'Exceptions', zh: '例外日期' },
  runsScripts: { en: 'Can run scripts', zh: '允许执行脚本' },
  expiration: { en: 'Expires', zh: '到期日' },
  findings: { en: 'Findings', zh: '检查结果数' },
  fingerprint: { en: 'Fingerprint', zh: '指纹' },
  forS: { en: 'Raised after (s)', zh: '触发时长（秒）' },
  from: { en: 'From', zh: '从' },
  gone: { en: 'Lost', zh: '已失去' },
  groupBase: { en: 'Group base DN', zh: '用户组 Base DN' },
  granted: { en: 'Granted', zh: '已授予' },
  groups: { en: 'Groups', zh: '用户组' },
  groupsClaim: { en: 'Groups claim', zh: '用户组声明' },
  held: { en: 'Start deferred', zh: '暂缓启动' },
  givesUp: { en: 'Protection given up', zh: '放弃的保护' },
  historyD: { en: 'History (days)', zh: '历史保留（天）' },
  hosts: { en: 'Hosts', zh: '主机' },
  hostId: { en: 'Host', zh: '主机' },
  hostIds: { en: 'Hosts', zh: '主机' },
  how: { en: 'Method', zh: '方式' },
  idleS: { en: 'Background polling interval (s)', zh: '平时间隔（秒）' },
  impact: { en: 'Impact', zh: '影响' },
  includeSettings: { en: 'Users and permissions', zh: '用户和权限' },
  installDir: { en: 'Directory', zh: '安装目录' },
  invalid: { en: 'Invalid fields', zh: '无效的字段' },
  isAdmin: { en: 'Administrator', zh: '管理员' },
  isRegex: { en: 'Regular expression', zh: '正则表达式' },
  issuer: { en: 'Issuer', zh: 'Issuer 地址' },
  job: { en: 'Job', zh: '作业' },
  keep: { en: 'Backups to keep', zh: '保留份数' },
  keepDaily: { en: 'Daily backups kept', zh: '每日备份保留份数' },
  keepMonthly: { en: 'Monthly backups kept', zh: '每月备份保留份数' },
  keepWeekly: { en: 'Weekly backups kept', zh: '每周备份保留份数' },
  keyChanged: { en: 'Key changed', zh: '密钥已更改' },
  kind: { en: 'Type', zh: '类型' },
  label: { en: 'Name', zh: '名称' },
  language: { en: 'Language', zh: '语言' },
  licenceId: { en: 'Licence', zh: '授权许可' },
  lockDirect: { en: 'Direct changes locked', zh: '锁定直接变更' },
  losesData: { en: 'Loses newer data', zh: '丢失较新数据' },
  mappings: { en: 'Roles of groups', zh: '用户组角色' },
  members: { en: 'Members', zh: '成员' },
  metadataDirs: { en: 'Metadata directories', zh: '元数据目录' },
  method: { en: 'Method', zh: '方式' },
  minutesH: { en: 'One-minute averages kept (h)', zh: '分钟数据保留（小时）' },
  name: { en: 'Name', zh: '名称' },
  nameAttribute: { en: 'User name attribute', zh: '用户名属性' },
  nameClaim: { en: 'User name claim', zh: '用户名声明' },
  node: { en: 'Node', zh: '节点' },
  nodeAddress: { en: 'Address for nodes', zh: '节点地址' },
  nodeAlias: { en: 'Node', zh: '节点' },
  nodes: { en: 'Nodes', zh: '节点' },
  offsiteTargetId: { en: 'Off-site target', zh: '异地存储目标' },
  point: { en: 'Restore point', zh: '恢复点' },
  policy: { en: 'Policy', zh: '策略' },
  notGranted: { en: 'Grants that failed', zh: '未能授予' },
  note: { en: 'Note', zh: '备注' },
  object: { en: 'Object', zh: '对象' },
  ok: { en: 'Complete', zh: '完整' },
  oldPasswords: { en: 'Old passwords', zh: '旧密码' },
  on: { en: 'Own accounts for everyone', zh: '所有人使用个人账户' },
  operators: { en: 'Own accounts for operators', zh: '操作员使用个人账户' },
  outcome: { en: 'Outcome', zh: '结果' },
  overridesFreeze: { en: 'Overrides the change freeze', zh: '在冻结期内强制执行' },
  packageId: { en: 'Package', zh: '安装包' },
  parallelism: { en: 'Highest job parallelism', zh: '作业最大并行度' },
  parameters: { en: 'Parameters', zh: '参数' },
  passwordChanged: { en: 'New password', zh: '重置密码' },
  passwordFor: { en: 'Allowed addresses', zh: '允许的地址' },
  permissions: { en: 'Permissions', zh: '权限' },
  priority: { en: 'Highest job priority', zh: '作业最高优先级' },
  promoted: { en: 'Promoted', zh: '提升权限' },
  query: { en: 'Query', zh: '查询' },
  queryResultGb: { en: 'Query result memory (GB)', zh: '查询结果内存（GB）' },
  raisedAt: { en: 'Raised', zh: '触发时间' },
  range: { en: 'Range', zh: '时间范围' },
  rateLimit: { en: 'Speed limit (MB/s)', zh: '限速（MB/s）' },
  reason: { en: 'Reason', zh: '原因' },
  removed: { en: 'Removed', zh: '移除' },
  replaced: { en: 'Replaced', zh: '原指纹' },
  repository: { en: 'Repository', zh: '仓库' },
  request: { en: 'Request', zh: '请求' },
  requester: { en: 'Requested by', zh: '申请人' },
  restart: { en: 'Restart required', zh: '需重启' },
  revertOf: { en: 'Revert to revision', zh: '恢复到修订' },
  revision: { en: 'Revision', zh: '修订' },
  revokedTokens: { en: 'Revoked access tokens', zh: '已撤销的访问令牌' },
  right: { en: 'Permission', zh: '权限' },
  role: { en: 'Role', zh: '角色' },
  rule: { en: 'Rule', zh: '规则' },
  rules: { en: 'Rules', zh: '规则' },
  scopes: { en: 'Scopes', zh: '请求的 Scope' },
  script: { en: 'Script', zh: '脚本' },
  secondFactor: { en: 'Second factor', zh: '第二重认证' },
  secret: { en: 'Signing key', zh: '签名密钥' },
  secretKey: { en: 'Secret key', zh: 'Secret Key' },
  secretMark: { en: 'Password, key or webhook address', zh: '密码、密钥或 Webhook 地址' },
  selection: { en: 'Selection', zh: '备份范围' },
  sendHistory: { en: 'Send earlier entries', zh: '发送历史记录' },
  severity: { en: 'Severity', zh: '级别' },
  sha256: { en: 'SHA-256', zh: 'SHA-256' },
  signed: { en: 'Signed', zh: '已签名' },
  sites: { en: 'Ports and addresses', zh: '端口和地址' },
  sizeBytes: { en: 'Bytes', zh: '字节数' },
  skipped: { en: 'Earlier attempts not recorded', zh: '此前未记录的尝试次数' },
  spec: { en: 'Settings', zh: '设置' },
  startAt: { en: 'Starting at', zh: '开始时间' },
  steps: { en: 'Steps', zh: '步骤' },
  subject: { en: 'Subject', zh: '对象' },
  subscriptions: { en: 'Subscriptions', zh: '订阅' },
  sudo: { en: 'sudo', zh: 'sudo' },
  sudoPassword: { en: 'sudo password', zh: 'sudo 密码' },
  table: { en: 'Table', zh: '表' },
  tables: { en: 'Tables', zh: '表' },
  target: { en: 'Target', zh: '目标' },
  taskGroupGb: { en: 'Task group memory (GB)', zh: '批量子查询内存（GB）' },
  text: { en: 'Text', zh: '文本' },
  threshold: { en: 'Threshold', zh: '阈值' },
  timeZone: { en: 'Time zone', zh: '时区' },
  tls: { en: 'TLS', zh: 'TLS' },
  to: { en: 'To', zh: '到' },
  tokens: { en: 'Access tokens', zh: '访问令牌' },
  unfinished: { en: 'Unfinished', zh: '未完成' },
  unlistedChanges: { en: 'Changes not listed', zh: '未列出的改动' },
  until: { en: 'Until', zh: '截止时间' },
  untouched: { en: 'Hosts unchanged', zh: '主机未改动' },
  url: { en: 'Address', zh: '地址' },
  urls: { en: 'Servers', zh: '服务器' },
  user: { en: 'User', zh: '用户' },
  userBase: { en: 'User base DN', zh: '用户 Base DN' },
  userFilter: { en: 'User filter', zh: '用户过滤器' },
  username: { en: 'User name', zh: '用户名' },
  version: { en: 'Version', zh: '版本' },
  via: { en: 'Jump host', zh: '跳板机' },
  watchedS: { en: 'Polling interval while viewing (s)', zh: '查看时间隔（秒）' },
  windows: { en: 'Freeze windows', zh: '冻结时段' },
  work: { en: 'Work', zh: '业务' },
  workAs: { en: 'DolphinDB user', zh: 'DolphinDB 运行用户' },
  written: { en: 'Data written since', zh: '此后写入' },
  zone: { en: 'Time zone', zh: '时区' },
};

/** Returns the label of a detail. An unknown key is split into words. */
export function detailWords(key: string): Text {
  if (Object.hasOwn(words, key)) return fieldWords(key);
  const spelt = key.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const text = spelt.charAt(0).toUpperCase() + spelt.slice(1);
  return { en: text, zh: text };
}

/** Objects whose keys are names, which may equal one of Deck's words. */
const byName = new Set(['clusters', 'configuration', 'accounts', 'permissions']);

/** Returns the label of a field inside a value. An unknown key may be a user's own name, so it stays as it is. */
function fieldWords(key: string, parent = ''): Text {
  return (!byName.has(parent) && Object.hasOwn(words, key) && words[key]) || { en: key, zh: key };
}

/** Returns the label of the field of a difference. */
export const pathWords = (field: string[], locale: Locale): string =>
  field.map((key, at) => fieldWords(key, field[at - 1])[locale]).join(' › ');

const isText = (value: Partial<Text>): value is Text =>
  typeof value.en === 'string' && typeof value.zh === 'string';

/** Returns the labels of the changed fields. */
export const changedWords = (names: unknown[], locale: Locale): string =>
  valueWords(
    names.map((name) => detailWords(String(name))),
    locale,
  );

/** Joins with commas, except after a whole sentence. */
function joinWords(parts: string[], locale: Locale): string {
  const [comma, gap] = locale === 'zh' ? ['、', ''] : [', ', ' '];
  const after = (part: string): string => (/[.。]$/.test(part) ? gap : comma);
  return parts.map((part, index) => (index < parts.length - 1 ? part + after(part) : part)).join('');
}

/** Formats a detail's value: lists with commas, object fields with their names. Empty values are left out. */
export function valueWords(value: unknown, locale: Locale, parent?: string): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'boolean') {
    const [yes, no] = locale === 'zh' ? ['是', '否'] : ['yes', 'no'];
    return value ? yes : no;
  }
  if (typeof value === 'string') return choiceWords(parent ?? '', value)?.[locale] ?? value;
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value))
    return joinWords(value.map((item) => valueWords(item, locale)).filter(Boolean), locale);
  if (isText(value)) return pick(value, locale);
  const colon = locale === 'zh' ? '：' : ': ';
  const pairs = Object.entries(value)
    .map(([key, item]) => [
      fieldWords(key, parent)[locale],
      valueWords(item, locale, byName.has(parent ?? '') ? undefined : key),
    ])
    .filter(([, text]) => text !== '')
    .map((pair) => pair.join(colon));
  return joinWords(pairs, locale);
}
