import { db } from '@/lib/platform/db/client';
import { type SaveCases, SECRET } from '../saves';

const receiver = { enabled: false, host: '127.0.0.1', tls: false, ca: '', clientCert: '' };
const ldap = {
  urls: 'ldaps://127.0.0.1:1',
  ca: '',
  bindDn: 'cn=deck',
  userBase: 'dc=example',
  userFilter: '(objectClass=person)',
  nameAttribute: 'uid',
  groupBase: '',
};
const oidc = {
  label: 'SSO',
  issuer: 'https://127.0.0.1:1',
  ca: '',
  clientId: 'deck',
  scopes: '',
  nameClaim: 'name',
  groupsClaim: 'groups',
  askConsent: false,
};

function providerInputs(config: object, clusterId: string) {
  const giving = (role: string) => ({
    enabled: false,
    secret: SECRET,
    config: { ...config, mappings: [{ group: 'cn=dba,dc=example', role, clusterIds: [clusterId] }] },
  });
  return { first: giving('viewer'), second: giving('operator') };
}

export default {
  async updateUser({ clusterId }) {
    const userId = 'olga';
    const create = { id: userId, name: userId, username: userId, email: userId, role: 'none' };
    await db().user.upsert({ where: { id: userId }, create, update: {} });
    return {
      first: { userId, clusters: { [clusterId]: 'viewer' } },
      second: { userId, clusters: { [clusterId]: 'operator' }, password: `${SECRET}-and-more` },
      readAt: `/users/${userId}`,
    };
  },
  updateGeneralSettings: () => ({
    first: { driftMinutes: 20 },
    second: { driftMinutes: 30, downloadBase: 'http://127.0.0.1:1/' },
    readAt: '/settings/general',
  }),
  updateMonitoringSettings: () => ({
    first: { idleS: 20 },
    second: { idleS: 30 },
    readAt: '/settings/monitoring',
  }),
  setAuditForwarding: () => ({
    first: { ...receiver, port: 1 },
    second: { ...receiver, port: 2, clientKey: SECRET },
    readAt: '/settings/audit-forwarding',
  }),
  saveLdap: ({ clusterId }) => providerInputs(ldap, clusterId),
  saveOidc: ({ clusterId }) => providerInputs(oidc, clusterId),
  async saveTwoFactorPolicy() {
    // Only a user who has a second factor may require one.
    const create = { id: 'ann', secretSealed: '', lastStep: 0 };
    await db().twoFactor.upsert({ where: { id: 'ann' }, create, update: {} });
    return { first: { policy: 'passwords' }, second: { policy: 'optional' } };
  },
  setHealthReportSchedule({ clusterId }) {
    const schedule = { clusterId, cron: '', timeZone: 'UTC', channelIds: [] };
    return {
      first: { ...schedule, language: 'en' },
      second: { ...schedule, language: 'zh' },
      readAt: `/clusters/${clusterId}/health/reports`,
    };
  },
} satisfies SaveCases;
