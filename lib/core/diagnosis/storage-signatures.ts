import { type Signature, sign } from './signature';

/** Problems with what a node loads from disk at startup: metadata, redo logs, plugins, jobs and keys. */
export const storageSignatures: Signature[] = [
  sign(
    'START-RAFT-DAMAGED',
    'fatal',
    /\[Raft\] incomplete \w+ file/,
    { en: 'The Raft files of this controller are damaged.', zh: '该控制节点的 Raft 文件已损坏。' },
    {
      en: 'Start the other controllers. Once one of them is the leader, move this controller’s raft and dfsMetaDir directories elsewhere, and confirm that it starts without them. It copies the metadata from the leader. If no other controller can lead, leave the files alone and restore a metadata backup.',
      zh: '请先启动其他控制节点。其中之一成为 leader 后，再移走该节点的 raft 和 dfsMetaDir 目录，并确认以空目录启动，它会从 leader 同步元数据。若其他控制节点均无法成为 leader，请勿改动文件，改为恢复元数据备份。',
      targets: ['operation restore'],
    },
  ),
  sign(
    'START-REDO-DAMAGED',
    'startup',
    /VectorUnmarshall::start Invalid data form|^The redo log for transaction \[\d+\] comes across error: Failed to unmarshall/,
    { en: 'The redo log of this data node is damaged.', zh: '该数据节点的 redo log 已损坏。' },
    {
      en: 'Keep the redo logs, because they can hold committed writes, and ask DolphinDB support whether the node may skip them. If other nodes have replicas of its data, you can instead add a data node and remove this one under Maintenance → Scaling.',
      zh: 'redo log 中可能有已提交的写入，请保留，并咨询 DolphinDB 技术支持能否跳过回放。若其他节点存有该节点数据的副本，也可在“运维 → 扩缩容”中添加一个数据节点并移除该节点。',
      targets: ['operation setup add', 'operation setup remove'],
    },
  ),
  sign(
    'START-PLUGIN-BUILD',
    'obstacle',
    /Couldn't load the dynamic library \[(.*?)\].*(?:undefined symbol|version [`'].*' not found)/,
    {
      en: 'The plugin $1 was built for a different server version or build (ABI).',
      zh: '插件 $1 与 server 的版本或编译版本（ABI）不匹配。',
    },
    {
      en: 'Install a plugin that matches the version and build of the DolphinDB server.',
      zh: '请安装与 server 版本及 ABI 一致的插件。',
    },
  ),
  sign(
    'START-PLUGIN-LIBRARY',
    'obstacle',
    /Couldn't load the dynamic library \[.*?\].*?([^\s:]+): cannot open shared object file/,
    { en: 'A library that a plugin needs is missing on the host: $1.', zh: '主机缺少插件所依赖的库：$1。' },
    {
      en: 'Run `ldd` on the plugin file on that host and install the libraries marked "not found".',
      zh: '在主机上对该插件文件执行 ldd，安装显示 not found 的库。',
    },
  ),
  sign(
    'START-PLUGIN-LOAD',
    'obstacle',
    /Couldn't load the dynamic library \[(.*?)\]/,
    { en: 'The plugin $1 cannot be loaded.', zh: '无法加载插件 $1。' },
    {
      en: 'The line quoted from the node’s log gives the reason. To start the node without the plugin, remove the plugin from preloadModules.',
      zh: '原因见所引用的节点日志。如需在不加载该插件的情况下启动节点，请将其从 preloadModules 中移除。',
    },
  ),
  sign(
    'START-PLUGIN-MISSING',
    'startup',
    /Can't recognize function:? (\w+::\w+)|^(?:CodeUnmarshall::start|Failed to unmarshall the job).*Can't recognize function:? (\w+)/,
    {
      en: 'A scheduled job or stored function (function view) refers to $1, which belongs to a plugin or module that is not loaded.',
      zh: '定时作业或函数视图依赖未加载的插件或模块：$1。',
    },
    {
      en: 'Add the missing plugin or module to preloadModules, then start the node. For a scheduled job you can instead call loadPlugin at the top of the node’s startup.dos and resume the run, also during an upgrade. If that call is there, look in the log for an error that ended the script. If an update of the plugin or module renamed the function, temporarily reinstall the previous version so that the node can start. In that case, delete the scheduled job or stored function that uses the old name before you update again.',
      zh: '请将缺少的插件或模块加入 preloadModules，再启动节点。若是定时作业用到，也可在该节点的 startup.dos 开头调用 loadPlugin 后继续任务，升级期间同样适用。若脚本中已有该调用，请在日志中查看该脚本是否因报错而中止。若是插件或模块更新后函数改了名，请先装回旧版本使节点能够启动，再删除使用旧函数名的定时作业或函数视图。',
    },
  ),
  sign(
    'START-FUNCTION-CLASH',
    'startup',
    /Not allowed to overwrite existing functions\/procedures \[(.*?)\] by system users/,
    {
      en: 'A stored function (function view) has the same name as a function in a preloaded module: $1.',
      zh: '函数视图与预加载模块中的函数重名：$1。',
    },
    {
      en: 'Remove the module from preloadModules and start the node. Then remove the conflicting stored function with dropFunctionView.',
      zh: '请从 preloadModules 中移除该模块，启动节点后用 dropFunctionView 删除重名的函数视图。',
    },
  ),
  sign(
    'START-SHARED-TABLE',
    'startup',
    /^Failed to recognize shared variable (\w+)/,
    {
      en: 'A scheduled job or stored function (function view) uses the shared table $1, which does not exist when the node starts.',
      zh: '定时作业或函数视图使用了启动时不存在的共享表：$1。',
    },
    {
      en: 'If a scheduled job uses the shared table, create the table in the startup script (startup.dos). If a stored function uses it, upgrade DolphinDB to 2.00.11.1 or later (on 1.30, to 1.30.23.1 or later), or contact DolphinDB support.',
      zh: '若是定时作业使用该共享表，请在启动脚本 startup.dos 中创建该表。若是函数视图使用该表，请将 DolphinDB 升级到 2.00.11.1 及以上版本（1.30 系列为 1.30.23.1 及以上），或联系 DolphinDB 技术支持。',
    },
  ),
  sign(
    'START-JOBS-DAMAGED',
    'startup',
    /^Failed to unmarshall the job \[|^(?:CodeUnmarshall::start readObjectAndDependency exception: )?Failed to deserialize (?:\w+ statement|sql query object)/,
    {
      en: 'The node cannot load a scheduled job or stored function (function view). The job or function either has a damaged file or uses a shared table that does not exist.',
      zh: '无法加载已保存的定时作业或函数视图：文件已损坏，或使用了不存在的共享表。',
    },
    {
      en: 'If a shared table is missing, create it in startup.dos. If the file of scheduled jobs is damaged, move jobEditlog.meta and jobCheckPoint.* out of the sysmgmt directory and schedule all jobs again. If a stored function is damaged, contact DolphinDB support.',
      zh: '若缺少共享表，请在 startup.dos 中创建。若定时作业文件损坏，请移走 sysmgmt 目录下的 jobEditlog.meta 和 jobCheckPoint.*，启动后重新提交所有定时作业。若函数视图损坏，请联系 DolphinDB 技术支持。',
    },
  ),
  sign(
    'START-KEYS-MISSING',
    'obstacle',
    /Failed to open public key file/,
    { en: 'The node cannot open the public key file of the cluster.', zh: '节点无法打开集群的公钥文件。' },
    {
      en: 'Check that the public key file exists and is readable. It is in the directory that the node’s keyPath names, which is the agent’s keys directory for a node that an agent starts. Without keyPath, it is in the node’s own keys directory. In versions before 2.00.4, sharing one installation between several clusters can cause this error.',
      zh: '请确认节点 keyPath 所指目录中的公钥文件存在且可读。由代理节点启动的节点使用代理节点的 keys 目录；未设置 keyPath 时则为节点自己的 keys 目录。2.00.4 之前的版本中，多个集群共用一个安装目录也会导致该错误。',
    },
  ),
  sign(
    'START-KEYS-DAMAGED',
    'obstacle',
    /Failed to decrypt the (?:given )?message by RSA private key/,
    {
      en: 'The node and the controllers have different RSA key files.',
      zh: '该节点与控制节点的 RSA 密钥文件不一致。',
    },
    {
      en: 'Copy both aclPublic.key and aclPrivate.key from the leader controller’s keys directory (<home directory>/<name>/keys) to the directory that the node’s keyPath names, then start the node again. For a node that an agent starts, that is the agent’s keys directory. Without keyPath, it is the node’s own.',
      zh: '请将 leader 控制节点 <home>/<别名>/keys 目录中的 aclPublic.key 和 aclPrivate.key 一并复制到该节点 keyPath 所指的目录，然后重新启动该节点。由代理节点启动的节点使用代理节点的 keys 目录；未设置 keyPath 时则为节点自己的 keys 目录。',
    },
  ),
  sign(
    'START-KEYS-DAMAGED',
    'obstacle',
    /Failed to decrypt the (?:given )?message by RSA public key/,
    {
      en: 'The RSA key files of the cluster are damaged or do not match.',
      zh: '集群的密钥文件不匹配或已损坏。',
    },
    {
      en: 'Scheduled jobs need these keys, so do not delete them. Copy aclPublic.key and aclPrivate.key from a metadata backup (files/<name>.keys) to the keys directory of each controller or of the standalone server, then restart the cluster. Without a backup, contact DolphinDB support.',
      zh: '定时作业依赖这些密钥，请勿删除。请将元数据备份（files/<别名>.keys）中的 aclPublic.key 和 aclPrivate.key 复制到各控制节点（或单节点）的 keys 目录，再重启集群。若没有备份，请联系 DolphinDB 技术支持。',
    },
  ),
];

