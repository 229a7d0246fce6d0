// What a restore of Deck does with each table. A model, or a column beside a setting, that is missing here does not compile.
import type { Prisma } from '@/lib/platform/db/generated/client';
import type { TableName } from '../tables';
import {
  cluster,
  credential,
  host,
  launchDecision,
  nodeCertificate,
  signInProvider,
  syslogReceiver,
} from './access';
import {
  acceptedRisk,
  alertChannel,
  alertRule,
  alertSilence,
  clusterThreshold,
  logPattern,
  reportSchedule,
} from './alerts';
import { backupPolicy, checkWaiver, offsiteTarget, restorePoint } from './backups';
import { carried, plain } from './choices';
import type { Column, Field, Table } from './types';

/** Compared column by column, in this order: a table comes after those that it refers to. */
export const comparedTables = {
  Cluster: cluster,
  Credential: credential,
  Host: host,
  NodeCertificate: nodeCertificate,
  LaunchDecision: launchDecision,
  SyslogReceiver: syslogReceiver,
  AlertRule: alertRule,
  ClusterThreshold: clusterThreshold,
  LogPattern: logPattern,
  AlertChannel: alertChannel,
  AlertSilence: alertSilence,
  AcceptedRisk: acceptedRisk,
  CheckWaiver: checkWaiver,
  ReportSchedule: reportSchedule,
  OffsiteTarget: offsiteTarget,
  BackupPolicy: backupPolicy,
  RestorePoint: restorePoint,
} satisfies Partial<Record<TableName, Table>>;

type OtherModels = {
  [Model in Exclude<Prisma.ModelName, keyof typeof comparedTables>]:
    | 'plain'
    | 'carried'
    | Record<Column<Model>, Field>;
};

export const otherModels: OtherModels = {
  SignInProvider: signInProvider.fields,
  User: {
    ...carried('role', 'disabledAt'),
    ...plain('id', 'name', 'email', 'emailVerified', 'image', 'username', 'displayUsername', 'source'),
    ...plain('createdAt', 'updatedAt'),
  },
  ClusterGrant: { ...carried('role'), ...plain('userId', 'clusterId') },
  Account: {
    ...carried('password'),
    ...plain('id', 'accountId', 'providerId', 'userId', 'accessToken', 'refreshToken', 'idToken'),
    ...plain('accessTokenExpiresAt', 'refreshTokenExpiresAt', 'scope', 'createdAt', 'updatedAt'),
  },
  ExternalIdentity: {
    ...carried('groupNames', 'refreshTokenSealed', 'confirmedAt', 'removedAt', 'lostAt', 'lostReason'),
    ...plain('id', 'subject'),
  },
  TwoFactor: { ...carried('id', 'secretSealed', 'lastStep', 'createdAt') },
  RecoveryCode: { ...carried('id', 'userId') },
  // A token cannot be edited, only revoked.
  ApiToken: {
    ...carried('revokedAt'),
    ...plain('id', 'name', 'hash', 'role', 'clusterIds', 'ownerId', 'createdAt', 'expiresAt'),
    ...plain('lastUsedAt', 'runsScripts'),
  },
  ChangePolicy: { ...carried('rules', 'unlockedUntil'), ...plain('clusterId') },
  ChangeRequest: {
    ...carried('state', 'payloadSealed', 'approver', 'closedBy', 'comment', 'error', 'endedAt'),
    ...plain('id', 'clusterId', 'operation', 'title', 'reviewed', 'note', 'requester', 'approvedAt'),
    ...plain('override', 'startAt', 'expiresAt', 'runId', 'createdAt'),
  },
  // See keys.ts.
  Setting: { ...carried('value'), ...plain('key', 'updatedAt', 'updatedBy') },
  Installation: {
    ...plain('clusterId', 'hostId', 'number', 'dir', 'places', 'controller', 'agent', 'start'),
    ...plain('watchedOnly'),
  },
  // All sessions and unfinished sign-ins end, and the audit log continues.
  ...carried('Session', 'Verification', 'AuditEntry'),
  // A run that has ended since is cancelled.
  ...carried('Run', 'RunStep'),
  // These hold no setting, only uploads, history and what Deck has observed.
  ...plain('SignInThrottle', 'IdempotencyKey', 'RejectedLogin', 'Package', 'Licence', 'PluginFile'),
  ...plain('ClusterHost', 'NodeLaunch', 'RunObservation', 'NodeData', 'NodeWork', 'StreamWatch'),
  ...plain('RunLog', 'AuditRange', 'NodeSample', 'MetricBlock', 'ConfigRevision'),
  ...plain('RestartMark', 'ConfigDrift', 'CompatibilityCheck', 'ReplicaCheck', 'RebalanceBatch'),
  ...plain('Alert', 'AlertIncident', 'LogWatch', 'Announcement', 'AlertDelivery', 'Backup', 'ScrubCursor'),
  ...plain('OffsiteBadFile', 'OffsiteCopy', 'OffsiteAttempt', 'RestoreDrill', 'KnownDatabases'),
  ...plain('Upgrade', 'ServerMove', 'Inspection', 'ServiceCheck', 'HealthReport', 'StackTrace'),
};
