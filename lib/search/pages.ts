// Every page of the console. The menu, the tabs and the search box are all built from this table.
import { page, type Section } from './page';

/** A cluster's tabs, with paths below its address. Keep them to seven. */
export const CLUSTER_SECTIONS: Section[] = [
  {
    label: { en: 'Overview', zh: '概览' },
    pages: [
      page(
        '',
        { en: 'Overview', zh: '概览' },
        'nodes status metrics charts cpu memory disk 节点 状态 监控 内存 磁盘',
      ),
    ],
  },
  {
    label: { en: 'Health', zh: '健康' },
    pages: [
      page(
        '/health',
        { en: 'Checks', zh: '健康检查' },
        'problems inspection risks https certificates 巡检 问题 风险 证书',
      ),
      page('/logs', { en: 'Logs', zh: '日志' }, 'errors tail grep search 错误 报错'),
      page('/health/reports', { en: 'Reports', zh: '报告' }, 'inspection print schedule 巡检 打印 周报'),
      page(
        '/health/support',
        { en: 'Support bundle', zh: '诊断包' },
        'diagnostics stack traces 技术支持 堆栈',
      ),
    ],
  },
  {
    label: { en: 'Data', zh: '数据' },
    pages: [
      page(
        '/data',
        { en: 'Tables', zh: '数据表' },
        'databases partitions schema disk size 数据库 库表 分区 磁盘',
      ),
      page('/query', { en: 'Query', zh: '查询' }, 'sql script shell run 脚本 交互编程', { role: 'operator' }),
      page(
        '/streams',
        { en: 'Streams', zh: '流数据' },
        'subscriptions engines replication 订阅 引擎 流计算 异步复制',
      ),
      page(
        '/work',
        { en: 'Jobs & sessions', zh: '作业与会话' },
        'slow queries workload scheduled output 作业 会话 慢查询 定时',
      ),
      page('/data/replicas', { en: 'Replicas', zh: '副本' }, 'chunks recovery 分区 恢复', {
        needs: 'replicas',
      }),
      page(
        '/accounts',
        { en: 'Accounts', zh: '账户' },
        'dolphindb users groups permissions grant 用户 账号 权限',
        { role: 'operator' },
      ),
    ],
  },
  {
    label: { en: 'Backups', zh: '备份' },
    pages: [
      page('/backups/tables', { en: 'Protection', zh: '保护状态' }, 'policy policies schedule 策略 定时'),
      page('/backups/points', { en: 'Restore points', zh: '恢复点' }, 'snapshots verify 快照 校验'),
      page('/backups/drills', { en: 'Drills', zh: '恢复演练' }, 'test restore 演练'),
      page('/backups/offsite', { en: 'Off-site', zh: '异地副本' }, 'offsite s3 copies disaster 异地 容灾'),
      page('/backups', { en: 'Metadata', zh: '元数据' }, 'restore schedule 恢复 定时'),
    ],
  },
  {
    label: { en: 'Config', zh: '配置' },
    pages: [
      page(
        '/config/controller',
        { en: 'Controller Config', zh: '控制节点配置' },
        'parameters settings controller.cfg agent.cfg 参数',
        { needs: 'controllers' },
      ),
      page(
        '/config/controller',
        { en: 'Server Config', zh: '节点配置' },
        'configuration parameters settings dolphindb.cfg 参数',
        { lacks: 'controllers' },
      ),
      page(
        '/config/nodes',
        { en: 'Nodes Config', zh: '节点配置' },
        'configuration parameters settings cluster.cfg 参数',
        { needs: 'controllers' },
      ),
      page('/config/findings', { en: 'Findings', zh: '检查结果' }, 'warnings lint 警告'),
      page(
        '/config/revisions',
        { en: 'Revisions', zh: '修订记录' },
        'history diff undo revert 历史 回退 撤销',
      ),
      page('/config/drift', { en: 'Drift', zh: '配置漂移' }, 'differences adopt 漂移 差异'),
      page(
        '/config/compare',
        { en: 'Compare', zh: '集群对比' },
        'promote clusters differences 比较 同步参数',
      ),
      page('/plugins', { en: 'Plugins', zh: '插件' }, 'modules startup scripts install 模块 启动脚本'),
    ],
  },
  {
    label: { en: 'Maintenance', zh: '运维' },
    pages: [
      page(
        '/config/setup',
        { en: 'Scaling', zh: '扩缩容' },
        'scale nodes setup topology cluster.nodes port address 节点管理 拓扑 端口 地址',
      ),
      page('/upgrade', { en: 'Upgrade', zh: '升级' }, 'versions update rollback downgrade 版本 回滚'),
      page('/upgrade/compatibility', { en: 'Compatibility', zh: '兼容性' }, 'functions features 函数'),
      page('/licence', { en: 'Licence', zh: '授权许可' }, 'license expiry 许可证 到期'),
      page('/services', { en: 'Services', zh: '系统服务' }, 'systemd boot reboot autostart 开机自启 自启'),
      page(
        '/runs/change-control',
        { en: 'Change control', zh: '变更管控' },
        'freeze window approvals 冻结 封网 审批 窗口',
      ),
      page('/move', { en: 'Move to a cluster', zh: '迁移到集群' }, 'migrate scale scaling 迁移 扩容', {
        needs: 'moveToCluster',
      }),
    ],
  },
  {
    label: { en: 'Runs', zh: '任务' },
    pages: [page('/runs', { en: 'Runs', zh: '任务' }, 'operations tasks history 操作 历史')],
  },
];

