// The command that does what a remedy's target does in the API.
import { deckCommand } from '@/lib/core/commands/deck-command';
import { quote } from '@/lib/core/commands/quote';
import { partsOf, type RemedyTarget } from '@/lib/core/remedies/target';
import operationHelp from '../help/operations.generated.json';
import { shortest } from './shortest';

/** What the current command is about, as far as that is known. */
export interface CommandScope {
  cluster?: string | undefined;
  run?: string | undefined;
  /** The fields that --set takes. */
  fields?: string[];
  /** The current command's flags. */
  flags?: readonly string[];
}

/** CLUSTER and RUN are filled in. Routes that are not listed have no command. */
const ROUTES: Record<string, string> = {
  'GET /audit': 'audit',
  'GET /clusters': 'clusters',
  'GET /hosts': 'hosts',
  'GET /packages': 'packages',
  'GET /runs': 'runs',
  'GET /runs/{runId}': 'runs show RUN',
  // The run that is in the way is not the one that the command is about.
  'POST /runs/{runId}/cancel': 'runs cancel ID',
  'POST /runs/{runId}/abandon': 'runs abandon RUN',
  'POST /runs/{runId}/resume': 'runs resume RUN --wait',
  'POST /hosts/{hostId} address': 'take-over ADDRESS --name CLUSTER',
  'POST /take-over/discover': 'take-over --help',
  'GET /clusters/{clusterId}/compatibility': 'compatibility CLUSTER',
  'GET /clusters/{clusterId}/config': 'config pull DIR --cluster CLUSTER',
  'GET /clusters/{clusterId}/health': 'status CLUSTER',
  'GET /clusters/{clusterId}/restore-points': 'backups list CLUSTER',
  'GET /clusters/{clusterId}/status': 'status CLUSTER',
  'GET /clusters/{clusterId}/upgrades': 'status CLUSTER',
  'GET /clusters/{clusterId}/waivers': 'waivers list CLUSTER',
  'POST /clusters/{clusterId}/backup-schedule metadataDirs': 'backups metadata-dir CLUSTER NODE PART DIR',
  'POST /clusters/{clusterId}/operations/licence/review': 'run licence --help',
  'POST /clusters/{clusterId}/operations/setup/review': 'run setup --help',
  'POST /clusters/{clusterId}/plugin-files/upload': 'upload FILE --cluster CLUSTER',
  'POST /clusters/{clusterId}/requests/{requestId}/approve': 'requests list CLUSTER',
};

/** Operations whose input another command works out. */
const OWN_COMMANDS: Record<string, string[]> = {
  configure: ['config', 'apply'],
  'table-restore': ['backups', 'restore'],
  upgrade: ['upgrade'],
};

/** The commands for a change of nodes, by the fields that a remedy names. */
const NODE_COMMANDS: Record<string, string> = {
  add: 'nodes add CLUSTER HOST',
  hosts: 'nodes add CLUSTER HOST',
  remove: 'nodes remove CLUSTER NODE',
  'remove add': 'nodes move CLUSTER NODE HOST',
  addresses: 'nodes set-address CLUSTER HOST ADDRESS',
  'ha=true': 'enable-ha CLUSTER',
  'ha=true hosts': 'enable-ha CLUSTER HOST HOST',
  'ha=true rehearse=true': 'enable-ha CLUSTER --rehearse',
};

/** These need no input, although their examples have one, unless the remedy means only some nodes. */
const WHOLE_CLUSTER = ['start', 'rolling-restart', 'rebalance', 'table-backup', 'services-install'];

const FIELD_FLAGS: Record<string, string> = {
  overrideReason: '--override-freeze REASON',
  startAt: '--start-at TIME',
  sudo: '--sudo nopasswd',
  workAs: '--work-as USER',
};

/** Fields for which remedies always mean one value. */
const VALUES: Record<string, string> = { rehearse: 'true' };

const filled = (template: string, { cluster = 'CLUSTER', run = 'RUN' }: CommandScope): string =>
  shortest(`deck ${template.replace(/CLUSTER|RUN/g, (name) => quote(name === 'RUN' ? run : cluster))}`);

/** Returns the command that starts an operation. If that takes input which only the user has, it shows an example. */
export function operationCommand(operation: string, subject: CommandScope, fields: string[] = []): string {
  const settings = fields.filter((field) => field.includes('='));
  if (operation === 'upgrade' && settings.includes('method=own'))
    return filled('upgrade CLUSTER PACKAGE --method own', subject);
  const ofNodes = operation === 'setup' && NODE_COMMANDS[fields.join(' ')];
  if (ofNodes) return filled(ofNodes, subject);
  const example: object = operationHelp[operation as keyof typeof operationHelp]?.example ?? {};
  const isComplete =
    Object.keys(example).length === 0 || (WHOLE_CLUSTER.includes(operation) && !fields.includes('aliases'));
  if (!isComplete) return deckCommand.help(...(OWN_COMMANDS[operation] ?? ['run', operation]));
  const input = Object.fromEntries(settings.map((setting) => setting.split('=')));
  return shortest(deckCommand.operation({ operation, input }, subject.cluster ?? 'CLUSTER'));
}

/** Advice names no flag that the current command would reject. */
function flagFor(field: string, { flags }: CommandScope): string | undefined {
  const flag = FIELD_FLAGS[field];
  return flags && !flags.some((name) => flag?.startsWith(`--${name} `)) ? undefined : flag;
}

/** Returns the command or the option for a target, or undefined if the command line has none. */
export function commandFor(target: RemedyTarget, subject: CommandScope): string | undefined {
  const { kind, name, fields } = partsOf(target);
  if (kind === 'operation') return operationCommand(name, subject, fields);
  if (kind === 'field')
    return (
      flagFor(name, subject) ??
      (subject.fields?.includes(name) ? `--set ${name}=${VALUES[name] ?? 'VALUE'}` : undefined)
    );
  const check = fields.find((field) => field.startsWith('check='))?.slice('check='.length);
  if (check && name.endsWith('/waivers')) return deckCommand.waive(subject.cluster ?? 'CLUSTER', check);
  const template = ROUTES[target] ?? ROUTES[`${kind} ${name}`];
  return template && filled(template, subject);
}
