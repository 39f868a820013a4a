import { z } from 'zod'
import { MAX_JSON_BYTES, MAX_STRUCTURE_BYTES } from '#shared/plan/validation/limits.ts'
import { RefusalBody } from '#shared/plan/validation/refusals.ts'
import { Role } from '#shared/record/roles.ts'
import { API_BASE, isRaw, type RawBody, type Route } from './route.ts'
import { ROUTE_TABLE } from './routeTable.ts'

type Direction = 'input' | 'output'
type Schemas = Record<string, object>

const COMPONENTS = '#/components/schemas'

const SECURITY: Record<Route['auth'], object[]> = {
  public: [],
  session: [{ session: [] }],
  'session-or-token': [{ session: [] }, { token: [] }],
}

const ERRORS = `The request failed. Status 429 comes with Retry-After, in seconds. Most bodies may have \
${MAX_JSON_BYTES / 1024} KiB. Where more is allowed, it is for the text of strings: the rest may have \
${MAX_STRUCTURE_BYTES / 1024} KiB. A larger body is too-large, and one nested over 500 deep is malformed.`

const SESSIONS = `A browser holds one session per committee, up to 20, in this cookie: gongni, or __Host-gongni on https. \
Cookies ignore the port, so it also gets one named after the installation and port. A request uses the session of the \
user in its gongni-from header, or else of the plan in its path, or else the newest.`

const ACCESS = `Without an API token, every request except GET needs the server's own Origin header. An operation's \
roles, all by default, are those that may call it. They still get 403 for what belongs to somebody else, for an event \
or an earlier text that the role is not allowed, and for what needs a federation.`

const TOKENS = `A token opens only its own plans, with its role, and creates none. An operation that does not list it \
answers 403, except that POST /plans answers 200 for the id of the token's own plan.`

/** Describes a body, and adds its JSON Schema to `schemas` as `name`. */
function content(schemas: Schemas, name: string, body: z.ZodType | RawBody, io: Direction): object {
  if (isRaw(body)) return Object.fromEntries(body.mediaTypes.map((type) => [type, {}]))
  const $ref = `${COMPONENTS}/${name}`
  const schema = z.toJSONSchema(body, {
    io,
    override: ({ jsonSchema }) => {
      // Later versions may add fields to a response.
      if (io === 'output' && jsonSchema.additionalProperties === false) delete jsonSchema.additionalProperties
      // The server sets these, whatever a request says.
      for (const [key, field] of Object.entries(jsonSchema.properties ?? {}))
        if (io === 'input' && typeof field === 'object' && field.readOnly) delete jsonSchema.properties?.[key]
    },
  })
  // A schema with a capitalised `id` becomes a component. Not in a request, where it could have another shape.
  const isNamed = (key: string): boolean => io === 'output' && /^[A-Z]/u.test(key)
  // zod's references start at the schema's root, OpenAPI's at the document's.
  const json = JSON.stringify(schema).replace(/"\$ref":"#(\/\$defs\/(\w+))?/gu, (_match, local = '', key) =>
    key !== undefined && isNamed(key) ? `"$ref":"${COMPONENTS}/${key}` : `"$ref":"${$ref}${local}`,
  )
  const { $defs = {}, ...root } = JSON.parse(json) as { $defs?: Schemas }
  const { named = [], own } = Object.groupBy(Object.entries($defs), ([key]) =>
    isNamed(key) ? 'named' : 'own',
  )
  Object.assign(schemas, Object.fromEntries(named), {
    [name]: { ...root, $defs: own && Object.fromEntries(own) },
  })
  return { 'application/json': { schema: { $ref } } }
}

function parameters(location: 'path' | 'query', object: z.ZodObject | undefined): object[] {
  if (object === undefined) return []
  const { properties = {}, required = [] } = z.toJSONSchema(object, { io: 'input' })
  return Object.entries(properties).map(([name, schema]) => ({
    name,
    in: location,
    required: required.includes(name),
    description: typeof schema === 'object' ? schema.description : undefined,
    schema,
  }))
}

function operation(schemas: Schemas, operationId: string, route: Route): object {
  const { summary, role, body, statuses = [200] } = route
  const success = content(schemas, `${operationId}.response`, route.response, 'output')
  return {
    operationId,
    summary,
    description: role && `Roles: ${Role.options.filter((each) => role(each)).join(', ')}.`,
    security: SECURITY[route.auth],
    parameters: [...parameters('path', route.params), ...parameters('query', route.query)],
    requestBody: body && {
      required: true,
      content: content(schemas, `${operationId}.body`, body, 'input'),
    },
    responses: {
      ...Object.fromEntries(
        statuses.map((status) => [
          status,
          { description: status === 201 ? 'Created' : 'OK', content: success },
        ]),
      ),
      ...Object.fromEntries(
        Object.entries(route.errors ?? {}).map(([status, error]) => [
          status,
          { description: 'Refused', content: content(schemas, `${operationId}.${status}`, error, 'output') },
        ]),
      ),
      default: { $ref: '#/components/responses/Error' },
    },
  }
}

/** The route table as an OpenAPI 3.1 document. */
export function openApiDocument(cookieName: string): { openapi: string; [field: string]: unknown } {
  const schemas: Schemas = {}
  const paths: Record<string, Record<string, object>> = {}
  for (const [area, group] of Object.entries(ROUTE_TABLE))
    for (const [name, route] of Object.entries(group)) {
      const item = (paths[route.path.replace(/:(\w+)/g, '{$1}')] ??= {})
      item[route.method.toLowerCase()] = { tags: [area], ...operation(schemas, `${area}.${name}`, route) }
    }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Gongni API',
      version: '1',
      description: ACCESS,
    },
    servers: [{ url: API_BASE }],
    paths,
    components: {
      schemas,
      responses: {
        Error: { description: ERRORS, content: content(schemas, 'Error', RefusalBody, 'output') },
      },
      securitySchemes: {
        session: { type: 'apiKey', in: 'cookie', name: cookieName, description: SESSIONS },
        token: { type: 'http', scheme: 'bearer', description: TOKENS },
      },
    },
  }
}
