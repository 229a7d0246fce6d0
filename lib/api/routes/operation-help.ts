const nodes = '`aliases` lists the nodes. Without it, the operation applies to the whole cluster.';
const hosts = '`hostIds` lists the hosts. Without it, the operation applies to all hosts of the cluster.';
const backup = '`id` is the id of a backup.';
const point = '`pointId` is the id of a restore point.';
const upgrade = '`upgradeId` is the id of an upgrade.';

/** The summary and input notes of each operation. An operation that is missing here is still served, under its name. */
export const operationHelp: Record<string, [summary: string, input?: string]> = {
  deploy: [
    'Deploy a draft',
    '`until` is the last wizard step to carry out. `password` replaces DolphinDB’s default admin password.',
  ],
  start: ['Start nodes', nodes],
  stop: ['Stop nodes', nodes],
  restart: ['Restart nodes together', nodes],
  'rolling-restart': ['Restart nodes one at a time', nodes],
  configure: [
    'Change parameters in config files',
    'Read the files from `/clusters/{clusterId}/config`. For each file that you change, send its `key`, the whole new `text`, and the `hash` that you read as `baseHash`. Parameters of data and compute nodes are in `cluster.cfg`. A secret set to `***` keeps its value. With `restart: "rolling"`, the run restarts the affected nodes one at a time. With `online: true`, it also sets values on running nodes where DolphinDB allows that.',
  ],
  'set-online': ['Set a parameter on running nodes without changing files'],
  setup: ['Add, remove or move nodes'],
  'move-finalize': ['Delete the old copies of moved nodes'],
  'restore-replicas': ['Recreate missing replicas'],
  'repair-replicas': [
    'Repair bad replicas',
    '`chunkIds` lists the chunks. `keep` names the node whose replica stays where row counts differ.',
  ],
  rebalance: [
    'Even out the data on the data nodes',
    '`batchSize` is the number of replicas between two pause points.',
  ],
  licence: ['Replace the licence', '`licenceId` is an id from `/licences`.'],
  backup: [
    'Back up metadata and configuration',
    '`mode` is `stop` to stop the cluster for the backup, `stopped` if it is already stopped, or `running`. `programs` includes the binaries.',
  ],
  'verify-backup': ['Verify a metadata backup', `${backup} \`how: "proof"\` makes a test restore.`],
  'delete-backup': ['Delete a metadata backup', backup],
  restore: ['Restore metadata or configuration from a backup', backup],
  'table-backup': ['Back up tables', '`policyId` is the id of a backup policy.'],
  'delete-restore-point': ['Delete a restore point', point],
  'table-restore': [
    'Restore tables from a restore point',
    `${point} \`database\`, \`table\` and \`partitions\` narrow what is restored. Without \`newDatabase\` or \`newTable\`, the restore replaces the current data. \`sourceClusterId\` names another cluster that has the restore point.`,
  ],
  'restore-drill': ['Test a restore point in a scratch database', point],
  'offsite-copy': [
    'Copy a restore point off-site',
    `${point} \`targetId\` is the \`offsiteTargetId\` of a backup policy.`,
  ],
  'offsite-fetch': [
    'Download an off-site copy as a restore point',
    '`copyId` is an id from `/offsite-copies`.',
  ],
  'services-install': ['Install systemd services', hosts],
  'services-enable': ['Enable systemd services', hosts],
  'services-disable': ['Disable systemd services', hosts],
  'services-remove': ['Remove systemd services', hosts],
  upgrade: ['Upgrade DolphinDB', '`packageId` is an id from `/packages`.'],
  'continue-upgrade': ['Replan the remaining steps of an upgrade', upgrade],
  'upgrade-rollback': ['Roll back an upgrade', upgrade],
  'upgrade-finalize': ['Finalize an upgrade', upgrade],
  'upgrade-end': ['Close an upgrade without rollback', upgrade],
};
