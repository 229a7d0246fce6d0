-- The whole schema. PostgreSQL databases start at this version.

CREATE TABLE "User" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "email" TEXT COLLATE "C" NOT NULL,
    "emailVerified" BOOLEAN NOT NULL DEFAULT false,
    "image" TEXT COLLATE "C",
    "username" TEXT COLLATE "C",
    "displayUsername" TEXT COLLATE "C",
    "role" TEXT COLLATE "C" NOT NULL DEFAULT 'viewer',
    "disabledAt" TIMESTAMP(3),
    "source" TEXT COLLATE "C" NOT NULL DEFAULT 'local',
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "User_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "ClusterGrant" (
    "userId" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "role" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "ClusterGrant_pkey" PRIMARY KEY ("userId","clusterId")
);

CREATE TABLE "Session" (
    "id" TEXT COLLATE "C" NOT NULL,
    "token" TEXT COLLATE "C" NOT NULL,
    "expiresAt" TIMESTAMP(3) NOT NULL,
    "ipAddress" TEXT COLLATE "C",
    "userAgent" TEXT COLLATE "C",
    "userId" TEXT COLLATE "C" NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "Session_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "Account" (
    "id" TEXT COLLATE "C" NOT NULL,
    "accountId" TEXT COLLATE "C" NOT NULL,
    "providerId" TEXT COLLATE "C" NOT NULL,
    "userId" TEXT COLLATE "C" NOT NULL,
    "accessToken" TEXT COLLATE "C",
    "refreshToken" TEXT COLLATE "C",
    "idToken" TEXT COLLATE "C",
    "accessTokenExpiresAt" TIMESTAMP(3),
    "refreshTokenExpiresAt" TIMESTAMP(3),
    "scope" TEXT COLLATE "C",
    "password" TEXT COLLATE "C",
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "Account_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "Verification" (
    "id" TEXT COLLATE "C" NOT NULL,
    "identifier" TEXT COLLATE "C" NOT NULL,
    "value" TEXT COLLATE "C" NOT NULL,
    "expiresAt" TIMESTAMP(3) NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "Verification_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "SignInProvider" (
    "id" TEXT COLLATE "C" NOT NULL,
    "enabled" BOOLEAN NOT NULL,
    "config" JSON NOT NULL,
    "secretSealed" TEXT COLLATE "C",
    "checkedAt" TIMESTAMP(3),
    "checkError" JSON,

    CONSTRAINT "SignInProvider_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "ExternalIdentity" (
    "id" TEXT COLLATE "C" NOT NULL,
    "subject" TEXT COLLATE "C" NOT NULL,
    "groupNames" JSON NOT NULL,
    "refreshTokenSealed" TEXT COLLATE "C",
    "confirmedAt" TIMESTAMP(3) NOT NULL,
    "removedAt" TIMESTAMP(3),

    CONSTRAINT "ExternalIdentity_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "TwoFactor" (
    "id" TEXT COLLATE "C" NOT NULL,
    "secretSealed" TEXT COLLATE "C" NOT NULL,
    "lastStep" INTEGER NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "TwoFactor_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "RecoveryCode" (
    "id" TEXT COLLATE "C" NOT NULL,
    "userId" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "RecoveryCode_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "SignInThrottle" (
    "key" TEXT COLLATE "C" NOT NULL,
    "failures" INTEGER NOT NULL,
    "blockedUntil" TIMESTAMP(3),
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "SignInThrottle_pkey" PRIMARY KEY ("key")
);

CREATE TABLE "ApiToken" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "hash" TEXT COLLATE "C" NOT NULL,
    "role" TEXT COLLATE "C" NOT NULL,
    "clusterIds" JSON,
    "ownerId" TEXT COLLATE "C" NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "expiresAt" TIMESTAMP(3) NOT NULL,
    "lastUsedAt" TIMESTAMP(3),
    "revokedAt" TIMESTAMP(3),

    CONSTRAINT "ApiToken_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "IdempotencyKey" (
    "tokenId" TEXT COLLATE "C" NOT NULL,
    "key" TEXT COLLATE "C" NOT NULL,
    "fingerprint" TEXT COLLATE "C" NOT NULL,
    "started" JSON NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "IdempotencyKey_pkey" PRIMARY KEY ("tokenId","key")
);

