import { locatedKinds } from '@/lib/cluster/backup-files/kinds';
import type { Text } from '@/lib/core/text';
import { CLUSTER, type ClientEntry, type Command, type Flag, type Positional, reviewFlags } from './command';

const NODES: Positional = {
  name: 'NODE',
  about: { en: 'The aliases of nodes. Without any, the whole cluster', zh: '节点别名。不指定则为整个集群' },
  optional: true,
  many: true,
  completes: 'node',
};

const CONFIRMING: Text = {
  en: 'On a terminal, Deck shows its review and asks before it starts. In a script, confirm with --yes, or with --confirm CLUSTER if there is downtime or data is replaced. If the review names another word, such as a node, use that. Each hazard needs its own --accept. The command waits for the run, and Ctrl-C leaves the run going.',
  zh: '在终端中，Deck 先显示检查结果，经您确认后才执行。在脚本中请用 --yes 确认；如果会造成停机或替换数据，则须用 --confirm CLUSTER；若检查结果要求其他确认文字（如节点别名），则以其为准。每项风险须单独用 --accept 接受。命令会等待任务结束，按 Ctrl-C 不会中止任务。',
};

/** A verb's own flags are its `flags` and those of its `flagHelp`. */
export function verb({
  description,
  flags = [],
  flagHelp = {},
  ...rest
}: Omit<ClientEntry, 'kind' | 'flags'> & { description: Text; flags?: Flag[] }): Command {
  return {
    ...rest,
    kind: 'client',
    description: { en: `${description.en}\n\n${CONFIRMING.en}`, zh: `${description.zh}\n\n${CONFIRMING.zh}` },
    flags: [...(Object.keys(flagHelp) as Flag[]), ...flags, 'no-wait', ...reviewFlags],
    flagHelp: {
      ...flagHelp,
      wait: { en: 'Wait for approval and for the run (the default)', zh: '等待审批和任务结束（默认）' },
      interactive: {
        en: 'Ask even with --json or redirected messages',
        zh: '即使使用 --json 或重定向了提示信息，也进行询问',
      },
    },
  };
}

