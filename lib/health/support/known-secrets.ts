import 'server-only';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { mapStrings, secretsIn } from '@/lib/core/config/secret-values';
import { valueFinders } from '@/lib/monitoring/logs/secret-patterns';
import { db } from '@/lib/platform/db/client';
import { columnContexts } from '@/lib/platform/secrets/reencrypt';
import { unseal } from '@/lib/platform/secrets/seal';

/** Switches and small numbers under a secret-looking name would be masked throughout the logs. */
const TRIVIAL = /^(?:true|false|none|null|\d{1,5}|\*+|.{0,3})$/i;

/** Returns the secret values in config files, commands, variables or any JSON that holds them. */
export function secretsFoundIn(source: unknown): string[] {
  const found = secretsIn(source);
  mapStrings(source, (text) => {
    for (const find of valueFinders) for (const span of find(text)) found.push(text.slice(...span));
    return text;
  });
  // A value runs to the end of its line, which may also hold a comment or further options.
  const heads = found
    .flatMap((value) => [/\s/, /[;&,]/, /\s+(?:#|\/\/|-)/].map((end) => value.split(end)[0] ?? ''))
    .filter((head) => head.length >= 6);
  return [...found, ...heads]
    .flatMap((value) => [value.trim(), value.trim().replace(/^["'{]|["'}]$/g, '')])
    .filter((value) => !TRIVIAL.test(value));
}

/** Returns the secret values in a process's command line and `NAME=value` variables. */
export function secretsOfProcess({
  command,
  environment,
}: {
  command: string[];
  environment: string[];
}): string[] {
  const variables = environment.filter(
    (each) => !/^(?:(?:OLD)?PWD|\w+_(?:FILE|DIR|DIRECTORY|PATH))=\//.test(each),
  );
  return secretsFoundIn([...variables, ...command.map((word, at) => `${word} ${command[at + 1] ?? ''}`)]);
}

/** These tables encrypt several fields together, as JSON. */
const JSON_SECRETS = ['AlertChannel.secretSealed', 'OffsiteTarget.secretSealed'];

function opened(table: string, column: string, row: Record<string, unknown>): string[] | undefined {
  for (const context of columnContexts({ table, column, row })) {
    try {
      const text = unseal(String(row[column]), context);
      if (!JSON_SECRETS.includes(`${table}.${column}`)) return [text];
      const { endpoint: _, ...fields } = JSON.parse(text) as Record<string, string>;
      return [...Object.values(fields).filter((each) => typeof each === 'string'), ...secretsFoundIn(fields)];
    } catch {
      // Not this context.
    }
  }
  return undefined;
}

async function storedSecrets(): Promise<(string[] | undefined)[]> {
  const tables: Record<string, Record<string, unknown>[]> = {
    Credential: await db().credential.findMany(),
    Cluster: await db().cluster.findMany({
      select: { id: true, consolePasswordSealed: true, nextPasswordSealed: true },
    }),
    AlertChannel: await db().alertChannel.findMany(),
    OffsiteTarget: await db().offsiteTarget.findMany(),
    SignInProvider: await db().signInProvider.findMany(),
    SyslogReceiver: await db().syslogReceiver.findMany(),
  };
  return Object.entries(tables).flatMap(([table, rows]) =>
    rows.flatMap((row) =>
      Object.keys(row)
        .filter((column) => column.endsWith('Sealed') && row[column])
        .map((column) => opened(table, column, row)),
    ),
  );
}

async function revisionSecrets(clusterId: string): Promise<string[]> {
  const found = new Set<string>();
  const take = 20;
  for (let skip = 0; ; skip += take) {
    const rows = await db().configRevision.findMany({
      where: { clusterId },
      select: { documents: true },
      orderBy: { number: 'asc' },
      skip,
      take,
    });
    for (const secret of secretsFoundIn(rows.map(({ documents }) => documents))) found.add(secret);
    if (rows.length < take) return [...found];
  }
}

/** Returns Deck's stored credentials and the secrets in a cluster's past and present records, and counts those that it cannot decrypt. */
export async function knownSecrets(clusterId: string): Promise<{ secrets: string[]; unreadable: number }> {
  const stored = await storedSecrets();
  const cluster = await db().cluster.findUnique({ where: { id: clusterId }, select: { spec: true } });
  const launches = await launchStore().records(clusterId);
  const secrets = [
    ...stored.flatMap((each) => each ?? []),
    ...secretsFoundIn([cluster?.spec, await launchStore().decisions(clusterId)]),
    ...launches.flatMap(({ settings }) => secretsOfProcess(settings)),
    ...(await revisionSecrets(clusterId)),
  ];
  return { secrets, unreadable: stored.filter((each) => !each).length };
}