CREATE TABLE "Credential" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "username" TEXT COLLATE "C" NOT NULL,
    "kind" TEXT COLLATE "C" NOT NULL,
    "passwordSealed" TEXT COLLATE "C",
    "privateKeySealed" TEXT COLLATE "C",
    "passphraseSealed" TEXT COLLATE "C",
    "sudo" TEXT COLLATE "C" NOT NULL DEFAULT 'none',
    "sudoPasswordSealed" TEXT COLLATE "C",
    "workAs" TEXT COLLATE "C",
    "addresses" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "ownerId" TEXT COLLATE "C",
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "Credential_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "RejectedLogin" (
    "id" TEXT COLLATE "C" NOT NULL,
    "kind" TEXT COLLATE "C" NOT NULL,
    "scope" TEXT COLLATE "C" NOT NULL,
    "user" TEXT COLLATE "C" NOT NULL,
    "seen" TEXT COLLATE "C" NOT NULL,
    "at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "RejectedLogin_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "NodeCertificate" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "site" TEXT COLLATE "C" NOT NULL,
    "trusted" JSON,
    "offered" JSON,
    "configured" BOOLEAN NOT NULL,

    CONSTRAINT "NodeCertificate_pkey" PRIMARY KEY ("clusterId","site")
);

CREATE TABLE "Host" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "address" TEXT COLLATE "C" NOT NULL,
    "port" INTEGER NOT NULL DEFAULT 22,
    "nodeAddress" TEXT COLLATE "C",
    "viaId" TEXT COLLATE "C",
    "nodePorts" TEXT COLLATE "C" NOT NULL DEFAULT 'direct',
    "credentialId" TEXT COLLATE "C" NOT NULL,
    "hostKey" TEXT COLLATE "C",
    "hostKeyType" TEXT COLLATE "C",
    "facts" JSON,
    "findings" JSON,
    "factsAt" TIMESTAMP(3),
    "lastError" JSON,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "Host_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "Package" (
    "id" TEXT COLLATE "C" NOT NULL,
    "fileName" TEXT COLLATE "C" NOT NULL,
    "image" BOOLEAN NOT NULL DEFAULT false,
    "version" TEXT COLLATE "C" NOT NULL,
    "variant" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "arch" TEXT COLLATE "C" NOT NULL DEFAULT 'x86_64',
    "source" TEXT COLLATE "C" NOT NULL,
    "url" TEXT COLLATE "C",
    "sizeBytes" BIGINT,
    "sha256" TEXT COLLATE "C",
    "contents" JSON,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdBy" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "Package_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "Licence" (
    "id" TEXT COLLATE "C" NOT NULL,
    "fileName" TEXT COLLATE "C" NOT NULL,
    "content" BYTEA NOT NULL,
    "sha256" TEXT COLLATE "C" NOT NULL,
    "client" TEXT COLLATE "C" NOT NULL,
    "expiration" TEXT COLLATE "C" NOT NULL,
    "maxNodes" INTEGER NOT NULL,
    "maxMemoryGb" INTEGER NOT NULL,
    "maxCores" INTEGER NOT NULL,
    "details" JSON NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdBy" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "Licence_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "Cluster" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "spec" JSON NOT NULL,
    "installDir" TEXT COLLATE "C" NOT NULL DEFAULT '/opt/dolphindb',
    "deployedAt" TIMESTAMP(3),
    "packageId" TEXT COLLATE "C",
    "licenceId" TEXT COLLATE "C",
    "consoleUser" TEXT COLLATE "C" NOT NULL DEFAULT 'admin',
    "consolePasswordSealed" TEXT COLLATE "C",
    "nextPasswordSealed" TEXT COLLATE "C",
    "consoleAddresses" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "ownAccounts" BOOLEAN NOT NULL DEFAULT false,
    "disabledAccounts" JSON,
    "progress" JSON,
    "revision" INTEGER NOT NULL DEFAULT 0,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdBy" TEXT COLLATE "C" NOT NULL,
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "Cluster_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "ClusterHost" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "hostId" TEXT COLLATE "C" NOT NULL,
    "position" INTEGER NOT NULL,

    CONSTRAINT "ClusterHost_pkey" PRIMARY KEY ("clusterId","hostId")
);

