import { expect, test } from 'vitest';
import { z } from 'zod';
import { operations } from '@/lib/registry/kinds';
import { handleApi } from './handle';
import { apiRoutes } from './requests';

const response = await handleApi(new Request('http://deck/api/v1/openapi.json'));
const text = await response.text();
const document = JSON.parse(text);

test('the OpenAPI document needs no token and gives every route a unique operationId', () => {
  expect(response.status).toBe(200);
  const ids = apiRoutes.map(({ path, method }) => document.paths[path][method.toLowerCase()].operationId);
  expect(new Set(ids).size).toBe(apiRoutes.length);
});

test('every reference in the document resolves', () => {
  const references = [...text.matchAll(/"\$ref":"#([^"]*)"/g)].map(([, path = '']) => path);
  expect(references).toContain('/components/schemas/Run');
  const target = (path: string) =>
    path
      .split('/')
      .slice(1)
      .reduce((at, name) => at?.[name], document);
  expect(references.filter((path) => path === '' || !target(path) || target(path).$ref)).toEqual([]);
  expect(document.components.schemas.Run.properties.title).toEqual({ $ref: '#/components/schemas/Text' });
});

test.each(Object.entries(operations))(
  '%s has its full input schema in the review, dry-run and start endpoints',
  (kind, { input }) => {
    const { clusterId: _, ...fields } = z.toJSONSchema(input, { io: 'input' }).properties ?? {};
    for (const verb of ['review', 'dry-run', 'start']) {
      const { requestBody } = document.paths[`/clusters/{clusterId}/operations/${kind}/${verb}`].post;
      const described = requestBody.content['application/json'].schema.properties.input;
      expect(Object.keys(described.properties)).toEqual(Object.keys(fields));
      expect(described.properties).toMatchObject(fields);
    }
  },
);
