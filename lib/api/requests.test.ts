import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ruleOf } from '@/lib/testing/access/rules';
import { UPLOAD } from '@/server/front.mjs';
import { allRequests } from './requests';
import { operationRoutes } from './requests/operations';

const RECORD = 'lib/testing/access/record.txt';

function lineOf([name, request]) {
  const { method, exempt, path, also } = request;
  const routes = [path, also?.path].filter(Boolean).map((each) => `${method} ${each}`);
  const lock = method === 'GET' ? 'reads' : (exempt ?? 'locked');
  const rule = ruleOf(request) + (request.runsScripts ? ', runs scripts' : '');
  return [name, rule, lock, routes.join(', ') || 'no tokens'].join(' | ');
}

test('a recorded request keeps its role, its exemption and its routes for tokens', () => {
  // The routes of all operations come from one function.
  const lines = [...allRequests].filter(([, { operation = 'start' }]) => operation === 'start').map(lineOf);
  if (process.env.UPDATE_TABLES) writeFileSync(RECORD, `${lines.sort().join('\n')}\n`);
  const recorded = readFileSync(RECORD, 'utf8').trim().split('\n');
  expect(recorded.length).toBeGreaterThan(250);
  expect(recorded.filter((line) => !lines.includes(line))).toEqual([]);
});

test('every request is in the list, under a name of its own', () => {
  const dir = 'lib/api/requests';
  const names = readdirSync(dir).flatMap(
    (file) => readFileSync(`${dir}/${file}`, 'utf8').match(/(?<=^ {2})\w+(?=: request\()/gm) ?? [],
  );
  expect(names.length).toBeGreaterThan(250);
  expect(names.filter((name, at) => !allRequests.has(name) || names.indexOf(name) !== at)).toEqual([]);
  expect(operationRoutes.filter(([name]) => names.includes(name))).toEqual([]);
});

test('tokens cannot do what only a person may', () => {
  const closed = [
    // A Query login lasts as long as its browser session.
    ...['logInToQuery', 'logOutOfQuery', 'runScript'],
    // They change how a person proves who they are.
    ...['changeOwnPassword', 'offerAuthenticator', 'enrolAuthenticator', 'renewRecoveryCodes'],
    ...['turnOffTwoFactor', 'resetTwoFactor', 'saveTwoFactorPolicy'],
    // Control of a sign-in provider allows signing in as anyone.
    ...['saveLdap', 'saveOidc', 'testLdap', 'testOidc', 'checkUsers'],
    // They create tokens, or end those that only a person can replace.
    ...['createToken', 'revokeToken', 'createMetricsToken', 'removeMetricsToken'],
    // Deck's key is never in the hands of a token, and a restore can bring back revoked tokens.
    ...['confirmKey', 'confirmHeld'],
  ];
  expect(closed.filter((name) => allRequests.get(name).path !== undefined)).toEqual([]);
});

test('the server lets exactly the uploads take longer than a minute, at both of their addresses', () => {
  for (const [name, { path, upload = false }] of allRequests)
    for (const address of [`/api/${name}`, ...(path ? [`/api/v1${path}`] : [])])
      expect(UPLOAD.test(`${address}?name=a.zip`), address).toBe(upload);
});