CREATE TABLE "Installation" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "hostId" TEXT COLLATE "C" NOT NULL,
    "number" INTEGER NOT NULL,
    "dir" TEXT COLLATE "C" NOT NULL,
    "places" JSON,
    "controller" TEXT COLLATE "C",
    "agent" TEXT COLLATE "C",
    "start" JSON,
    "watchedOnly" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "Installation_pkey" PRIMARY KEY ("clusterId","hostId","number")
);

CREATE TABLE "NodeLaunch" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "hostId" TEXT COLLATE "C" NOT NULL,
    "alias" TEXT COLLATE "C" NOT NULL,
    "recordSealed" TEXT COLLATE "C" NOT NULL,
    "recordedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "NodeLaunch_pkey" PRIMARY KEY ("clusterId","hostId","alias")
);

CREATE TABLE "Run" (
    "id" TEXT COLLATE "C" NOT NULL,
    "kind" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "status" TEXT COLLATE "C" NOT NULL DEFAULT 'queued',
    "lane" TEXT COLLATE "C" NOT NULL DEFAULT 'exclusive',
    "plan" JSON NOT NULL,
    "requestedBy" TEXT COLLATE "C" NOT NULL,
    "requestedById" TEXT COLLATE "C",
    "cancelRequestedAt" TIMESTAMP(3),
    "cancelRequestedBy" TEXT COLLATE "C",
    "wish" TEXT COLLATE "C",
    "wishBy" TEXT COLLATE "C",
    "lostNodes" JSON,
    "error" JSON,
    "attempt" INTEGER NOT NULL DEFAULT 1,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "startedAt" TIMESTAMP(3),
    "endedAt" TIMESTAMP(3),

    CONSTRAINT "Run_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "RunStep" (
    "runId" TEXT COLLATE "C" NOT NULL,
    "key" TEXT COLLATE "C" NOT NULL,
    "position" INTEGER NOT NULL,
    "stageKey" TEXT COLLATE "C" NOT NULL,
    "status" TEXT COLLATE "C" NOT NULL DEFAULT 'pending',
    "attempt" INTEGER NOT NULL DEFAULT 0,
    "error" JSON,
    "startedAt" TIMESTAMP(3),
    "endedAt" TIMESTAMP(3),

    CONSTRAINT "RunStep_pkey" PRIMARY KEY ("runId","key")
);

CREATE TABLE "RunLog" (
    "runId" TEXT COLLATE "C" NOT NULL,
    "seq" INTEGER NOT NULL,
    "stepKey" TEXT COLLATE "C",
    "stream" TEXT COLLATE "C" NOT NULL,
    "text" TEXT COLLATE "C" NOT NULL,
    "zh" TEXT COLLATE "C",
    "at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "RunLog_pkey" PRIMARY KEY ("runId","seq")
);

CREATE TABLE "ChangePolicy" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "rules" JSON NOT NULL,
    "unlockedUntil" TIMESTAMP(3),

    CONSTRAINT "ChangePolicy_pkey" PRIMARY KEY ("clusterId")
);

CREATE TABLE "ChangeRequest" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "operation" TEXT COLLATE "C" NOT NULL,
    "title" JSON NOT NULL,
    "state" TEXT COLLATE "C" NOT NULL,
    "payloadSealed" TEXT COLLATE "C",
    "reviewed" JSON NOT NULL,
    "note" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "requester" JSON NOT NULL,
    "approver" JSON,
    "approvedAt" TIMESTAMP(3),
    "closedBy" TEXT COLLATE "C",
    "comment" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "override" JSON,
    "startAt" TIMESTAMP(3),
    "expiresAt" TIMESTAMP(3) NOT NULL,
    "runId" TEXT COLLATE "C",
    "error" JSON,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "endedAt" TIMESTAMP(3),

    CONSTRAINT "ChangeRequest_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "AuditEntry" (
    "id" SERIAL NOT NULL,
    "at" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "userId" TEXT COLLATE "C",
    "userName" TEXT COLLATE "C" NOT NULL,
    "address" TEXT COLLATE "C",
    "action" TEXT COLLATE "C" NOT NULL,
    "objectType" TEXT COLLATE "C",
    "objectId" TEXT COLLATE "C",
    "objectName" TEXT COLLATE "C",
    "outcome" TEXT COLLATE "C" NOT NULL,
    "details" JSON,

    CONSTRAINT "AuditEntry_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "SyslogReceiver" (
    "id" TEXT COLLATE "C" NOT NULL,
    "enabled" BOOLEAN NOT NULL,
    "host" TEXT COLLATE "C" NOT NULL,
    "port" INTEGER NOT NULL,
    "tls" BOOLEAN NOT NULL,
    "ca" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "clientCert" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "clientKeySealed" TEXT COLLATE "C",
    "sentId" INTEGER NOT NULL,
    "unfinished" JSON NOT NULL,
    "lastSentAt" TIMESTAMP(3),
    "lastError" TEXT COLLATE "C",

    CONSTRAINT "SyslogReceiver_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "Setting" (
    "key" TEXT COLLATE "C" NOT NULL,
    "value" JSON NOT NULL,
    "updatedAt" TIMESTAMP(3) NOT NULL,
    "updatedBy" TEXT COLLATE "C",

    CONSTRAINT "Setting_pkey" PRIMARY KEY ("key")
);

