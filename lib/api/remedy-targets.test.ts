import { expect, test } from 'vitest';
import { checks } from '@/lib/alerts/checks/list';
import { fingerprintOf } from '@/lib/change-control/fingerprint';
import type { ExaminedIntent } from '@/lib/change-control/intent';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { codeTargets } from '@/lib/core/remedies/code-targets';
import { pageRoutes, partsOf, type RemedyTarget } from '@/lib/core/remedies/target';
import type { Text } from '@/lib/core/text';
import { runError } from '@/lib/runs/error-view';
import { sourcesExcept, targetsIn, textsIn } from '@/lib/testing/remedy-texts';
import { openApiDocument } from './openapi';

/** These texts never reach a script. */
const CONSOLE_ONLY =
  /\.test\.|testing\/|generated|identity\/sign-in|workspace\/query|monitoring\/logs|runs\/result\.ts/;
const CONSOLE_ONLY_TEXT = /Sign-in settings|“New token”|“Source: automatic”|^Existing data is not moved/;
/** The remedies in these files get their targets by alert rule or by code. */
const IN_BROWSER = /^alerts\/checks\/|certificate-trust|config-signatures|syslog\/advice/;
const LIST = /\btargets"?: \[((?:[^[\]]|\[\])*)\]/g;
/** What precedes a text that describes something, and is no remedy. */
const DESCRIPTION =
  /(?:(?:finding\.\w+|AppError|\.log|\.gap|\.push)\([^{};]*|\b(?:message|why|back): )\{[^{}]*$/;
/** Other texts that mention a page, and are no remedies. */
const NOTICE =
  /^(Second approval is off|The package (file )?\$|Deck deleted nothing|The last replica check|Before the restore|The Upgrade page shows whether)/;

const files = sourcesExcept(CONSOLE_ONLY);

const texts = [
  ...files
    .filter(({ file }) => !IN_BROWSER.test(file))
    .flatMap(({ file, source }) =>
      textsIn(source).map(({ en, zh, targets, index }) => ({
        en,
        zh,
        targets,
        file,
        isRemedy: !NOTICE.test(en) && !DESCRIPTION.test(source.slice(Math.max(0, index - 200), index)),
      })),
    ),
  ...Object.keys(checks).map((kind) => ({
    targets: [],
    ...checks[kind as keyof typeof checks].remedy,
    file: kind,
    isRemedy: true,
  })),
].filter(({ en }) => !CONSOLE_ONLY_TEXT.test(en));

const listed = (found: typeof texts): string[] => found.map(({ file, en }) => `${file}: ${en}`);

const CONTROL = /\b(wizard|clicks?|(un)?tick(ed)?)\b|(choose|select) “|…”|type the cluster|向导|点击|勾选/i;
const PAGE = /[A-Z][a-z]+ (→ [A-Z]|page\b|tab\b)|[Rr]eload the [^.]*page/;
/** The API has no counterpart of these, or they are not pages of the console. */
const NO_ROUTE =
  /Health → Logs( page)?|Data → Query( page)?|Administration → (Sign-in|Deck)|Conversions → |restore” page/g;

test('no text makes sense only in a dialog', () => {
  const dialog = /\b(dialog|check ?box|button|marked fields)\b|对话框|按钮|复选框/i;
  expect(listed(texts.filter(({ en, zh }) => dialog.test(en + zh)))).toEqual([]);
});

test('a text that names a control has a route, an operation or a field as its target', () => {
  const naming = texts.filter(({ en, zh }) => CONTROL.test(en + zh));
  expect(naming.length).toBeGreaterThan(100);
  const left = naming.filter(({ targets }) => targets.every((each) => partsOf(each).kind === 'page'));
  expect(listed(left), 'add `targets` after `zh`').toEqual([]);
});

test('a remedy that names a page has a target', () => {
  const naming = texts.filter(({ en, isRemedy }) => isRemedy && PAGE.test(en.replace(NO_ROUTE, '')));
  expect(naming.length).toBeGreaterThan(100);
  expect(listed(naming.filter(({ targets }) => targets.length === 0)), 'add `targets` after `zh`').toEqual(
    [],
  );
});

const document = JSON.stringify(openApiDocument());
const { paths, components } = JSON.parse(document);

/** Returns a schema as text, followed by those that it refers to. */
function expanded(schema: unknown): string {
  const parts = new Set([JSON.stringify(schema ?? {})]);
  for (const part of parts)
    for (const [, id = ''] of part.matchAll(/#\/components\/schemas\/([^"]+)/g))
      parts.add(JSON.stringify(components.schemas[id]));
  return [...parts].join();
}

const hasField = (schema: string, field: string): boolean =>
  field
    .replace(/=.*/, '')
    .split('.')
    .every((part) => schema.includes(`"${part}":{`));

function exists(target: RemedyTarget): boolean {
  const { kind, name, fields } = partsOf(target);
  if (kind === 'page') return name in pageRoutes;
  if (kind === 'field') return hasField(document, name);
  const route =
    kind === 'operation'
      ? paths[`/clusters/{clusterId}/operations/${name}/start`]?.post
      : paths[name]?.[kind.toLowerCase()];
  return Boolean(route) && fields.every((field) => hasField(expanded(route.requestBody), field));
}

test('every target exists in the API', () => {
  const wrong: RemedyTarget[] = [
    'operation begin',
    'GET /host',
    'operation start threshold',
    'field nothing',
  ];
  expect(wrong.filter(exists)).toEqual([]);
  const all = new Set([
    ...texts.flatMap(({ targets }) => targets),
    ...files.flatMap(({ source }) => [...source.matchAll(LIST)].flatMap(([, list]) => targetsIn(list))),
    ...[...codeTargets.values(), ...Object.values(pageRoutes)].flat(),
  ]);
  expect([...all].filter((target) => !exists(target))).toEqual([]);
});

const text = { en: 'Check the hosts.', zh: '请检查主机。' };
const remedy: Text = { ...text, targets: ['page hosts'] };

test('a run stores a redacted remedy with its targets', () => {
  const stored = runError(new AppError('X', { ...text, remedy }), () => '***');
  expect(stored.remedy).toEqual({ en: '***', zh: '***', targets: ['page hosts'] });
});

test('a remedy’s targets are no part of an approval, but those of a step are', () => {
  const subject = { work: () => ({ remedy, targets: ['dn1'] }) } as ExaminedIntent;
  expect(fingerprintOf(subject)).toBe(sha256(JSON.stringify({ remedy: text, targets: ['dn1'] })));
});
