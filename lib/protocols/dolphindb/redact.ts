import { hideUrlPasswords, urlPasswords } from '@/lib/core/config/url-passwords';

const credentialFunctions =
  'login|changePwd|resetPwd|createUser|createUsers|authenticateByTicket|oauthLogin|scramClientFinal|xdb|loginByTicket';
const quoted = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`;
const credentialCall = new RegExp(String.raw`\b(${credentialFunctions})\s*\((?:${quoted}|[^)"'])*\)`, 'gi');
const cutCredentialCall = new RegExp(String.raw`\b(${credentialFunctions})\s*\((?!\*\*\*\)).*$`, 'gis');
const MAX_TEXT = 4000;

function hideSecret(text: string, secret: string): string {
  // Masking a very short password everywhere would garble the message, so it is masked only as a string literal.
  const forms = [secret, JSON.stringify(secret).slice(1, -1)];
  const marks = secret.length >= 4 ? forms : forms.flatMap((form) => [`"${form}"`, `'${form}'`, `\`${form}`]);
  return marks.reduce((all, mark) => all.replaceAll(mark, '***'), text);
}

/**
 * Returns a server message without credentials, at most `max` characters long. Masks this session's passwords and
 * the arguments of login and similar functions, which servers echo in their messages.
 */
export function redact(text: string, secrets: Iterable<string> = [], max = MAX_TEXT): string {
  let clean = text;
  for (const secret of [...secrets].sort((a, b) => b.length - a.length))
    if (secret) clean = hideSecret(clean, secret);
  clean = clean.replace(credentialCall, '$1(***)').replace(cutCredentialCall, '$1(***)');
  return clean.length > max ? `${clean.slice(0, max)}…` : clean;
}

/** Plugins take the passwords of other databases: `mysql::connect(…)`. */
const connecting = new RegExp(String.raw`\b([\w:]*connect\w*)\s*\((?:${quoted}|[^)"'])*\)`, 'gi');
const named = new RegExp(
  String.raw`(\b\w*(?:passw(?:or)?d|pwd|secret|token|access_?key|api_?key)\w*["'\`]?\s*[=:]\s*)(?:${quoted}|\`[^\s,;)\]]+)`,
  'gi',
);

/** In market data, a token is what is traded. Its symbol is shorter than any access token. */
const tradedToken =
  /^(?:(?:base|quote)_?)?token(?:_?(?:id|name|symbol|pair|type))?\s*=\s*["'`]([\w./-]{1,12})["']?$/i;
/** A one-time code has only digits, and a random key has lower-case letters with digits. */
const isSymbol = (value = ''): boolean => /[a-z]/i.test(value) && !(/[a-z]/.test(value) && /\d/.test(value));
const inCondition = /\b(?:where\s+|(?:and|or|having)[ \t]+|where\b[^;()\n]*,[ \t]*)\(*(?:\w+\.)?$/i;

function hideNamed(found: string, name: string, at: number, script: string): string {
  const isColumn =
    isSymbol(tradedToken.exec(found)?.[1]) && inCondition.test(script.slice(Math.max(0, at - 200), at));
  return isColumn ? found : `${name}***`;
}

/** Returns a user's script without the passwords that can be recognised in it. */
export const redactScript = (script: string): string =>
  redact(script, [], Number.POSITIVE_INFINITY).replace(connecting, '$1(***)').replace(named, hideNamed);

const withCredentials = new RegExp(
  String.raw`\b(?:${credentialFunctions}|createAccessToken|getAuthenticatedUserTicket|\w+::connect\w*)\s*\(|\b(?:pwd|password)=[^\s"']`,
  'i',
);

/** True if a script has a password that can be recognised, or asks for a ticket or token. */
export const holdsPassword = (script: string): boolean =>
  withCredentials.test(script) || urlPasswords(script).length > 0;

const MAX_ERROR = 500;
/** Up to the arrow that separates a failed statement from the reason, or to the end if the text was cut. */
const failedCall = new RegExp(
  String.raw`\b(${credentialFunctions}|\w*connect\w*|sendEmail|subscribeTable)\((?:${quoted}|(?! => ).)*`,
  'gis',
);

const literals = new RegExp(String.raw`${quoted}|\`[^\s,;)\]]+|["'].*`, 'gs');

/** Any function may take a password, so the statements before the reason keep none of their strings. */
export function withoutLiterals(text: string): string {
  const end = Math.max(0, text.lastIndexOf(' => '));
  return text.slice(0, end).slice(0, MAX_TEXT).replace(literals, '"…"') + text.slice(end);
}

const withoutPasswords = (text: string): string =>
  hideUrlPasswords(
    redactScript(text).replace(
      /((?:passw(?:or)?d|pwd|secret|token|(?:access|api)_?key)=)["']?[^\s;&"',)]+/gi,
      '$1***',
    ),
  );

const suspect = new RegExp(
  String.raw`\b(?:${credentialFunctions})\s*\(|connect\w{0,20}\(|(?:passw(?:or)?d|pwd|secret|token|(?:access|api)_?key)["']? ?=`,
  'i',
);

/** Returns a line of a log or a job without the passwords that can be recognised in it. Other lines are unchanged. */
export function redactLine(line: string): string {
  const clean = suspect.test(line) ? withoutPasswords(redact(line)) : hideUrlPasswords(line);
  return /(?:::\w+|sendEmail|subscribeTable)\(/.test(clean) ? withoutLiterals(clean) : clean;
}

/** Returns the error of a user's handler or job, short and without passwords. Such errors quote the failed statement. */
export function redactError(text: string): string {
  const [own = ''] = text.split(" script: '", 1);
  const clean = withoutPasswords(withoutLiterals(own).slice(0, MAX_TEXT).replace(failedCall, '$1(***)'));
  return clean.length > MAX_ERROR ? `${clean.slice(0, MAX_ERROR)}…` : clean;
}