CREATE TABLE "NodeSample" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "alias" TEXT COLLATE "C" NOT NULL,
    "resolutionS" INTEGER NOT NULL,
    "at" INTEGER NOT NULL,
    "figures" JSON NOT NULL,

    CONSTRAINT "NodeSample_pkey" PRIMARY KEY ("clusterId","alias","resolutionS","at")
);

CREATE TABLE "ConfigRevision" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "number" INTEGER NOT NULL,
    "kind" TEXT COLLATE "C" NOT NULL,
    "status" TEXT COLLATE "C" NOT NULL DEFAULT 'pending',
    "documents" JSON NOT NULL,
    "changes" JSON NOT NULL,
    "restart" JSON NOT NULL,
    "note" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "author" TEXT COLLATE "C" NOT NULL,
    "authorId" TEXT COLLATE "C",
    "revertOf" INTEGER,
    "runId" TEXT COLLATE "C",
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "appliedAt" TIMESTAMP(3),

    CONSTRAINT "ConfigRevision_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "RestartMark" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "alias" TEXT COLLATE "C" NOT NULL,
    "revision" INTEGER NOT NULL,
    "since" TIMESTAMP(3) NOT NULL,
    "waitingSince" TIMESTAMP(3),
    "startedWith" INTEGER,
    "open" JSON,

    CONSTRAINT "RestartMark_pkey" PRIMARY KEY ("clusterId","alias")
);

CREATE TABLE "ConfigDrift" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "checkedAt" TIMESTAMP(3) NOT NULL,
    "items" JSON NOT NULL,
    "problems" JSON NOT NULL,

    CONSTRAINT "ConfigDrift_pkey" PRIMARY KEY ("clusterId")
);

CREATE TABLE "CompatibilityCheck" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "report" JSON NOT NULL,

    CONSTRAINT "CompatibilityCheck_pkey" PRIMARY KEY ("clusterId")
);

CREATE TABLE "ReplicaCheck" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "dueAt" TIMESTAMP(3) NOT NULL,
    "report" JSON NOT NULL,

    CONSTRAINT "ReplicaCheck_pkey" PRIMARY KEY ("clusterId")
);

CREATE TABLE "RebalanceBatch" (
    "runId" TEXT COLLATE "C" NOT NULL,
    "number" INTEGER NOT NULL,
    "moves" JSON NOT NULL,

    CONSTRAINT "RebalanceBatch_pkey" PRIMARY KEY ("runId","number")
);

CREATE TABLE "Alert" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C",
    "rule" TEXT COLLATE "C" NOT NULL,
    "subject" TEXT COLLATE "C" NOT NULL,
    "severity" TEXT COLLATE "C" NOT NULL,
    "message" JSON NOT NULL,
    "seen" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "raisedAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "clearedAt" TIMESTAMP(3),
    "acknowledgedAt" TIMESTAMP(3),
    "acknowledgedBy" TEXT COLLATE "C",
    "withheld" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "Alert_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "AlertRule" (
    "kind" TEXT COLLATE "C" NOT NULL,
    "enabled" BOOLEAN NOT NULL,
    "severity" TEXT COLLATE "C" NOT NULL,
    "threshold" DOUBLE PRECISION,
    "forS" INTEGER NOT NULL,
    "clearS" INTEGER NOT NULL,
    "updatedAt" TIMESTAMP(3) NOT NULL,
    "updatedBy" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "AlertRule_pkey" PRIMARY KEY ("kind")
);

