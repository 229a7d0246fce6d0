export const USAGE = `usage: deck serve [--data DIR] [--host ADDRESS] [--port PORT]   run the web console
       deck service [--user NAME] [--data DIR] [--host ADDRESS] [--port PORT]   print a systemd unit
       deck health [--host ADDRESS] [--port PORT]   check a running Deck
       deck create-admin USER [--data DIR] [--password-file FILE] [--name TOKEN-NAME] [--days N]
                   create the first administrator (password from standard input) and print an API token
       deck backup [FILE] [--data DIR] [--no-key] [--no-packages]   back up Deck, even while it runs
       deck restore FILE [--data DIR] [--force]   restore a backup (stop Deck first)
       deck copy-database [--data DIR] [--force]   copy Deck's data into DECK_DATABASE_URL (stop Deck first)
       deck rotate-key [--data DIR] [--force]   encrypt all secrets with a new key (stop Deck first)
       deck reset-password USER [--data DIR]    read a new password from standard input (stop Deck first)
       deck reset-two-factor USER [--data DIR]  remove a user's second factor (stop Deck first)
       deck approval-off CLUSTER --reason TEXT [--data DIR]   turn off second approval in an emergency

       deck status [CLUSTER]                    show the verdict and problems of all clusters, or of one with its nodes
       deck deploy FILE [--name NAME] [--dry-run] [--fix] [--force] [--wait]   deploy a cluster file (docs/cluster-file.md)
       deck apply FILE [--name NAME] [--dry-run] [--fix] [--wait]   make a cluster match its file, or deploy it
                   [--remove NAME]... [--restart later|rolling] [--online] [--method METHOD] [--finalize]
       deck export CLUSTER [--out FILE [--force]]   write a cluster's file, without secrets
       deck upload FILE [--cluster NAME] [--dry-run]   add a package, licence or plugin, and print its id
       deck take-over HOST... --name NAME [--node HOST:PORT] [--repair] [--dry-run]   manage a running cluster (docs/take-over.md)
                   [--user NAME] [--password-file FILE] [--own-accounts] [--via HOST]
                   [--credential NAME | --ssh-user NAME [--ssh-key FILE | --ssh-password-file FILE] [--sudo MODE] [--work-as USER]]
       deck run                                 list the operations and their inputs
       deck run OPERATION --help                show an example input
       deck run OPERATION --cluster NAME [--set FIELD=VALUE]... [--input FILE] [--dry-run] [--wait]
       deck maintenance enter HOST [--hours N] [--reason TEXT] [--dry-run] [--wait]   stop a host's nodes and keep them down
       deck maintenance leave HOST [--dry-run] [--wait]   start them again (docs/host-maintenance.md)
       deck runs wait|resume|pause|cancel RUN   follow or control a run
       deck runs skip-wait RUN --accept WAIT --confirm CLUSTER   continue without one wait
       deck requests approve|withdraw REQUEST --cluster NAME   close a request (approve shows it, and needs --yes)
       deck config pull DIR [--cluster NAME] [--force]   save the config files, with secrets masked
       deck config diff DIR                     compare DIR with the cluster
       deck config apply DIR [--restart later|rolling] [--online] [--base DIR] [--dry-run] [--wait]
           to connect: DECK_URL or --url URL; DECK_TOKEN, DECK_TOKEN_FILE or --token-file FILE;
                       DECK_CA_FILE or --ca FILE for a private certificate authority
           for SSH:    [--host-key SHA256:...]... [--known-hosts FILE] [--retry-login]
           to start:   [--yes] [--confirm WORD] [--accept RULE]... [--note TEXT] [--start-at TIME]
                       [--override-freeze REASON] [--idempotency-key KEY] [--timeout SECONDS] [--fail-on-warning]
                       --yes or --confirm accepts routine consequences; each hazard needs its own --accept
           these commands also take --json and --lang en|zh (docs/api.md)

       deck lint DIR [--json] [--lang en|zh]    check the configuration files below DIR
       deck render FILE --out DIR               write the files of a cluster (docs/cluster-spec.md)
                   [--runtime compose [--image IMAGE] [--dir DIR-ON-HOSTS]]   with projects for Docker Compose
       deck schema                              print the JSON Schema of cluster files
       deck parse DIR [--json]                  list the nodes of the cluster below DIR
       deck explain FILE... [--json] [--lang en|zh]   find known problems in server logs (- reads standard input)

       deck --version | --help
environment: DECK_DATA, HOST, PORT, DECK_URL, DECK_TLS_CERT, DECK_TLS_KEY and more (docs/reference.md)
exit code: 0 success, 1 errors or problems found, 2 invalid usage or input,
           3 rejected by Deck, 4 not finished yet, 5 cannot connect or sign in`;

export const FLAGS = {
  json: { type: 'boolean' },
  lang: { type: 'string' },
  out: { type: 'string' },
  runtime: { type: 'string' },
  image: { type: 'string' },
  dir: { type: 'string' },
  data: { type: 'string' },
  host: { type: 'string' },
  port: { type: 'string' },
  user: { type: 'string' },
  reason: { type: 'string' },
  days: { type: 'string' },
  force: { type: 'boolean' },
  'no-key': { type: 'boolean' },
  'no-packages': { type: 'boolean' },
  url: { type: 'string' },
  'token-file': { type: 'string' },
  ca: { type: 'string' },
  cluster: { type: 'string' },
  set: { type: 'string', multiple: true },
  input: { type: 'string' },
  accept: { type: 'string', multiple: true },
  yes: { type: 'boolean' },
  confirm: { type: 'string' },
  hours: { type: 'string' },
  note: { type: 'string' },
  'start-at': { type: 'string' },
  'override-freeze': { type: 'string' },
  'idempotency-key': { type: 'string' },
  timeout: { type: 'string' },
  restart: { type: 'string' },
  base: { type: 'string' },
  online: { type: 'boolean' },
  'dry-run': { type: 'boolean' },
  'fail-on-warning': { type: 'boolean' },
  wait: { type: 'boolean' },
  'host-key': { type: 'string', multiple: true },
  'known-hosts': { type: 'string' },
  'ssh-user': { type: 'string' },
  'ssh-key': { type: 'string' },
  'ssh-password-file': { type: 'string' },
  sudo: { type: 'string' },
  'work-as': { type: 'string' },
  credential: { type: 'string' },
  via: { type: 'string' },
  name: { type: 'string' },
  node: { type: 'string' },
  'password-file': { type: 'string' },
  repair: { type: 'boolean' },
  'own-accounts': { type: 'boolean' },
  'retry-login': { type: 'boolean' },
  remove: { type: 'string', multiple: true },
  finalize: { type: 'boolean' },
  method: { type: 'string' },
  fix: { type: 'boolean' },
  interactive: { type: 'boolean' },
  'no-wait': { type: 'boolean' },
  all: { type: 'boolean' },
  watch: { type: 'boolean' },
  replace: { type: 'boolean' },
  follow: { type: 'boolean', short: 'f' },
  database: { type: 'string', multiple: true },
  table: { type: 'string', multiple: true },
  policy: { type: 'string' },
  into: { type: 'string' },
  limit: { type: 'string' },
  lines: { type: 'string' },
  level: { type: 'string' },
  kind: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'v' },
} as const;

type Value<Flag> = Flag extends { multiple: true }
  ? string[]
  : Flag extends { type: 'string' }
    ? string
    : boolean;

export type Flags = { [F in keyof typeof FLAGS]?: Value<(typeof FLAGS)[F]> };
