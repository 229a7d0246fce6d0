/**
 * Letters of any script, digits, `_` and `-`. `: , = .` and spaces end a field, `% ?` are wildcards, and the
 * rest is unsafe in paths and commands.
 */
const ALIAS = /^[\p{L}\p{N}_-]{1,128}$/u;
const ADDRESS = /^[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?$/;
const HOST_NAME = /^[\p{L}\p{N}_][\p{L}\p{N}._-]{0,63}$/u;
const SETTING_NAME = /^[A-Za-z][A-Za-z0-9_]{0,127}$/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must not get into a line
const VALUE = /^[^\x00-\x1f\x7f\u2028\u2029]{1,8192}$/;

export function isAlias(text: string): boolean {
  return ALIAS.test(text);
}

/** Whether a text is a valid cluster.cfg qualifier: an alias with wildcards. */
export function isQualifier(text: string): boolean {
  return text !== '' && isAlias(text.replace(/[%?]/g, 'x'));
}

/** Whether a text is a valid host part of `localSite`: an IPv4 address or a host name. */
export function isAddress(text: string): boolean {
  return ADDRESS.test(text);
}

/** Whether a text is a valid name for a host, and so for its directory. */
export function isHostName(text: string): boolean {
  return HOST_NAME.test(text);
}

export function isSettingName(text: string): boolean {
  return SETTING_NAME.test(text);
}

/** Whether a text survives a round trip as a one-line value: no control characters, no leading or trailing spaces. */
export function isValue(text: string): boolean {
  return VALUE.test(text) && text.trim() === text;
}