CREATE TABLE "LogPattern" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "text" TEXT COLLATE "C" NOT NULL,
    "isRegex" BOOLEAN NOT NULL,
    "severity" TEXT COLLATE "C" NOT NULL,
    "enabled" BOOLEAN NOT NULL,
    "clusterId" TEXT COLLATE "C",
    "nodes" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "updatedBy" TEXT COLLATE "C" NOT NULL DEFAULT '',

    CONSTRAINT "LogPattern_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "LogWatch" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "state" JSON NOT NULL,

    CONSTRAINT "LogWatch_pkey" PRIMARY KEY ("clusterId")
);

CREATE TABLE "AlertChannel" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "kind" TEXT COLLATE "C" NOT NULL,
    "enabled" BOOLEAN NOT NULL DEFAULT true,
    "severity" TEXT COLLATE "C" NOT NULL DEFAULT 'warning',
    "language" TEXT COLLATE "C" NOT NULL DEFAULT 'en',
    "config" JSON NOT NULL,
    "secretSealed" TEXT COLLATE "C",
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "updatedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "AlertChannel_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "Announcement" (
    "id" TEXT COLLATE "C" NOT NULL,
    "channelId" TEXT COLLATE "C" NOT NULL,
    "content" JSON NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "nextAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "deliveredAt" TIMESTAMP(3),
    "givenUpAt" TIMESTAMP(3),
    "lastError" TEXT COLLATE "C",

    CONSTRAINT "Announcement_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "AlertSilence" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C",
    "rule" TEXT COLLATE "C",
    "subject" TEXT COLLATE "C",
    "reason" TEXT COLLATE "C" NOT NULL,
    "createdBy" TEXT COLLATE "C" NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "endsAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "AlertSilence_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "AlertDelivery" (
    "id" TEXT COLLATE "C" NOT NULL,
    "alertId" TEXT COLLATE "C" NOT NULL,
    "channelId" TEXT COLLATE "C" NOT NULL,
    "event" TEXT COLLATE "C" NOT NULL,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "nextAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "deliveredAt" TIMESTAMP(3),
    "givenUpAt" TIMESTAMP(3),
    "lastError" TEXT COLLATE "C",

    CONSTRAINT "AlertDelivery_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "Backup" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "runId" TEXT COLLATE "C",
    "kind" TEXT COLLATE "C" NOT NULL,
    "consistency" TEXT COLLATE "C" NOT NULL,
    "version" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "places" JSON NOT NULL,
    "sizeBytes" BIGINT NOT NULL,
    "note" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdBy" TEXT COLLATE "C" NOT NULL,
    "createdById" TEXT COLLATE "C",
    "verification" JSON,

    CONSTRAINT "Backup_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "BackupPolicy" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "enabled" BOOLEAN NOT NULL DEFAULT true,
    "selection" JSON NOT NULL,
    "includeSettings" BOOLEAN NOT NULL DEFAULT true,
    "nodeAlias" TEXT COLLATE "C" NOT NULL,
    "directory" TEXT COLLATE "C" NOT NULL,
    "cron" TEXT COLLATE "C",
    "timeZone" TEXT COLLATE "C" NOT NULL,
    "nextBackupAt" TIMESTAMP(3),
    "keepDaily" INTEGER NOT NULL,
    "keepWeekly" INTEGER NOT NULL,
    "keepMonthly" INTEGER NOT NULL,
    "drillCron" TEXT COLLATE "C",
    "nextDrillAt" TIMESTAMP(3),
    "offsiteTargetId" TEXT COLLATE "C",
    "lastRunId" TEXT COLLATE "C",
    "startError" JSON,
    "scheduledSince" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdBy" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "BackupPolicy_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "RestorePoint" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "policyId" TEXT COLLATE "C",
    "runId" TEXT COLLATE "C",
    "status" TEXT COLLATE "C" NOT NULL DEFAULT 'verified',
    "hostId" TEXT COLLATE "C" NOT NULL,
    "nodeAlias" TEXT COLLATE "C" NOT NULL,
    "path" TEXT COLLATE "C" NOT NULL,
    "serverVersion" TEXT COLLATE "C" NOT NULL,
    "databases" JSON NOT NULL,
    "hasSettings" BOOLEAN NOT NULL,
    "manifestSha256" TEXT COLLATE "C" NOT NULL,
    "sizeBytes" BIGINT NOT NULL,
    "newBytes" BIGINT NOT NULL,
    "pinned" BOOLEAN NOT NULL DEFAULT false,
    "takenAt" TIMESTAMP(3) NOT NULL,
    "createdBy" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "RestorePoint_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "OffsiteTarget" (
    "id" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "location" JSON NOT NULL,
    "secretSealed" TEXT COLLATE "C",
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "OffsiteTarget_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "OffsiteCopy" (
    "id" TEXT COLLATE "C" NOT NULL,
    "targetId" TEXT COLLATE "C" NOT NULL,
    "policyId" TEXT COLLATE "C" NOT NULL,
    "pointId" TEXT COLLATE "C" NOT NULL,
    "policyName" TEXT COLLATE "C" NOT NULL,
    "sourceClusterId" TEXT COLLATE "C" NOT NULL,
    "sourceName" TEXT COLLATE "C" NOT NULL,
    "serverVersion" TEXT COLLATE "C" NOT NULL,
    "databases" JSON NOT NULL,
    "hasSettings" BOOLEAN NOT NULL,
    "manifestSha256" TEXT COLLATE "C" NOT NULL,
    "sizeBytes" BIGINT NOT NULL,
    "takenAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "OffsiteCopy_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "OffsiteAttempt" (
    "policyId" TEXT COLLATE "C" NOT NULL,
    "targetId" TEXT COLLATE "C" NOT NULL,
    "pointId" TEXT COLLATE "C" NOT NULL,
    "runId" TEXT COLLATE "C",
    "error" JSON,
    "at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "OffsiteAttempt_pkey" PRIMARY KEY ("policyId")
);

CREATE TABLE "RestoreDrill" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "policyId" TEXT COLLATE "C",
    "restorePointId" TEXT COLLATE "C",
    "runId" TEXT COLLATE "C",
    "databases" JSON NOT NULL,
    "status" TEXT COLLATE "C" NOT NULL DEFAULT 'running',
    "report" JSON,
    "startedAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "endedAt" TIMESTAMP(3),

    CONSTRAINT "RestoreDrill_pkey" PRIMARY KEY ("id")
);

CREATE TABLE "KnownDatabases" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "databases" JSON NOT NULL,
    "checkedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "KnownDatabases_pkey" PRIMARY KEY ("clusterId")
);

