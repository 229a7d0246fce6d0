import { explainRefId } from './error-codes';
import { ANY_LEVEL, type Explanation, type Signature, sign } from './signature';

/** Older servers write some messages of the error code table without the code. */
function uncoded(refId: string, pattern: RegExp): Signature {
  const { refId: _, ...explanation } = explainRefId(refId) as Explanation;
  return { ...explanation, pattern };
}

const network = (impact: Signature['impact'], pattern: RegExp): Signature =>
  sign(
    'START-NETWORK',
    impact,
    pattern,
    { en: 'Nodes cannot reach each other over the network.', zh: '节点之间网络不通。' },
    {
      en: 'Open the ports of all nodes in the firewalls between the cluster’s hosts.',
      zh: '请在所有主机之间放通各节点端口。',
    },
  );

/** Problems that a node survives. */
export const runtimeSignatures: Signature[] = [
  {
    ...network('obstacle', /^DomainSiteSocketPool::closeConnection.*Connection timed out/),
    levels: ANY_LEVEL,
  },
  // A running node writes this whenever a client disconnects abruptly.
  network('startup', /IO error type 1\b/),
  sign(
    'START-HEARTBEAT',
    'obstacle',
    /UdpSocket::send error code \d+/,
    { en: 'UDP heartbeats are not getting through.', zh: 'UDP 心跳不通。' },
    {
      en: 'Set lanCluster=0 for controllers, agents and nodes.',
      zh: '请在控制节点、代理节点及各节点配置中设置 lanCluster=0。',
    },
  ),
  sign(
    'LOG-HEARTBEAT',
    'runtime',
    /HeartBeatSender exception/i,
    { en: 'The node could not send a heartbeat to the controller.', zh: '节点未能向控制节点发送心跳。' },
    {
      en: 'If the controller was restarting at the time, you can ignore this error. Otherwise, check the network between the hosts.',
      zh: '若当时控制节点正在重启，可忽略此错误；否则请检查主机之间的网络。',
    },
  ),
  sign(
    'LOG-CLIENT-MEMORY',
    'runtime',
    /Java heap space/,
    {
      en: 'A Java client, usually the DolphinDB GUI, ran out of memory. The server is not affected.',
      zh: 'Java 客户端（通常是 DolphinDB GUI）内存不足，与 server 无关。',
    },
    {
      en: 'Assign large query results to a variable instead of displaying them, or limit the rows with `select top`.',
      zh: '请将较大的查询结果赋值给变量，不要直接显示；或用 select top 限制行数。',
    },
  ),
  sign(
    'LOG-PLUGIN-MEMORY',
    'runtime',
    /\[[^\]]{0,40}plugin[^\]]{0,40}\].{0,3}Out of memory/i,
    { en: 'A plugin ran out of memory.', zh: '插件内存不足。' },
    {
      en: 'Load data through the plugin in smaller batches, or raise maxMemSize. If the error recurs, report it to the plugin’s author.',
      zh: '请减少插件单次加载的数据量，或调大 maxMemSize；若反复出现，请反馈给插件开发者。',
    },
  ),
  uncoded('S01052', /ChunkCacheEngine is out of memory|OOM occurs when appending data to the OLAP/),
  sign(
    'LOG-QUERY-MEMORY',
    'obstacle',
    /\bOut of memory\b(?!: Kill)|std::bad_alloc|tcmalloc: allocation failed|^OOM\b|Cannot allocate memory/,
    {
      en: 'The node has reached its memory limit: maxMemSize, or the licence’s limit (8 GB for a community licence).',
      zh: '节点已达到内存上限：maxMemSize 或授权许可的限制（社区版为 8 GB）。',
    },
    {
      en: 'Read fewer partitions and columns at once, or raise maxMemSize as far as the host and licence allow.',
      zh: '请减少单次查询的分区和列，或在主机和授权许可允许的范围内调大 maxMemSize。',
    },
  ),
  {
    ...uncoded('S01009', /(?:^| )(\S+) has gone offline/),
    cause: { en: 'The controller has lost contact with a node: $1.', zh: '控制节点与某节点失去联系：$1。' },
  },
  sign(
    'LOG-NO-CONTROLLER',
    'runtime',
    /<ControllerNotAvail>/,
    {
      en: 'The node cannot reach a controller, or the cluster has no leader controller.',
      zh: '无法连接控制节点，或当前没有 leader。',
    },
    {
      en: 'Start the controllers. More than half of them must be running and able to reach each other.',
      zh: '请启动控制节点：须有半数以上在运行且彼此网络互通。',
    },
  ),
  sign(
    'LOG-REPLICAS-MISSING',
    'runtime',
    /<DataNodeNotAvail>|fewer than the replication factor|No available replica for the chunk|Cannot find any replica information|no replica is available|(?:not enough|insufficient) (?:data ?nodes|replicas)/i,
    {
      en: 'Fewer data nodes are online than dfsReplicationFactor requires, or no replica of a partition can be reached.',
      zh: '在线数据节点数少于 dfsReplicationFactor，或某个分区没有可访问的副本。',
    },
    {
      en: 'Start the data nodes that are down. If all are running, check that no volume was removed, and compare the chunk’s versions in getClusterChunksStatus and getAllChunks. They can differ after an interrupted write.',
      zh: '请启动已停止的数据节点。若所有节点都在运行，请确认没有磁盘卷被移除，并用 getClusterChunksStatus 和 getAllChunks 比较该 chunk 的版本：写入中断后，版本可能不一致。',
    },
  ),
  sign(
    'LOG-NODE-NOT-READY',
    'runtime',
    /<DataNodeNotReady>|The data node \S+ isn't ready for service/,
    {
      en: 'The data node is not ready. It is still loading its metadata or replaying its redo log, or one of these has failed.',
      zh: '数据节点尚未就绪：仍在加载元数据或回放 redo log，或其中某一步已失败。',
    },
    {
      en: 'Wait until the data node’s log shows that startup is complete. If the message keeps coming, read the first errors after the node’s last start.',
      zh: '请等待其日志显示启动完成。若该消息持续出现，请查看节点上次启动后最早的几条错误。',
    },
  ),
  sign(
    'LOG-WEB-ROOT',
    'runtime',
    /^The web path is empty/,
    {
      en: 'The node cannot find the files of DolphinDB’s web interface.',
      zh: '节点找不到 DolphinDB Web 界面的文件。',
    },
    {
      en: 'Restore the server/web directory from the package, or set webRoot to its path.',
      zh: '请从安装包恢复 server/web 目录，或将 webRoot 设为该目录的路径。',
    },
  ),
  {
    ...sign(
      'LOG-HCT',
      'runtime',
      /^Failed to initialize the HCT engine/,
      {
        en: 'Hygon’s hardware encryption (HCT) is not available, so the node encrypts without it.',
        zh: '海光密码技术（HCT）不可用，节点改用默认加密引擎。',
      },
      {
        en: 'On a Hygon host, set the environment variable OPENSSL_ENGINES to the directory of hct.so. On other hosts, remove enableHctEncryption.',
        zh: '海光主机请将环境变量 OPENSSL_ENGINES 设为 hct.so 所在目录；其他主机请删除 enableHctEncryption。',
      },
    ),
    // The manual does not give its level.
    levels: ANY_LEVEL,
  },
  sign(
    'LOG-USER-CALLBACK',
    'runtime',
    /Failed to call (?:create|delete)User callback \[(.*?)\]/,
    {
      en: 'The function view $1 failed when a user was created or deleted.',
      zh: '创建或删除用户时，回调函数视图 $1 执行失败。',
    },
    {
      en: 'Fix the function view that thirdPartyCreateUserCallback or thirdPartyDeleteUserCallback names, and check that the caller may execute it.',
      zh: '请修正 thirdPartyCreateUserCallback 或 thirdPartyDeleteUserCallback 指定的函数视图，并确认调用者有权执行它。',
    },
  ),
  uncoded('S00001', /The feature of publish is not enabled/),
  uncoded('S00002', /<ChunkInTransaction>|has been owned by transaction|locked and in use by transaction/),
  uncoded(
    'S00006',
    /Maximum connections (?:\S+ )?reached|(?:reached|exceed\w*) the max(?:imum)?(?: number of)? connections/i,
  ),
  uncoded('S00010', /The batch job queue has reached its maximum/),
  uncoded('S00013', /^Failed to create a thread/),
  uncoded('S00014', /Incompatible (?:server )?versions?\b/i),
  uncoded('S01007', /Failed to (?:incrementally )?recover chunk/i),
  sign(
    'LOG-ELECTION',
    'runtime',
    /<Raft>.*(?:election timeout|start(?:s|ed)? (?:an )?election|became candidate|lost (?:its )?leader)/i,
    { en: 'The controllers are electing a Raft leader.', zh: '控制节点正在选举 leader。' },
    {
      en: 'If leader elections happen often, check the network and the clocks of the controllers. Also check that raftElectionTick is the same on all controllers.',
      zh: '若频繁出现：请检查控制节点之间的网络与时钟，并确认各控制节点的 raftElectionTick 一致。',
    },
  ),
];

export const stopSignature: Signature = {
  ...sign(
    'START-STOPPED',
    'stop',
    /^(?:Received signal|MainServer shutdown)/,
    { en: 'A user or another program stopped the process.', zh: '进程被用户或其他程序停止。' },
    {
      en: 'Find out who stopped the process (another operator or a service manager), then resume the run.',
      zh: '请查明是谁停止了该进程（其他运维人员或服务管理程序），然后继续执行任务。',
    },
  ),
  levels: ANY_LEVEL,
};
