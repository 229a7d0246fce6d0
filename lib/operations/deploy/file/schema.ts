import { z } from 'zod';
import { ClusterEnvironment, ClusterName } from '@/lib/cluster/records/schemas';
import { databaseRule, fingerprintRule } from '@/lib/core/input/patterns';
import { expecting } from '@/lib/core/input/rule';
import { LayoutFields } from '@/lib/core/topology/read-spec';
import { NodeSetting, NodeSpec } from '@/lib/core/topology/spec';
import { DeployOptions } from '../options/schema';

/** Holds the administrator password unless the file names another source. */
export const PASSWORD_VARIABLE = 'DECK_ADMIN_PASSWORD';

const Word = z.string().min(1).max(1000);
const Sha256 = z.string().regex(
  /^[0-9a-fA-F]{64}$/,
  expecting({
    en: 'the 64 hexadecimal digits that sha256sum prints',
    zh: 'sha256sum 输出的 64 位十六进制数',
  }),
);

const Reference = z.union([z.strictObject({ env: Word }), z.strictObject({ file: Word })]);

const Value = z.union([z.string(), z.number(), z.boolean(), Reference]);
export type Value = z.infer<typeof Value>;
const Settings = z.record(z.string(), Value);

const Ssh = z
  .strictObject({
    credential: Word.describe('The name of a credential in Deck, instead of user and its secrets.'),
    user: Word,
    privateKey: Reference,
    passphrase: Reference,
    password: Reference,
    sudo: z.enum(['auto', 'none', 'nopasswd', 'password']),
    sudoPassword: Reference,
    workAs: Word.describe('The user who owns the files and runs the nodes.'),
    port: z.number().int().min(1).max(65_535),
    via: Word.describe('The name of a jump host in Deck.'),
    nodePorts: z.enum(['direct', 'ssh-address', 'ssh']).describe('How Deck reaches the ports of the nodes.'),
    allowPlain: z
      .boolean()
      .describe('Lets Deck send passwords to the nodes unencrypted if no safe way works.'),
  })
  .partial();

const Host = z.strictObject({
  name: Word.optional().describe('Default: P1, P2 and so on.'),
  address: Word.describe('The address that the nodes use.'),
  publicName: z.string().optional(),
  hostKey: z
    .string()
    .regex(/^SHA256:[A-Za-z0-9+/]{43}=?$/, fingerprintRule)
    .optional()
    .describe('The SSH fingerprint. Without it, the key comes from known_hosts or is confirmed.'),
  ssh: Ssh.extend({ address: Word.optional() })
    .optional()
    .describe('Overrides the common ssh fields. A user or credential replaces the whole login.'),
});
export type FileHost = z.infer<typeof Host>;

const Package = z.union([
  Word.describe('A file, or the version of a package in Deck.'),
  z.strictObject({ file: Word }),
  z.strictObject({ image: Word.describe('Runs the cluster in containers of this image.') }),
  z.strictObject({
    version: Word,
    variant: Word.optional().describe('Such as JIT or ABI.'),
    arch: Word.optional(),
    sha256: Sha256.optional(),
    download: z.boolean().optional().describe('If Deck lacks the package, the hosts download it.'),
  }),
]);

const Policy = z.strictObject({
  name: Word,
  directory: Word.describe('An absolute path on the host of the node that takes the backup.'),
  cron: z
    .string()
    .max(200)
    .nullable()
    .optional()
    .describe('Default: 0 2 * * *. Null means manual backups only.'),
  timeZone: z
    .string()
    .max(100)
    .optional()
    .describe('Default: the time zone of the machine that runs deck deploy.'),
  nodeAlias: z
    .string()
    .max(200)
    .optional()
    .describe('Default: the first data node, or the standalone server.'),
  selection: z
    .array(
      z.strictObject({
        database: Word.startsWith('dfs://', databaseRule),
        tables: z.array(Word).min(1).optional(),
      }),
    )
    .optional()
    .describe('Default: all databases.'),
  includeSettings: z.boolean().optional(),
  enabled: z.boolean().optional(),
  keepDaily: z.number().int().optional().describe('Default: 7.'),
  keepWeekly: z.number().int().optional().describe('Default: 4.'),
  keepMonthly: z.number().int().optional().describe('Default: 12.'),
  drillCron: z.string().max(200).nullable().optional(),
  offsiteTarget: Word.optional().describe('The name of an off-site target in Deck.'),
});
export type FilePolicy = z.infer<typeof Policy>;

/** A cluster spec with everything else that a deployment needs (docs/administer/cluster-file.md). */
export const ClusterFile = z.strictObject({
  $schema: z.string().optional(),
  name: ClusterName.optional().describe('Identifies the cluster in Deck. Required unless you pass --name.'),
  environment: ClusterEnvironment.optional().describe(
    'Shown in the header, reviews and alerts. Without it, the stored one stays.',
  ),
  package: Package.optional().describe('Default: the only ZIP package in Deck.'),
  licence: z
    .union([Word, z.strictObject({ file: Word }), z.strictObject({ sha256: Sha256 })])
    .optional()
    .describe(
      'A file, or the hash of a licence in Deck. Default: the image’s own, or the only licence in Deck.',
    ),
  adminPassword: Reference.optional().describe(
    `The password for DolphinDB’s admin. Default: the variable ${PASSWORD_VARIABLE}.`,
  ),
  installDir: Word.optional().describe(
    'Default: /opt/dolphindb, with a number if another cluster uses that.',
  ),
  ssh: Ssh.extend({ knownHosts: Word.optional() })
    .optional()
    .describe('Needed for hosts that are not in Deck.'),
  hosts: z
    .array(z.union([Word, Host]))
    .min(1)
    .max(1000),
  ...LayoutFields,
  standalone: z.boolean().optional().describe('One server instead of a cluster. basePort is its port.'),
  nodes: z
    .array(
      NodeSpec.extend({
        host: z.string().describe('The address or name of a host.'),
        settings: Settings.optional(),
      }).strict(),
    )
    .min(1)
    .optional()
    .describe('Lists every node. Deck then adds no default settings.'),
  extraNodes: z
    .array(
      NodeSpec.omit({ settings: true })
        .extend({
          role: z.enum(['datanode', 'computenode']),
          host: z.string().describe('The address or name of a host.'),
          port: z.number().int().optional().describe('Default: the next free port of the host.'),
        })
        .strict(),
    )
    .max(500)
    .optional()
    .describe('Without nodes: single nodes besides those that every host gets.'),
  settings: Settings.optional().describe('dolphindb.cfg, with standalone.'),
  controllerSettings: Settings.optional(),
  agentSettings: Settings.optional(),
  nodeSettings: z
    .union([z.array(NodeSetting.extend({ value: Value }).strict()), Settings])
    .optional()
    .describe('The lines of cluster.cfg.'),
  options: DeployOptions.optional().describe(
    'What the deployment also sets up. Each is on if the hosts allow it. Decline one with false.',
  ),
  backupPolicies: z.array(Policy).max(100).optional(),
});
export type ClusterFile = z.infer<typeof ClusterFile>;

/** Returns the published JSON Schema. Keys that start with `x-` are free for YAML anchors. */
export const clusterFileSchema = (): object => ({
  ...z.toJSONSchema(ClusterFile, { io: 'input', target: 'draft-7' }),
  title: 'DolphinDB Deck cluster file',
  patternProperties: { '^x-': {} },
});