CREATE TABLE "Upgrade" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "method" TEXT COLLATE "C" NOT NULL,
    "state" TEXT COLLATE "C" NOT NULL DEFAULT 'running',
    "runId" TEXT COLLATE "C" NOT NULL,
    "rollbackRunId" TEXT COLLATE "C",
    "backupId" TEXT COLLATE "C" NOT NULL,
    "fromPackageId" TEXT COLLATE "C",
    "fromVersion" TEXT COLLATE "C" NOT NULL,
    "fromVariant" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "toPackageId" TEXT COLLATE "C" NOT NULL,
    "toVersion" TEXT COLLATE "C" NOT NULL,
    "toVariant" TEXT COLLATE "C" NOT NULL DEFAULT '',
    "findings" JSON NOT NULL,
    "settings" JSON NOT NULL,
    "dataBefore" JSON,
    "dataAfter" JSON,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdBy" TEXT COLLATE "C" NOT NULL,
    "endedAt" TIMESTAMP(3),
    "endedBy" TEXT COLLATE "C",

    CONSTRAINT "Upgrade_pkey" PRIMARY KEY ("id")
);

CREATE UNIQUE INDEX "User_email_key" ON "User"("email");

CREATE UNIQUE INDEX "User_username_key" ON "User"("username");

CREATE UNIQUE INDEX "Session_token_key" ON "Session"("token");

CREATE INDEX "Verification_identifier_idx" ON "Verification"("identifier");

CREATE UNIQUE INDEX "ExternalIdentity_subject_key" ON "ExternalIdentity"("subject");

CREATE UNIQUE INDEX "ApiToken_hash_key" ON "ApiToken"("hash");

CREATE INDEX "ApiToken_ownerId_idx" ON "ApiToken"("ownerId");

CREATE INDEX "IdempotencyKey_createdAt_idx" ON "IdempotencyKey"("createdAt");