/** The main menu. */
export const DECK_SECTIONS: Section[] = [
  {
    label: { en: 'Clusters', zh: '集群' },
    pages: [page('/clusters', { en: 'Clusters', zh: '集群' }, 'home fleet 首页')],
  },
  {
    label: { en: 'Hosts', zh: '主机' },
    pages: [
      page(
        '/hosts',
        { en: 'Hosts', zh: '主机' },
        'servers machines credentials ssh keys sudo rejected logins connections 服务器 机器 凭据 密钥 登录失败 连接',
      ),
    ],
  },
  {
    label: { en: 'Packages', zh: '安装包' },
    pages: [page('/packages', { en: 'Packages', zh: '安装包' }, 'versions licences licenses 版本 授权许可')],
  },
  {
    label: { en: 'Runs', zh: '任务' },
    pages: [page('/runs', { en: 'Runs', zh: '任务' }, 'operations tasks requests 操作 申请')],
  },
  {
    label: { en: 'Alerts', zh: '告警' },
    pages: [
      page('/alerts', { en: 'Open', zh: '当前告警' }, 'alarms 报警'),
      page('/alerts/history', { en: 'History', zh: '历史' }, 'resolved 已恢复'),
      page('/alerts/silences', { en: 'Silences', zh: '静默' }, 'mute 屏蔽'),
      page('/alerts/rules', { en: 'Rules', zh: '规则' }, 'thresholds 阈值'),
      page(
        '/alerts/channels',
        { en: 'Channels', zh: '通知渠道' },
        'notifications email webhook dingtalk wecom feishu slack 通知 邮件 钉钉 企业微信 飞书',
        { role: 'viewer' },
      ),
    ],
  },
  {
    label: { en: 'Audit', zh: '审计' },
    pages: [page('/audit', { en: 'Audit', zh: '审计' }, 'log trail who export 审计日志 操作记录')],
  },
  {
    label: { en: 'Administration', zh: '系统管理' },
    pages: [
      page('/settings/users', { en: 'Users', zh: '用户' }, 'settings roles permissions 设置 角色 权限', {
        role: 'administrator',
      }),
      page('/settings/sign-in', { en: 'Sign-in', zh: '登录方式' }, 'login ldap oidc openid sso 单点登录', {
        role: 'administrator',
      }),
      page(
        '/settings/monitoring',
        { en: 'Monitoring', zh: '监控' },
        'settings prometheus grafana metrics retention 设置 指标 保留',
        { role: 'viewer' },
      ),
      page(
        '/settings/general',
        { en: 'General', zh: '通用' },
        'settings downloads mirror images 设置 下载 镜像',
        { role: 'viewer' },
      ),
      page(
        '/settings/offsite',
        { en: 'Off-site targets', zh: '异地存储目标' },
        'offsite s3 storage 对象存储',
        { role: 'administrator' },
      ),
      page('/settings/audit-forwarding', { en: 'Audit forwarding', zh: '审计转发' }, 'syslog siem', {
        role: 'administrator',
      }),
      page('/settings/health', { en: 'Deck’s health', zh: 'Deck 运行状况' }, 'background jobs 后台作业', {
        role: 'administrator',
      }),
      page('/settings/recovery', { en: 'Review after restore', zh: '恢复后确认' }, 'recovery', {
        role: 'administrator',
        unlisted: true,
      }),
    ],
  },
  {
    label: { en: 'My account', zh: '我的账户' },
    pages: [
      page('/settings/account', { en: 'Password', zh: '密码' }, 'change profile settings 个人设置'),
      page('/settings/two-factor', { en: 'Two-factor sign-in', zh: '双重认证' }, '2fa mfa totp 验证码'),
      page('/settings/tokens', { en: 'API tokens', zh: 'API 令牌' }, 'cli keys create 令牌 命令行'),
    ],
  },
  {
    label: { en: 'Manual', zh: '手册' },
    pages: [
      page('/manual', { en: 'Manual', zh: '手册' }, 'help docs documentation 帮助 文档', { unlisted: true }),
    ],
  },
];