export const verbCommands: Command[] = [
  verb({
    name: 'start',
    summary: { en: 'Start a cluster or some of its nodes', zh: '启动集群或部分节点' },
    description: {
      en: 'Starts controllers, then agents, then data and compute nodes. If a node’s agent is down, it starts too. Running nodes are left alone.',
      zh: '依次启动控制节点、代理节点、数据节点和计算节点。节点所需的代理节点如未运行，会一并启动。运行中的节点不受影响。',
    },
    positionals: [CLUSTER, NODES],
    examples: [
      ['deck start prod', { en: 'Start every node that is down', zh: '启动所有未运行的节点' }],
      ['deck start prod datanode1', { en: 'Start one node', zh: '启动一个节点' }],
    ],
    load: async () => (await import('../client/verbs/nodes')).operate('start'),
  }),
  verb({
    name: 'stop',
    summary: { en: 'Stop a cluster or some of its nodes', zh: '停止集群或部分节点' },
    description: {
      en: 'Stops data and compute nodes, then agents, then controllers. A safe shutdown can take several minutes.',
      zh: '依次停止数据节点和计算节点、代理节点、控制节点。安全关机可能需要几分钟。',
    },
    positionals: [CLUSTER, NODES],
    examples: [
      ['deck stop prod datanode1 computenode1', { en: 'Stop two nodes', zh: '停止两个节点' }],
      ['deck stop prod --confirm prod', { en: 'Stop the cluster from a script', zh: '在脚本中停止集群' }],
    ],
    load: async () => (await import('../client/verbs/nodes')).operate('stop'),
  }),
  verb({
    name: 'restart',
    summary: { en: 'Restart a cluster or some of its nodes', zh: '重启集群或部分节点' },
    description: {
      en: 'Restarts one node at a time, and waits for each to recover. If all the chosen nodes are down, they start together. A standalone server is unavailable while it restarts.',
      zh: '逐个重启节点，并等待每个节点恢复。如果所选节点均已宕机，则一起启动。单节点在重启期间不可用。',
    },
    positionals: [CLUSTER, NODES],
    examples: [
      ['deck restart prod', { en: 'Rolling restart of all nodes', zh: '滚动重启所有节点' }],
      [
        'deck restart lab --confirm lab',
        { en: 'From a script, if the layout causes downtime', zh: '在脚本中重启（集群拓扑会造成停机时）' },
      ],
      [
        'deck restart prod datanode1 --yes',
        { en: 'Restart one node, running or not', zh: '重启一个节点，无论其是否在运行' },
      ],
    ],
    load: async () => (await import('../client/verbs/nodes')).operate('restart'),
  }),
  verb({
    name: 'upgrade',
    summary: { en: 'Upgrade DolphinDB on a cluster', zh: '升级集群的 DolphinDB' },
    description: {
      en: 'Backs up the metadata, replaces the binaries and verifies the cluster. By default the upgrade is rolling if clients can read and write throughout; otherwise it stops the cluster. It then stays open until you finalize it or roll it back, and Deck prints both commands.',
      zh: '备份元数据、替换程序文件并验证集群。如果客户端可全程读写，默认采用滚动升级，否则停机升级。升级后须确认完成或回退，Deck 会给出这两条命令。',
    },
    positionals: [
      CLUSTER,
      {
        name: 'PACKAGE',
        about: {
          en: 'A version from "deck packages list", or a file to upload',
          zh: '“deck packages list”列出的版本，或要上传的安装包文件',
        },
        needs: 'a version or a package file',
        completes: 'package',
      },
    ],
    flagHelp: {
      method: {
        en: 'rolling (host by host), own (all at once), or script-online or script-offline (DolphinDB’s upgrade.sh)',
        zh: 'rolling（逐台主机）、own（停机升级）、script-online 或 script-offline（官方 upgrade.sh）',
      },
    },
    examples: [
      [
        'deck upgrade prod DolphinDB_Linux64_V3.00.3.zip',
        { en: 'Upload a package and upgrade', zh: '上传安装包并升级' },
      ],
      [
        'deck upgrade prod 3.00.3 --dry-run',
        { en: 'See the checks and steps only', zh: '仅查看检查结果和步骤' },
      ],
      ['deck upgrade prod 3.00.3 --confirm prod', { en: 'Upgrade from a script', zh: '在脚本中升级' }],
      [
        'deck run upgrade-finalize --cluster prod --yes --wait',
        { en: 'Afterwards, make it permanent', zh: '升级后确认完成' },
      ],
      ['deck rollback prod', { en: 'Or go back to the old version', zh: '或回退到旧版本' }],
    ],
    load: async () => (await import('../client/verbs/upgrade')).upgrade,
  }),
  verb({
    name: 'rollback',
    summary: { en: 'Roll back an upgrade that is not finalized', zh: '回退尚未确认完成的升级' },
    description: {
      en: 'Stops the whole cluster and starts the old version. After a rolling upgrade, the data is kept. After any other, data written since the upgrade is lost, and possibly older rows too. Stop your clients first.',
      zh: '停止整个集群，再启动旧版本。回退滚动升级会保留数据；回退其他方式的升级会丢失升级后写入的数据，也可能丢失更早的数据。请先停止客户端。',
    },
    positionals: [CLUSTER],
    examples: [
      ['deck rollback prod --dry-run', { en: 'See what would be lost', zh: '查看将丢失的内容' }],
      ['deck rollback prod --confirm prod', { en: 'Roll back from a script', zh: '在脚本中回退' }],
    ],
    load: async () => (await import('../client/verbs/upgrade')).rollback,
  }),
  verb({
    name: 'backups create',
    summary: { en: 'Back up a cluster’s tables now', zh: '立即备份集群的表' },
    description: {
      en: 'Makes a restore point with the cluster’s backup policy. If there is no policy yet, an administrator creates one with --dir. It covers all databases, runs every day at 02:00, and keeps 7 daily, 4 weekly and 12 monthly restore points.',
      zh: '按集群的备份策略生成恢复点。如果还没有策略，管理员可用 --dir 创建：每天 02:00 备份全部数据库，保留 7 个每日、4 个每周和 12 个每月恢复点。',
    },
    positionals: [CLUSTER],
    flagHelp: {
      policy: {
        en: 'The policy to run, if there are several. With --dir, the new policy’s name (default: daily)',
        zh: '有多个策略时，指定要执行的策略。与 --dir 同用时为新策略的名称（默认：daily）',
      },
      dir: {
        en: 'For a new policy: a directory on the data node’s host that DolphinDB can write to, best on another disk. Otherwise use .deck/table-backups in the installation, by its full path',
        zh: '用于新策略：数据节点所在主机上 DolphinDB 可写的目录，建议位于另一块磁盘；否则可填写安装目录下 .deck/table-backups 的完整路径',
      },
      node: {
        en: 'For a new policy: the data node’s alias (default: the first running one)',
        zh: '用于新策略：数据节点的别名（默认：第一个运行中的数据节点）',
      },
    },
    examples: [
      ['deck backups create prod --dir /backup/dolphindb', { en: 'The first backup', zh: '首次备份' }],
      ['deck backups create prod', { en: 'Run the only policy', zh: '执行唯一的策略' }],
      ['deck backups create prod --policy nightly', { en: 'Run one of several', zh: '执行指定的策略' }],
    ],
    load: async () => (await import('../client/verbs/create-backup')).createBackup,
  }),
  {
    name: 'backups metadata-dir',
    kind: 'client',
    summary: { en: 'Name a directory of metadata that Deck cannot find', zh: '指定 Deck 找不到的元数据目录' },
    description: {
      en: 'For administrators. All future metadata backups use the directory, including those of upgrades and schedules.',
      zh: '仅限管理员。此后的所有元数据备份都将使用该目录，包括升级时的备份和定时备份。',
    },
    positionals: [
      CLUSTER,
      { name: 'NODE', about: { en: 'The node’s alias', zh: '节点别名' }, needs: 'a node', completes: 'node' },
      {
        name: 'PART',
        about: { en: 'dfsMeta, raft, chunkMeta or sysmgmt', zh: 'dfsMeta、raft、chunkMeta 或 sysmgmt' },
        needs: 'a part of the metadata',
        completes: [...locatedKinds],
      },
      {
        name: 'DIR',
        about: {
          en: 'The full path on the node’s host, or auto to let Deck search again',
          zh: '节点所在主机上的完整路径；auto 表示恢复由 Deck 自动查找',
        },
        needs: 'a directory, or auto',
      },
    ],
    flags: ['note'],
    examples: [
      [
        'deck backups metadata-dir prod datanode1 chunkMeta /ssd/meta/chunks',
        { en: 'Name a data node’s chunk metadata', zh: '指定数据节点的 chunk 元数据目录' },
      ],
    ],
    load: async () => (await import('../client/metadata-dir')).metadataDir,
  },
  verb({
    name: 'backups restore',
    summary: { en: 'Restore databases or tables from a backup', zh: '从备份恢复数据库或表' },
    description: {
      en: 'Needs --database or --all. To bring back one table and leave the others alone, add --table. A table that still exists is replaced, and kept as NAME_before_DATE_TIME. A dropped table gets its permissions back, and a dropped database its catalog name. Users come back only with --with-users, even with --all. Scheduled jobs are listed, but not restored.',
      zh: '须指定 --database 或 --all。如只恢复一张表而不改动其他表，请加上 --table。仍然存在的表会被替换，原表保留为 NAME_before_DATE_TIME。已删除的表会连同权限一起恢复，已删除的数据库会重新关联其 catalog 名称。即使指定了 --all，也须加上 --with-users 才会恢复用户。定时作业只会列出，不会恢复。',
    },
    positionals: [
      CLUSTER,
      {
        name: 'POINT',
        about: {
          en: 'An id from "deck backups list", or latest: the newest verified restore point that holds what you restore',
          zh: '“deck backups list”列出的 ID，或 latest：包含所需内容的最新已校验恢复点',
        },
        needs: 'the id of a restore point, or latest',
        completes: ['latest'],
      },
    ],
    flagHelp: {
      database: {
        en: 'A database to restore, such as dfs://market (repeatable)',
        zh: '要恢复的数据库，如 dfs://market（可重复）',
      },
      table: { en: 'Only this table of the database (repeatable)', zh: '只恢复该数据库中的这张表（可重复）' },
      all: { en: 'Every database in the restore point', zh: '恢复点中的全部数据库' },
      into: { en: 'Restore into this database instead', zh: '改为恢复到此数据库' },
      'with-users': {
        en: 'Also add the users, permissions and function views that the cluster lacks',
        zh: '同时恢复集群中缺少的用户、权限和函数视图',
      },
    },
    examples: [
      [
        'deck backups restore prod latest --database dfs://market --table trades',
        { en: 'Bring back a dropped table', zh: '恢复误删的表' },
      ],
      [
        'deck backups restore prod latest --database dfs://market --into dfs://copy',
        { en: 'Restore beside the live database', zh: '恢复为另一个数据库' },
      ],
      [
        'deck backups restore prod latest --all --with-users',
        { en: 'Restore every database, and the missing users', zh: '恢复全部数据库和缺少的用户' },
      ],
    ],
    load: async () => (await import('../client/verbs/restore-backup')).restoreBackup,
  }),
];
