import 'server-only';
import { z } from 'zod';
import { singleton } from '@/lib/core/singleton';
import { deckVersion } from '@/lib/core/version';
import { KEY_PATTERN } from './idempotency';
import { componentSchemas, type JsonSchema, jsonSchema } from './json-schema';
import { extrasOf, paramsIn, pathFields, takesQuery } from './request';
import { type ApiRoute, apiRoutes } from './requests';
import { Done, ErrorResponse } from './schemas';

const OVERVIEW = `Send an API token as a bearer token. You create tokens in Deck under My account → API tokens. To change a cluster, call an operation's \`review\` endpoint. Then call its \`start\` endpoint with the same input, and confirm any warnings that the review returned. Then poll \`/runs/{runId}\` until \`active\` is false. To change a parameter, use the operation \`configure\`. Lists return \`items\` and \`next\`. To get the next page, pass \`next\` as \`cursor\`. On the last page, \`next\` is null. A name works in place of an id, if the item has one. Requests with unknown fields are rejected. Responses may gain fields and enum values.`;

const idempotencyKey = {
  name: 'Idempotency-Key',
  in: 'header',
  description:
    'A unique value, such as a UUID. For 30 days, a retry with the same API token, idempotency key and request returns the first result and does not start the operation again.',
  schema: jsonSchema(z.string().regex(KEY_PATTERN), 'input'),
};

const binary = { schema: { type: 'string', format: 'binary' } };

const fileBody = {
  required: true,
  description: 'The bytes of the file, without multipart encoding.',
  content: { 'application/octet-stream': binary },
};

const json = (schema: object) => ({ 'application/json': { schema } });

/** Returns the schema of a route's query or body: its input and extra fields, without those of the path. */
function fieldsOf(route: ApiRoute, schema = jsonSchema(route.input ?? z.object({}), 'input')): JsonSchema {
  const variants = schema.oneOf ? 'oneOf' : 'anyOf';
  if (schema[variants])
    return { ...schema, [variants]: schema[variants].map((each) => fieldsOf(route, each)) };
  const inPath = pathFields(route);
  const { properties: extras } = jsonSchema(z.object(extrasOf(route)), 'input');
  const own = Object.entries(schema.properties ?? {}).filter(([name]) => !inPath.includes(name));
  const required = schema.required?.filter((name) => !inPath.includes(name));
  return {
    ...schema,
    properties: { ...extras, ...Object.fromEntries(own) },
    required: required?.length ? required : undefined,
  };
}

function bodyOf(route: ApiRoute): object | undefined {
  if (takesQuery(route)) return route.upload && fileBody;
  const schema = fieldsOf(route);
  const isEmpty = schema.properties && Object.keys(schema.properties).length === 0;
  return isEmpty
    ? undefined
    : { required: Boolean(schema.required ?? !schema.properties), content: json(schema) };
}

function parametersOf(route: ApiRoute): object[] {
  const { properties = {}, required = [] }: JsonSchema = takesQuery(route) ? fieldsOf(route) : {};
  return [
    ...paramsIn(route.path).map((name) => ({
      name,
      in: 'path',
      required: true,
      schema: { type: 'string' },
    })),
    ...Object.entries(properties).map(([name, schema]) => ({
      name,
      in: 'query',
      required: required.includes(name),
      description: typeof schema === 'object' ? schema.description : undefined,
      schema,
    })),
    ...(route.starts ? [idempotencyKey] : []),
  ];
}

function operationOf(route: ApiRoute): object {
  const { id, tag, summary, description, role, output = Done, starts, download, on, path } = route;
  const isDeckWide = on === 'deck' || (!on && !/\{(clusterId|runId)\}/.test(path));
  return {
    operationId: id,
    tags: [tag],
    summary,
    description: [
      description,
      `Requires the ${role} role${isDeckWide ? ' on all clusters' : ''}.`,
      route.runsScripts && 'The token must have been created with the right to run scripts.',
    ]
      .filter(Boolean)
      .join('\n\n'),
    parameters: parametersOf(route),
    requestBody: bodyOf(route),
    responses: {
      [starts ? 202 : 200]: {
        description: starts ? 'Accepted' : 'OK',
        content: download ? { [download]: binary } : json(jsonSchema(output, 'output')),
      },
      default: { $ref: '#/components/responses/Error' },
    },
  };
}

function build(): object {
  const paths: Record<string, Record<string, object>> = {};
  for (const route of apiRoutes)
    paths[route.path] = { ...paths[route.path], [route.method.toLowerCase()]: operationOf(route) };
  return {
    openapi: '3.1.0',
    info: { title: 'DolphinDB Deck', version: deckVersion, description: OVERVIEW },
    servers: [{ url: '/api/v1' }],
    security: [{ token: [] }],
    paths,
    components: {
      securitySchemes: { token: { type: 'http', scheme: 'bearer' } },
      schemas: componentSchemas(),
      responses: {
        Error: {
          description:
            '400: invalid input. 401: no valid token. 403: the token’s role does not allow this. 404: not found, or the token has no access. 409: the cluster is busy, is in a change freeze, or has changed in the meantime. 422: rejected by a check. 503: try again later.',
          content: json(jsonSchema(ErrorResponse, 'output')),
        },
      },
    },
  };
}

/** Returns the OpenAPI document, which is built from the routes on first use. It holds no data of this installation. */
export const openApiDocument = (): object => singleton('openapi', build);
