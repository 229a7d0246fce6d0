// What a value means in any cluster, and which values belong to one cluster only.
import { parameter } from '@/lib/core/config/catalogue';
import { writtenBy } from '@/lib/core/config/data-directories';
import { YES } from '@/lib/core/config/same-value';
import { hideSecrets, isSecret } from '@/lib/core/config/secret-values';
import type { NodeSpec } from '@/lib/core/topology/spec';
import { isOrcaOnByDefault } from '@/lib/protocols/dolphindb/releases';

/** These only say where a node is, so they never differ. */
export const NODE_ADDRESS = /^(localSite|controllerSite|sites|mode|publicName)$/;
/** These hold a port, an address or a name. It only counts whether they are set. */
const ADDRESS =
  /^(subPort|remoteHost|remotePort|clusterName|computeGroup|momDatanode|masterOfMasterSite|licenseServerSite|clusterReplicationMasterCtl)$/;
/** These name other servers, or say what part a cluster or node plays. */
const IDENTITY =
  /^(dfsHAMode|clusterReplicationMode|isMasterOfMaster|isLicenseServer|oauthClientId|oauthAllowPasswordLoginNodes|streamingRaft.*)$|(RaftGroups|Ur[il]|Endpoint|Host|Port|Site|Address)$/;
/** The defaults of these changed in a release that is not known. */
const CHANGED_DEFAULT = /^(regularArrayMemoryLimit|redoLogPurgeInterval)$/;
const PATH = /(Dir|Path|File|Filename)$/;
const NUMBER = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i;
const LOOKS_ADDRESS = /:\/\/|\b\d{1,3}(\.\d{1,3}){3}\b|[a-z\]]:\d{2,5}\b/i;

/** Replaces the aliases, addresses, ports and installation directories in a value with a placeholder. */
export type Anonymise = (value: string) => string;

export function anonymiser(nodes: readonly Omit<NodeSpec, 'settings'>[], dirs: readonly string[]): Anonymise {
  const words = new Set([...dirs, ...nodes.flatMap(({ alias, host, port }) => [alias, host, `${port}`])]);
  const choices = [...words]
    .sort((a, b) => b.length - a.length)
    .map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  const pattern = new RegExp(`(?<![a-z\\d])(${choices.join('|')})(?![a-z\\d])`, 'gi');
  return (value) => (NUMBER.test(value) ? value : value.replace(pattern, '\0'));
}

const isFreeText = (name: string): boolean => /^(string|path|list)$/.test(parameter(name)?.type ?? 'string');

/** Returns a parameter's default, if it is no secret and known to be one constant in these server versions. */
export function defaultOf(name: string, versions: string[]): string | undefined {
  if (CHANGED_DEFAULT.test(name)) return undefined;
  if (name === 'enableORCA') {
    const [only, other] = new Set(versions.map(isOrcaOnByDefault));
    return other === undefined ? only?.toString() : undefined;
  }
  const known = parameter(name);
  return known?.sensitive ? undefined : known?.default?.toString();
}

/** Returns whether a parameter that is not set means the same on both sides, given their server versions. */
export function sharesDefault(name: string, sides: string[][]): boolean {
  const all = sides.flat();
  const areKnown = sides.every((versions) => versions.length > 0);
  if (CHANGED_DEFAULT.test(name)) return areKnown && new Set(all).size === 1;
  return name !== 'enableORCA' || (areKnown && defaultOf(name, all) !== undefined);
}

/** Returns the same text for all values that mean the same. */
export function meaningOf(name: string, value: string | undefined, anonymise: Anonymise): string | undefined {
  if (value === undefined || isSecret(name)) return value;
  if (ADDRESS.test(name)) return 'set';
  if (NUMBER.test(value)) return String(Number(value));
  if (/^(true|false)$/i.test(value)) return YES.test(value) ? '1' : '0';
  if (!isFreeText(name)) return value.toLowerCase();
  return value
    .split(',')
    .map((item) => anonymise(item.trim()).replace(/(?<=[^/])\/$/, ''))
    .join();
}

/** Returns why a parameter with these values must stay in its cluster, if it must. */
export function localKind(
  name: string,
  values: string[],
  anonymise: Anonymise,
): 'secret' | 'path' | 'identity' | undefined {
  if (isSecret(name) || values.some((value) => hideSecrets(value).includes('***'))) return 'secret';
  if (ADDRESS.test(name) || IDENTITY.test(name)) return 'identity';
  if (!isFreeText(name)) return undefined;
  if (parameter(name)?.type === 'path' || PATH.test(name) || writtenBy({ name, value: '' }, '/').length > 0)
    return 'path';
  if (values.some((value) => LOOKS_ADDRESS.test(value))) return 'identity';
  if (values.some((value) => /[/\\]/.test(value))) return 'path';
  return values.some((value) => anonymise(value) !== value) ? 'identity' : undefined;
}