CREATE UNIQUE INDEX "Credential_name_key" ON "Credential"("name");

CREATE UNIQUE INDEX "Host_name_key" ON "Host"("name");

CREATE UNIQUE INDEX "Host_address_port_key" ON "Host"("address", "port");

CREATE UNIQUE INDEX "Package_fileName_source_key" ON "Package"("fileName", "source");

CREATE UNIQUE INDEX "Licence_sha256_key" ON "Licence"("sha256");

CREATE UNIQUE INDEX "Cluster_name_key" ON "Cluster"("name");

CREATE INDEX "Run_clusterId_createdAt_idx" ON "Run"("clusterId", "createdAt");

CREATE INDEX "ChangeRequest_state_idx" ON "ChangeRequest"("state");

CREATE INDEX "ChangeRequest_clusterId_createdAt_idx" ON "ChangeRequest"("clusterId", "createdAt");

CREATE INDEX "AuditEntry_at_idx" ON "AuditEntry"("at");

CREATE INDEX "AuditEntry_action_idx" ON "AuditEntry"("action");

CREATE INDEX "AuditEntry_objectId_idx" ON "AuditEntry"("objectId");

CREATE INDEX "NodeSample_resolutionS_at_idx" ON "NodeSample"("resolutionS", "at");

CREATE UNIQUE INDEX "ConfigRevision_clusterId_number_key" ON "ConfigRevision"("clusterId", "number");

CREATE INDEX "Alert_clearedAt_idx" ON "Alert"("clearedAt");

CREATE INDEX "Alert_clusterId_raisedAt_idx" ON "Alert"("clusterId", "raisedAt");

CREATE UNIQUE INDEX "AlertChannel_name_key" ON "AlertChannel"("name");

CREATE INDEX "Announcement_deliveredAt_givenUpAt_nextAt_idx" ON "Announcement"("deliveredAt", "givenUpAt", "nextAt");

CREATE INDEX "AlertSilence_endsAt_idx" ON "AlertSilence"("endsAt");

CREATE INDEX "AlertDelivery_deliveredAt_givenUpAt_nextAt_idx" ON "AlertDelivery"("deliveredAt", "givenUpAt", "nextAt");

CREATE INDEX "Backup_clusterId_createdAt_idx" ON "Backup"("clusterId", "createdAt");

CREATE UNIQUE INDEX "BackupPolicy_clusterId_name_key" ON "BackupPolicy"("clusterId", "name");

CREATE INDEX "RestorePoint_clusterId_takenAt_idx" ON "RestorePoint"("clusterId", "takenAt");

CREATE INDEX "RestorePoint_policyId_takenAt_idx" ON "RestorePoint"("policyId", "takenAt");

CREATE UNIQUE INDEX "OffsiteTarget_name_key" ON "OffsiteTarget"("name");

CREATE INDEX "OffsiteCopy_sourceClusterId_takenAt_idx" ON "OffsiteCopy"("sourceClusterId", "takenAt");

CREATE UNIQUE INDEX "OffsiteCopy_targetId_policyId_pointId_key" ON "OffsiteCopy"("targetId", "policyId", "pointId");

CREATE INDEX "RestoreDrill_clusterId_startedAt_idx" ON "RestoreDrill"("clusterId", "startedAt");

CREATE INDEX "Upgrade_clusterId_createdAt_idx" ON "Upgrade"("clusterId", "createdAt");

