/** Masks secrets in a text, including their base64 form. Ignores secrets under four characters. */
export function hide(text: string, secrets: (string | undefined)[]): string {
  const forms = secrets
    .filter((secret): secret is string => secret !== undefined && secret.length >= 4)
    .flatMap((secret) => [secret, Buffer.from(secret).toString('base64').replace(/=+$/, '')]);
  return forms.reduce((masked, form) => masked.replaceAll(form, '***'), text);
}
