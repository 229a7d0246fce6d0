// The actions that the search box offers. Each is a link to a review, or to the page with the action's form.
import { type Page, page } from './page';

/** For a whole cluster, and for one node if the address also has `node`. */
export const START_STOP: Page[] = [
  page('?review=start', { en: 'Start', zh: '启动' }, 'launch 拉起', { role: 'operator' }),
  page('?review=stop', { en: 'Stop', zh: '停止' }, 'shutdown shut down 关闭 停机', { role: 'operator' }),
  page('?review=rolling-restart', { en: 'Rolling restart', zh: '滚动重启' }, '', {
    role: 'operator',
    needs: 'rolling',
  }),
  page('?review=restart', { en: 'Restart', zh: '重启' }, 'reboot', { role: 'operator' }),
];

export const CLUSTER_ACTIONS: Page[] = [
  page('/backups/tables', { en: 'Back up tables', zh: '备份库表' }, 'take backup now database 立即备份', {
    role: 'operator',
  }),
  page('/backups/points', { en: 'Restore tables', zh: '恢复库表' }, 'recover backup database 还原 恢复', {
    role: 'operator',
  }),
  page('/backups', { en: 'Back up metadata', zh: '备份元数据' }, 'take backup now 创建备份', {
    role: 'operator',
  }),
  page(
    '/config/setup',
    { en: 'Add, move or remove nodes', zh: '添加、迁移或移除节点' },
    'scale out expand shrink data compute 扩容 缩容 添加节点 删除节点',
    { role: 'operator', needs: 'scaling' },
  ),
  page('/config/setup', { en: 'Replace a lost server', zh: '替换已失效的服务器' }, 'dead host 更换 故障', {
    role: 'operator',
    needs: 'scaling',
  }),
  page('/config/setup', { en: 'Enable high availability', zh: '启用高可用' }, 'ha raft', {
    role: 'operator',
    needs: 'scaling',
  }),
  page('/config/nodes', { en: 'Change a parameter', zh: '修改参数' }, 'edit set configuration 修改配置', {
    role: 'operator',
    needs: 'controllers',
  }),
  page(
    '/config/controller',
    { en: 'Change a parameter', zh: '修改参数' },
    'edit set configuration 修改配置',
    { role: 'operator', lacks: 'controllers' },
  ),
  page(
    '/data',
    { en: 'Free up disk space', zh: '释放磁盘空间' },
    'full filling delete drop old data retention ttl expire extend time partitions size month cold 释放空间 磁盘 已满 清理 删除 旧数据 保留 过期 扩展 时间分区',
  ),
  page(
    '/data/replicas',
    { en: 'Repair or rebalance replicas', zh: '修复或均衡副本' },
    'balance data 再平衡 修复副本',
    { role: 'operator', needs: 'replicas' },
  ),
  page(
    '/work',
    { en: 'Why was it slow?', zh: '为什么慢？' },
    'is find slow slowest query queries workload performance latency job log 慢查询 变慢 卡顿 负载 性能 耗时',
  ),
  page('/work', { en: 'Cancel a job or close a session', zh: '取消作业或关闭会话' }, 'kill query 终止', {
    role: 'operator',
  }),
  page('/licence', { en: 'Replace the licence', zh: '更换授权许可' }, 'renew update license 续期 许可证', {
    role: 'operator',
  }),
  page('/runs', { en: 'Approve a request', zh: '审批申请' }, 'reject approval 批准', { role: 'operator' }),
];

export const DECK_ACTIONS: Page[] = [
  page(
    '/clusters/new',
    { en: 'Deploy a cluster', zh: '部署集群' },
    'new create install standalone server 新建 创建 单节点',
    { role: 'operator' },
  ),
  page(
    '/clusters/take-over',
    { en: 'Take over a cluster', zh: '接管集群' },
    'import adopt existing 导入 纳管',
    { role: 'operator' },
  ),
  page('/hosts', { en: 'Add hosts', zh: '添加主机' }, 'new server 新增主机', { role: 'operator' }),
  page('/packages', { en: 'Upload a package', zh: '上传安装包' }, 'add version', { role: 'operator' }),
  page('/alerts', { en: 'Acknowledge or silence an alert', zh: '确认或静默告警' }, 'mute 确认告警', {
    role: 'operator',
    onAnyCluster: true,
  }),
  page('/alerts/channels', { en: 'Add an alert channel', zh: '添加通知渠道' }, 'new create', {
    role: 'administrator',
  }),
  page('/settings/users', { en: 'Add a user', zh: '添加用户' }, 'new create 新建用户', {
    role: 'administrator',
  }),
];
