import { onlineSettings } from '@/lib/protocols/dolphindb/online-settings';
import type { Call } from './scan';

const webConsole = 'DolphinDB’s web console calls it (github.com/dolphindb/web).';
const chunkRepair = 'DolphinDB’s tutorial on inconsistent chunks describes it (repair_chunk_status.md).';
const tokenPages = 'The 3.00.6 manual has its page (https://docs.dolphindb.cn/en/Functions/).';
const retentionPage = 'The manual’s page on tiered storage reads it from schema(db).';

/** Functions that DolphinDB's reference does not describe, with the evidence that they exist. */
export const undocumentedFunctions: Record<string, string> = {
  getClusterNodesCfg: webConsole,
  saveClusterNodes: webConsole,
  loadClusterNodesConfigs: webConsole,
  saveClusterNodesConfigs: webConsole,
  reloadClusterConfig: webConsole,
  addAgentToController: webConsole,
  getPluginDir: webConsole,
  getDynamicPublicKey: 'DolphinDB’s Java and C++ clients call it, and the page of isClientAuth names it.',
  getServerLog: webConsole,
  getServerLogLength: webConsole,
  forceCorrectVersionByReplica: chunkRepair,
  updateChunkVersionOnMaster: chunkRepair,
  restoreControllerMetaFromChunkNode:
    'DolphinDB’s manual calls it in the procedure for restoring a controller’s metadata.',
  takeMasterCheckpoint:
    'The support scripts at https://github.com/tradercjz/dsh-dolphindb call it on the controller.',
  listAccessTokens: tokenPages,
  revokeAccessToken: tokenPages,
};

/** Columns that the reference does not name, with the evidence. */
export const undocumentedColumns: Record<string, string> = {
  'schema.retentionHours': retentionPage,
  'schema.retentionDimension': retentionPage,
  'schema.hoursToColdVolume': retentionPage,
  'getGroupAccess.groupName': 'The reference says only “a table”. The web console reads this column.',
  'getGroupAccess.users': 'The reference says only “a table”. The web console reads this column.',
  ...Object.fromEntries(
    ['tokenId', 'userId', 'status', 'createTime', 'expireTime', 'description'].map((column) => [
      `listAccessTokens.${column}`,
      tokenPages,
    ]),
  ),
};

/** Where the reference's signature contradicts its own text, or a newer manual. */
export const correctedSignatures: Record<string, string> = {
  // "If it is unspecified, return all batch jobs."
  getRecentJobs: 'getRecentJobs([n])',
  // The text and the 3.00 manual let the table be left out if the tables share chunks.
  dropPartition:
    'dropPartition(dbHandle, partitionPaths, [tableName], [forceDelete=false], [deleteSchema=false])',
  // https://docs.dolphindb.cn/zh/3.00.6/funcs/r/restoresettings.html
  restoreSettings: 'restoreSettings(fileName, [overwrite=false], [serverVersion])',
};

/** General functions of the language that scripts use. They are checked against the reference, but not on servers. */
export const languageFunctions =
  'addColumn append! count createPartitionedTable database date datehour first hashBucket iif int isNull like min month objByName regexReplace size sleep string sum table tableInsert timestamp'.split(
    ' ',
  );

const each = (names: string, ...counts: number[]): Call[] =>
  names.split(' ').map((name) => ({ name, counts }));

/** For each call site whose function name or arguments are computed, by file: what it can call. */
export const computedCalls: Record<string, Call[][]> = {
  // These pass on what their callers name.
  'lib/protocols/dolphindb/session.ts': [[]],
  'lib/protocols/dolphindb/lent-session.ts': [[]],
  'lib/protocols/dolphindb/batches.ts': [[]],
  'lib/protocols/dolphindb/shared-calls.ts': [[]],
  'lib/cluster/compatibility/queries/watched-session.ts': [[]],
  // The reference omits the third argument of login, which DolphinDB's clients send with RSA.
  'lib/protocols/dolphindb/encrypted-login.ts': [each('login', 2)],
  'lib/protocols/dolphindb/accounts.ts': [
    each('grant deny revoke', 2, 3),
    each('addGroupMember deleteGroupMember', 2),
  ],
  'lib/protocols/dolphindb/database-tree.ts': [each('getClusterDFSTables getClusterDFSDatabases', 0)],
  'lib/protocols/dolphindb/dynamic-config.ts': [
    Object.values(onlineSettings).map(({ setter, leading = [] }) => ({
      name: setter,
      counts: [leading.length + 1],
    })),
    Object.values(onlineSettings).flatMap(({ getter, leading = [] }) =>
      getter ? each(getter, leading.length) : [],
    ),
  ],
  'lib/cluster/installations/sessions/open-node.ts': [[...each('getHomeDir', 0), ...each('getConfig', 1)]],
  'lib/operations/scaling/place-replicas.ts': [each('moveReplicas copyReplicas', 3)],
};
