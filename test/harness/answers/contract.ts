/** What a program may send or set. Lists become objects here, so that they may grow and be reordered. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { readConfig } from '../../../server/lib/config.ts'
import { type Answers, type Checkout, manifestOf } from './checkout.ts'

type Schema = {
  $ref?: string
  $defs?: Record<string, Schema>
  type?: string | string[]
  const?: string
  enum?: string[]
  default?: unknown
  properties?: Record<string, Schema>
  required?: string[]
  items?: Schema
  oneOf?: Schema[]
  anyOf?: Schema[]
}

type Operation = {
  operationId: string
  security?: object[]
  parameters: { name: string; in: string; required: boolean; schema: Schema }[]
  requestBody?: { content: Record<string, { schema?: Schema }> }
}

export type OpenApi = {
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, Schema> }
}

const setOf = (names: string[]): object => Object.fromEntries(names.map((name) => [name, true]))

const variantsOf = (schema: Schema): Schema[] =>
  (schema.oneOf ?? schema.anyOf)?.flatMap(variantsOf) ?? [schema]

const variantName = ({ properties, required, type, const: constant }: Schema): string =>
  String(properties?.['kind']?.const ?? required?.toSorted() ?? constant ?? type)

function shapeOf(given: Schema, definitions: Record<string, Schema> = {}): object {
  const { $defs = definitions, ...schema } = definitions[given.$ref?.split('/').at(-1) ?? ''] ?? given
  const { properties = {}, required = [], items, oneOf, anyOf, enum: values = [], ...limits } = schema
  const variants = (oneOf ?? anyOf ?? []).flatMap(variantsOf)
  return {
    ...limits,
    description: undefined,
    default: 'default' in schema ? schema.default : 'none',
    required: required.toSorted(),
    ...(values.length > 0 && { values: setOf(values) }),
    ...(items && { items: shapeOf(items, $defs) }),
    ...Object.fromEntries(
      Object.entries(properties).map(([name, field]) => [`<${name}>`, shapeOf(field, $defs)]),
    ),
    ...Object.fromEntries(variants.map((variant) => [`(${variantName(variant)})`, shapeOf(variant, $defs)])),
  }
}

export function requestShapes({ paths, components }: OpenApi): Answers {
  const bodyShape = (schema: Schema = {}): object =>
    shapeOf(components.schemas[schema.$ref?.split('/').at(-1) ?? ''] ?? schema)
  const answers: Answers = {}
  for (const [path, operations] of Object.entries(paths))
    for (const [method, { operationId, security = [], parameters, requestBody }] of Object.entries(
      operations,
    ))
      answers[`request ${method.toUpperCase()} ${path}`] = {
        operationId,
        security: setOf(security.flatMap((scheme) => Object.keys(scheme))),
        parameters: shapeOf({
          properties: Object.fromEntries(parameters.map(({ name, schema }) => [name, schema])),
          required: parameters.filter(({ required }) => required).map(({ name }) => name),
        }),
        takesBody: requestBody !== undefined,
        body: Object.fromEntries(
          Object.entries(requestBody?.content ?? {}).map(([type, { schema }]) => [type, bodyShape(schema)]),
        ),
      }
  return answers
}

/** The arguments in the usage lines of `gongni --help`, by command. */
export function usageOf(help: string): object {
  const words: Record<string, string[]> = {}
  for (const [, name = '', rest = ''] of help.matchAll(/^ {2}gongni (\S+) (.*)$/gmu))
    (words[name] ??= []).push(...(rest.match(/\[.*?\]|\S+/gu) ?? []))
  return Object.fromEntries(Object.entries(words).map(([name, list]) => [name, setOf(list)]))
}

/** Only parsed. Each differs from its default, so a name that is no longer read shows. */
const SETTINGS = {
  GONGNI_DATA: 'elsewhere',
  DATABASE_URL: 'postgres://localhost/gongni',
  REDIS_URL: 'redis://localhost',
  GONGNI_PORT: '8000',
  GONGNI_HOST: '::',
  GONGNI_LAN: 'true',
  GONGNI_URL: 'https://plans.example.org',
  GONGNI_TLS_CERT: 'cert.pem',
  GONGNI_TLS_KEY: 'key.pem',
  GONGNI_LOG_LEVEL: 'debug',
  GONGNI_METRICS: 'everyone',
  GONGNI_TRUSTED_PROXIES: '10.0.0.1',
  GONGNI_BACKUP_KEEP: '3',
  GONGNI_BACKUP_DIR: 'copies',
  GONGNI_DRIVES: 'drives',
  GONGNI_ROBOT_HOSTS: 'robots.example.org',
  GONGNI_ROBOT_DELAY: '1',
  GONGNI_PROXY: 'off',
  GONGNI_SOCKETS_PER_SESSION: '11',
  GONGNI_SOCKETS_PER_TOKEN: '12',
  GONGNI_SOCKETS_PER_PLAN: '13',
  GONGNI_NEW_CLIENT_IDS: '14',
  GONGNI_NEW_CLIENT_IDS_PER_TOKEN: '15',
  GONGNI_MIB_PER_DAY: '16',
  GONGNI_MIB_PER_DAY_PER_TOKEN: '17',
}

export async function probeSettings(checkout: Checkout): Promise<Answers> {
  const config: { readConfig: typeof readConfig } = await import(
    pathToFileURL(join(checkout.root, 'server/lib/config.ts')).href
  )
  // Undefined would not be recorded, and a value in its place would pass as an added field.
  const read = (environment: Record<string, string>, ...args: string[]): unknown =>
    JSON.parse(JSON.stringify(config.readConfig(environment, args), (_, value) => value ?? null))
  const { scripts, bin } = manifestOf(checkout)
  return {
    'package.json': { scripts: setOf(Object.keys(scripts)), bin },
    'settings by default': read({}),
    'settings with --lan': read({}, '--lan'),
    'settings with every variable': read(SETTINGS),
    'settings with an https port': read({ GONGNI_HTTPS_PORT: '8443' }),
    'settings with a system proxy': read({ HTTPS_PROXY: 'http://proxy.example.org:3128' }),
  }
}
