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