/** Messages that only wrap a reason. They apply when the reason is unknown, so they never advise moving files. */
export const wrapperSignatures: Signature[] = [
  sign(
    'START-DATA-NODE-FAILED',
    'fatal',
    /^(?:The ChunkNode failed to initialize with exception|ChunkNode service comes up with the error message):? \[?(.*?)\.?\]?\.?$/,
    {
      en: 'The data node could not initialise its storage. DolphinDB reported: “$1”.',
      zh: '数据节点无法初始化存储：$1。',
    },
    {
      en: 'Fix the cause given in the error message. Do not move the node’s redo logs or metadata files: there is no sign that they are damaged.',
      zh: '请按上述原因处理。请勿移动 redo log 和元数据：没有迹象表明其已损坏。',
    },
  ),
  sign(
    'START-CONTROLLER-FAILED',
    'fatal',
    /Failed to start DFSMaster with the error message:? (.*?)\.?$/,
    { en: 'The metadata service could not start: $1.', zh: '元数据服务无法启动：$1。' },
    {
      en: 'Fix the cause given in the error message. There is no sign that the node’s raft and dfsMeta directories are damaged, so leave them where they are.',
      zh: '请按上述原因处理。请勿移动 raft 和 dfsMeta 目录：没有迹象表明其已损坏。',
    },
  ),
];
