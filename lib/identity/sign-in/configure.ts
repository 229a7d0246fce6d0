import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { finding } from '@/lib/core/findings/make-finding';
import { digestOf } from '@/lib/core/hashes/digest';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { withLock } from './check-users';
import { applyCheck, type Checked, cleanName, knownUsers } from './identities';
import { checkInDirectory } from './ldap/check';
import { diagnoseLdap } from './ldap/diagnose';
import { accessFor } from './mapping';
import { diagnoseOidc } from './oidc/diagnose';
import { type ProviderView, providerNames, providerView, withSecret } from './providers';
import { clusterChoices } from './queries';
import type { TestReport } from './report';
import type {
  Configs,
  LdapConfig,
  Mapping,
  OidcConfig,
  ProviderId,
  ProviderInput,
  WithSecret,
} from './schemas';
import { encryptFor } from './secrets';
import { validateLdap, validateOidc } from './validate';

type Config = LdapConfig | OidcConfig;

async function validSettings(id: ProviderId, input: ProviderInput<Config>): Promise<WithSecret<Config>> {
  const settings = await withSecret(id, input);
  if ('urls' in settings) validateLdap(settings);
  else validateOidc(settings);
  return settings;
}

const addressOf = (config: Config) => ('urls' in config ? config.urls : config.issuer);

/** Tests the settings of a form without saving them. */
export async function testProvider<Id extends ProviderId>(
  id: Id,
  input: ProviderInput<Configs[Id]>,
  actor: Actor,
): Promise<TestReport> {
  const settings = await validSettings(id, input);
  const report =
    'urls' in settings ? await diagnoseLdap(settings, input.testUser) : await diagnoseOidc(settings);
  if (settings.mappings.length === 0)
    report.findings.push(
      finding.warning('SIGN-IN-NO-MAPPING', {
        en: 'No one can sign in with this method yet, because you have not assigned a Deck role to any user group.',
        zh: '尚未给任何用户组分配角色，因此没有用户能通过此方式登录。',
      }),
    );
  const username = cleanName(input.testUser ?? '').toLowerCase();
  if (await db().user.count({ where: { username, source: 'local' } }))
    report.findings.push(
      finding.warning('SIGN-IN-NAME-TAKEN', {
        en: `The company directory user ${username} cannot sign in, because a local Deck account has the same name. To let this user sign in, delete the local account.`,
        zh: `企业目录用户 ${username} 无法登录，因为 Deck 中已有同名的本地用户。删除该本地用户后即可登录。`,
      }),
    );
  await writeAudit(db(), actor, {
    action: 'sign-in.test',
    ...about('setting', id, providerNames[id]),
    outcome: report.findings.some(({ severity }) => severity === 'error') ? 'failed' : 'ok',
    details: { address: addressOf(settings), user: input.testUser || undefined },
  });
  return report;
}

/** Returns the effect of the new settings on the provider's users. */
async function predict(
  id: ProviderId,
  enabled: boolean,
  settings: WithSecret<Config>,
  before?: Config,
): Promise<Checked[]> {
  const users = await knownUsers(id);
  // Subjects and refresh tokens belong to one issuer and client.
  const isReplaced =
    'issuer' in settings &&
    before &&
    'issuer' in before &&
    (before.issuer !== settings.issuer || before.clientId !== settings.clientId);
  if (!enabled || isReplaced) return users.map((user) => ({ user, lost: 'provider-off' }));
  const stored = users.map((user) => ({ user, groups: user.groups, confirmed: false }));
  if (!('urls' in settings) || users.length === 0) return stored;
  return checkInDirectory(settings, users).then(
    ({ results }) => results,
    () => stored,
  );
}

async function describe(mappings: Mapping[]): Promise<string[]> {
  const clusters = await clusterChoices();
  return mappings.map(({ group, role, clusterIds }) => {
    const names = clusters.filter(({ id }) => clusterIds?.includes(id)).map(({ name }) => name);
    return `${group} → ${role}${clusterIds ? ` (${names.join(', ')})` : ''}`;
  });
}

/** Returns what a save replaces, as a conflict and the audit log show it. */
export async function savedProvider(
  view: (Pick<ProviderView<Config>, 'enabled' | 'config'> & { secretMark?: string }) | undefined,
): Promise<object | null> {
  if (!view) return null;
  // Deck fills in `groupIds` by itself.
  const { groupIds: _, ca, mappings, ...rest } = view.config as Config & { groupIds?: unknown };
  const { enabled, secretMark } = view;
  return { enabled, ...rest, ca: ca && digestOf([ca]), mappings: await describe(mappings), secretMark };
}

/** Saves a provider and applies it to its users. If users would lose access, it returns their names instead, until the input is `confirmed`. */
export function saveProvider<Id extends ProviderId>(
  id: Id,
  input: ProviderInput<Configs[Id]>,
  actor: Actor,
): Promise<{ losing: string[] }> {
  return withLock(id, async () => {
    const { enabled, config } = input;
    const settings = await validSettings(id, input);
    const stored = await providerView(id);
    const before = stored?.config;
    const results = await predict(id, enabled, settings, before);
    const losing = results
      .filter(({ user }) => !user.isPaused)
      .filter((result) => 'lost' in result || !accessFor(id, config.mappings, result.groups))
      .map(({ user }) => user.name);
    if (losing.length > 0 && !input.confirmed) return { losing: losing.sort() };
    // A kept secret is not sealed again, which would show as a change.
    const sealed = input.secret ? encryptFor('provider', id, input.secret) : undefined;
    const data = {
      enabled,
      config: config as Config,
      secretSealed: settings.secret ? sealed : null,
      checkedAt: null,
      checkError: Prisma.DbNull,
    };
    const details = {
      // Second approval reads this.
      changed: Object.entries(config)
        .filter(([key, value]) => before && !isDeepStrictEqual(Reflect.get(before, key), value))
        .map(([key]) => key),
      passwordChanged: input.secret !== '',
    };
    const change = { before: await savedProvider(stored), after: await savedProvider(input) };
    // Users first: after an interruption, none is left with access through settings that are gone.
    for (const result of results) await applyCheck(id, config, result, actor);
    await db().$transaction(async (tx) => {
      await tx.signInProvider.upsert({ where: { id }, create: { id, ...data }, update: data });
      await writeAudit(tx, actor, {
        action: 'sign-in.save',
        ...about('setting', id, providerNames[id]),
        details,
        change,
      });
    });
    return { losing: [] };
  });
}
