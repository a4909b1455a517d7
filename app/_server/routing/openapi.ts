import * as z from 'zod'
import { graphSchema, type Operation, problemSchema, type Route, routes, streams } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'

type JsonObject = Record<string, unknown>

const reference = (name: string): JsonObject => ({ $ref: `#/components/schemas/${name}` })

/** The OpenAPI 3.1 document of the API, built from the schemas that validate its requests and responses. */
export function openApi(): JsonObject {
  const paths: Record<string, JsonObject> = {}
  for (const [id, route] of Object.entries(routes)) {
    const path = `/api/v1/${route.path}`
    paths[path] = { ...paths[path], [route.method.toLowerCase()]: operation(id, route) }
  }
  for (const [id, stream] of Object.entries(streams)) {
    const { method, tag, path, summary, type, body } = stream
    paths[`/api/v1/${path}`] = {
      [method.toLowerCase()]: {
        operationId: id,
        tags: [tag],
        summary,
        description: describeOperation(stream),
        parameters: [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => ({ name, in: 'path', required: true, schema: { type: 'string' } })),
        ...(body ? { requestBody: bodyOf(body) } : {}),
        responses: {
          200: { description: 'The stream.', content: { [type]: { schema: { type: 'string' } } } },
          default: problemResponseSpec,
        },
      },
    }
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Phat Bricks',
      version: '1',
      description:
        'Build, compile, deploy and monitor oracle workflows. Actions on a deployment are signed by its owner; see the deployment operations.',
    },
    servers: [{ url: withBasePath('') || '/' }],
    paths,
    components: {
      schemas: { Graph: schemaOf(graphSchema, 'input'), Problem: schemaOf(problemSchema, 'output') },
      securitySchemes: {
        token: {
          type: 'http',
          scheme: 'bearer',
          description: 'An API token, a read-only link’s secret or PHAT_ACCESS_TOKEN, if the server requires authentication.',
        },
      },
    },
    security: [{}, { token: [] }],
  }
}

const problemResponseSpec = {
  description: 'A problem document (RFC 9457).',
  content: { 'application/problem+json': { schema: reference('Problem') } },
}

const REQUIRED_ACCESS_TEXTS = {
  nothing: 'no token',
  link: 'any role, or a read-only link',
  builder: 'an editor of the installation or of a workflow',
  viewer: 'a viewer',
  editor: 'an editor',
  admin: 'an admin',
} as const

function describeOperation({ description, access: { needs, on, byLink } }: Pick<Operation, 'description' | 'access'>): string {
  const access = `In a team it requires ${REQUIRED_ACCESS_TEXTS[needs]}${on ? ' of the workflow' : ''}${byLink ? ', or a read-only link' : ''}.`
  return description ? `${description}\n\n${access}` : access
}

function operation(id: string, route: Route): JsonObject {
  const { summary, tag, params, query, body, reply, status = 200, problems = [] } = route
  return {
    operationId: id,
    tags: [tag],
    summary,
    description: describeOperation(route),
    parameters: [...parameters(params, 'path'), ...parameters(query, 'query')],
    ...(body ? { requestBody: bodyOf(body) } : {}),
    responses: {
      [status]: { description: 'Success.', content: { 'application/json': { schema: schemaOf(reply, 'output') } } },
      default:
        problems.length === 0
          ? problemResponseSpec
          : { ...problemResponseSpec, description: `A problem document; codes: ${problems.join(', ')}.` },
    },
  }
}

const bodyOf = (schema: z.ZodType): JsonObject => ({
  required: true,
  content: { 'application/json': { schema: schemaOf(schema, 'input') } },
})

function parameters(schema: z.ZodType | undefined, location: 'path' | 'query'): JsonObject[] {
  if (!schema) return []
  const { properties = {}, required = [] } = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' })
  return Object.entries(properties).map(([name, property]) => ({
    name,
    in: location,
    required: location === 'path' || required.includes(name),
    schema: property,
  }))
}

function schemaOf(schema: z.ZodType, io: 'input' | 'output'): JsonObject {
  const {
    $schema: _,
    $defs: __,
    ...rest
  } = z.toJSONSchema(schema, {
    io,
    unrepresentable: 'any',
    override({ zodSchema, jsonSchema }) {
      // The graph schema occurs in a dozen operations, so they refer to one definition.
      const isGraph = zodSchema === graphSchema || z.globalRegistry.get(zodSchema)?.schemaOf === 'graph'
      if (!isGraph || schema === graphSchema) return
      for (const key of Object.keys(jsonSchema)) delete jsonSchema[key as keyof typeof jsonSchema]
      Object.assign(jsonSchema, reference('Graph'))
    },
  })
  return anyJson(rest)
}

/** Replaces references to the only recursive schema, “any JSON”, with OpenAPI’s empty schema. */
function anyJson<T>(value: T): T {
  return JSON.parse(JSON.stringify(value), (_, inner: unknown) =>
    typeof inner === 'object' && inner !== null && '$ref' in inner && String(inner.$ref).startsWith('#/$defs/') ? {} : inner,
  )
}