ALTER TABLE "ClusterGrant" ADD CONSTRAINT "ClusterGrant_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ClusterGrant" ADD CONSTRAINT "ClusterGrant_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Session" ADD CONSTRAINT "Session_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Account" ADD CONSTRAINT "Account_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ExternalIdentity" ADD CONSTRAINT "ExternalIdentity_id_fkey" FOREIGN KEY ("id") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "TwoFactor" ADD CONSTRAINT "TwoFactor_id_fkey" FOREIGN KEY ("id") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RecoveryCode" ADD CONSTRAINT "RecoveryCode_userId_fkey" FOREIGN KEY ("userId") REFERENCES "TwoFactor"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ApiToken" ADD CONSTRAINT "ApiToken_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "IdempotencyKey" ADD CONSTRAINT "IdempotencyKey_tokenId_fkey" FOREIGN KEY ("tokenId") REFERENCES "ApiToken"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "NodeCertificate" ADD CONSTRAINT "NodeCertificate_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Host" ADD CONSTRAINT "Host_viaId_fkey" FOREIGN KEY ("viaId") REFERENCES "Host"("id") ON DELETE RESTRICT ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Host" ADD CONSTRAINT "Host_credentialId_fkey" FOREIGN KEY ("credentialId") REFERENCES "Credential"("id") ON DELETE RESTRICT ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Cluster" ADD CONSTRAINT "Cluster_packageId_fkey" FOREIGN KEY ("packageId") REFERENCES "Package"("id") ON DELETE SET NULL ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Cluster" ADD CONSTRAINT "Cluster_licenceId_fkey" FOREIGN KEY ("licenceId") REFERENCES "Licence"("id") ON DELETE SET NULL ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ClusterHost" ADD CONSTRAINT "ClusterHost_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ClusterHost" ADD CONSTRAINT "ClusterHost_hostId_fkey" FOREIGN KEY ("hostId") REFERENCES "Host"("id") ON DELETE RESTRICT ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Installation" ADD CONSTRAINT "Installation_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Installation" ADD CONSTRAINT "Installation_hostId_fkey" FOREIGN KEY ("hostId") REFERENCES "Host"("id") ON DELETE RESTRICT ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "NodeLaunch" ADD CONSTRAINT "NodeLaunch_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Run" ADD CONSTRAINT "Run_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RunStep" ADD CONSTRAINT "RunStep_runId_fkey" FOREIGN KEY ("runId") REFERENCES "Run"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RunLog" ADD CONSTRAINT "RunLog_runId_fkey" FOREIGN KEY ("runId") REFERENCES "Run"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ChangePolicy" ADD CONSTRAINT "ChangePolicy_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ChangeRequest" ADD CONSTRAINT "ChangeRequest_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "NodeSample" ADD CONSTRAINT "NodeSample_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ConfigRevision" ADD CONSTRAINT "ConfigRevision_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RestartMark" ADD CONSTRAINT "RestartMark_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ConfigDrift" ADD CONSTRAINT "ConfigDrift_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "CompatibilityCheck" ADD CONSTRAINT "CompatibilityCheck_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "ReplicaCheck" ADD CONSTRAINT "ReplicaCheck_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RebalanceBatch" ADD CONSTRAINT "RebalanceBatch_runId_fkey" FOREIGN KEY ("runId") REFERENCES "Run"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Alert" ADD CONSTRAINT "Alert_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "LogPattern" ADD CONSTRAINT "LogPattern_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "LogWatch" ADD CONSTRAINT "LogWatch_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Announcement" ADD CONSTRAINT "Announcement_channelId_fkey" FOREIGN KEY ("channelId") REFERENCES "AlertChannel"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "AlertSilence" ADD CONSTRAINT "AlertSilence_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "AlertDelivery" ADD CONSTRAINT "AlertDelivery_alertId_fkey" FOREIGN KEY ("alertId") REFERENCES "Alert"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "AlertDelivery" ADD CONSTRAINT "AlertDelivery_channelId_fkey" FOREIGN KEY ("channelId") REFERENCES "AlertChannel"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Backup" ADD CONSTRAINT "Backup_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "BackupPolicy" ADD CONSTRAINT "BackupPolicy_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RestorePoint" ADD CONSTRAINT "RestorePoint_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RestorePoint" ADD CONSTRAINT "RestorePoint_policyId_fkey" FOREIGN KEY ("policyId") REFERENCES "BackupPolicy"("id") ON DELETE SET NULL ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "OffsiteCopy" ADD CONSTRAINT "OffsiteCopy_targetId_fkey" FOREIGN KEY ("targetId") REFERENCES "OffsiteTarget"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RestoreDrill" ADD CONSTRAINT "RestoreDrill_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "KnownDatabases" ADD CONSTRAINT "KnownDatabases_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Upgrade" ADD CONSTRAINT "Upgrade_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;
CREATE UNIQUE INDEX "Run_one_active_per_cluster" ON "Run"("clusterId") WHERE "status" IN ('queued', 'running', 'cancelling') AND "lane" <> 'background';
CREATE UNIQUE INDEX "Run_one_background_per_cluster" ON "Run"("clusterId") WHERE "status" IN ('queued', 'running', 'cancelling') AND "lane" <> 'urgent';
