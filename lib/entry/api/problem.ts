import { forScripts, withRoutes } from '@/lib/core/remedies/for-scripts';
import type { Problem } from './schemas';

/** Errors about one field, which a form shows beside it. */
const fieldOf: Record<string, string> = {
  'ALERT-ADDRESS': 'url',
  'ALERT-CHANNEL-NAME': 'name',
  'ALERT-LIMIT': 'threshold',
  'ALERT-MENTION': 'routing.mentions',
  'ALERT-NO-CLUSTER': 'routing.clusters',
  'ALERT-PASSWORD': 'password',
  'ALERT-PATTERN': 'text',
  'ALERT-SIGNING-KEY': 'secret',
  'ALERT-SILENCE-END': 'endsAt',
  'CREDENTIAL-NAME': 'name',
  'HEALTH-RISK-END': 'endsAt',
  'OFFSITE-CLUSTERS': 'clusterIds',
  'OFFSITE-ENCRYPTION-FIXED': 'encryptionKey',
  'OFFSITE-ENCRYPTION-KEY': 'encryptionKey',
  'OFFSITE-KEY': 'secretKey',
  'OFFSITE-LOCATION': 'location',
  'OFFSITE-NAME': 'name',
  'REPORT-CHANNEL': 'channelIds',
  'SUPPORT-RANGE': 'range',
  'USER-NAME-TAKEN': 'username',
};

const hostKey = 'POST /hosts/{hostId}/key/scan, POST /hosts/{hostId}/key/accept';

/** Where the console shows a button beside the error, a script needs the route. */
const nextCall: Record<string, string> = {
  'CHANGE-REQUESTED': 'POST /clusters/{clusterId}/requests/{requestId}/approve',
  'CREDENTIAL-ADDRESS': 'POST /credentials/{credentialId}/addresses',
  'CREDENTIAL-PRIVATE': 'POST /credentials',
  'HOST-EXISTS': 'GET /hosts',
  'HOST-KEY-MISSING': hostKey,
  'HOST-KEY-MOVED': hostKey,
  'PLUGIN-FILE-GONE': 'POST /clusters/{clusterId}/plugin-files/upload',
  'SSH-AUTH': 'POST /credentials/{credentialId}, POST /hosts/{hostId}/login/retry',
  'SSH-HOST-KEY-CHANGED': hostKey,
  'SSH-HOST-KEY-UNKNOWN': hostKey,
};

/** Returns an error as the API reports it. */
export function apiProblem(error: Problem): Problem {
  const problem = forScripts({
    ...error,
    remedy: error.remedy && withRoutes(error.remedy, nextCall[error.code]),
  });
  const { code, text, seen, fields } = problem;
  const field = fieldOf[code];
  return {
    ...problem,
    ...(field && !fields && { fields: { [field]: text } }),
    // The command line prints only `seen`.
    ...(fields &&
      !seen && {
        seen: Object.entries(fields)
          .map(([name, { en }]) => `${name}: ${en}`)
          .join('\n'),
      }),
    // `seen` is the path of the request's page.
    ...(code === 'CHANGE-REQUESTED' && { requestId: seen?.split('/').at(-1) }),
  };
}
