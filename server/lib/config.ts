import { delimiter } from 'node:path'
import { parseArgs } from 'node:util'
import { z } from 'zod'
import { TrustedProxies } from './clientAddress.ts'
import { Limits } from './limits.ts'
import { bilingual } from './locale.ts'
import { LogLevel } from './log/log.ts'
import { type Proxy, proxyOf, ProxySetting } from './proxy.ts'
import { DatabaseUrl, RedisUrl } from './serviceUrl.ts'

/** Host names, which mean https, or origins. */
const RobotOrigins = z
  .string()
  .transform((list) =>
    list
      .split(/[\s,]+/)
      .flatMap((host) => (host === '' ? [] : host.includes('://') ? host : `https://${host}`)),
  )
  .pipe(
    z
      .url({ protocol: /^https?$/ })
      .transform((url) => new URL(url).origin)
      .array(),
  )

/** The server's settings (docs/operate/deployment.md). Flags override the environment. */
export const Config = z.object({
  data: z.string().min(1).default('data'),
  /** Null means SQLite in the data folder. */
  databaseUrl: DatabaseUrl.nullable().default(null),
  redisUrl: RedisUrl.nullable().default(null),
  port: z.coerce.number().int().min(0).max(65_535).default(8440),
  host: z.string().min(1).default('127.0.0.1'),
  /** Listen on every interface and use the office network address in links. */
  lan: z.union([z.boolean(), z.stringbool()]).default(false),
  /** The public address; null means where the server listens. */
  url: z
    .url({ protocol: /^https?$/, abort: true })
    .transform((url) => url.replace(/\/+$/, ''))
    .refine((url) => new URL(url).pathname === '/' && !/[?#]/.test(url), {
      error: () =>
        bilingual(
          '地址不能带路径，请使用单独的域名或端口',
          'a sub-path is not supported; use a host name or port of its own',
        ),
    })
    .nullable()
    .default(null),
  /** Also serves https there, with a local certificate authority. */
  httpsPort: z.coerce.number().int().min(0).max(65_535).nullable().default(null),
  tlsCert: z.string().nullable().default(null),
  tlsKey: z.string().nullable().default(null),
  /** The ICP filing number, which a site on the mainland must show. */
  icp: z.string().trim().min(1).max(100).nullable().default(null),
  logLevel: LogLevel.default('info'),
  /** Who may read /metrics. */
  metrics: z.enum(['loopback', 'everyone']).default('loopback'),
  trustedProxies: TrustedProxies,
  /** How many daily backups to keep; 0 turns them off. */
  backupKeep: z.coerce.number().int().min(0).default(14),
  /** Gets a second copy of the daily backups. */
  backupDir: z.string().nullable().default(null),
  /** Where to look for backups to restore; null means this system's removable drives. */
  drives: z
    .string()
    .transform((list) => list.split(delimiter))
    .nullable()
    .default(null),
  /** Where a group robot may be, besides the three services. */
  robotOrigins: RobotOrigins.default([]),
  /** Seconds that a reminder waits before a robot posts it. */
  robotDelay: z.coerce.number().min(0).max(600).default(20),
  proxySetting: ProxySetting.nullable().default(null),
  ...Limits.shape,
})
type Settings = z.infer<typeof Config>
export type Config = Settings & { proxy?: Proxy | undefined }

const NAMES: Record<keyof Settings, string> = {
  data: 'GONGNI_DATA',
  databaseUrl: 'DATABASE_URL',
  redisUrl: 'REDIS_URL',
  port: 'GONGNI_PORT',
  host: 'GONGNI_HOST',
  lan: 'GONGNI_LAN',
  url: 'GONGNI_URL',
  httpsPort: 'GONGNI_HTTPS_PORT',
  tlsCert: 'GONGNI_TLS_CERT',
  tlsKey: 'GONGNI_TLS_KEY',
  icp: 'GONGNI_ICP',
  logLevel: 'GONGNI_LOG_LEVEL',
  metrics: 'GONGNI_METRICS',
  trustedProxies: 'GONGNI_TRUSTED_PROXIES',
  backupKeep: 'GONGNI_BACKUP_KEEP',
  backupDir: 'GONGNI_BACKUP_DIR',
  drives: 'GONGNI_DRIVES',
  robotOrigins: 'GONGNI_ROBOT_HOSTS',
  robotDelay: 'GONGNI_ROBOT_DELAY',
  proxySetting: 'GONGNI_PROXY',
  socketsPerSession: 'GONGNI_SOCKETS_PER_SESSION',
  socketsPerToken: 'GONGNI_SOCKETS_PER_TOKEN',
  socketsPerPlan: 'GONGNI_SOCKETS_PER_PLAN',
  newClientIds: 'GONGNI_NEW_CLIENT_IDS',
  newClientIdsPerToken: 'GONGNI_NEW_CLIENT_IDS_PER_TOKEN',
  mibPerDay: 'GONGNI_MIB_PER_DAY',
  mibPerDayPerToken: 'GONGNI_MIB_PER_DAY_PER_TOKEN',
  recordMibPerWriter: 'GONGNI_RECORD_MIB_PER_WRITER',
  recordMibPerPerson: 'GONGNI_RECORD_MIB_PER_PERSON',
  recordMibPerGroup: 'GONGNI_RECORD_MIB_PER_GROUP',
}

/** Reads the settings. Throws an Error with one sentence that names the setting at fault. */
export function readConfig(environment: Record<string, string | undefined>, args: readonly string[]): Config {
  const { values } = parseArgs({
    args: [...args],
    options: { port: { type: 'string' }, data: { type: 'string' }, lan: { type: 'boolean' } },
  })
  const given = Object.fromEntries(
    Object.entries(NAMES)
      .map(([key, name]) => [key, environment[name] || undefined])
      .filter(([, value]) => value !== undefined),
  )
  const parsed = Config.safeParse({ ...given, ...values })
  if (!parsed.success) {
    const key = Object.keys(NAMES).find((name) => name === parsed.error.issues[0]?.path[0])
    const setting = `${key === 'data' || key === 'port' ? `--${key} or ` : ''}${NAMES[key as keyof Settings]}`
    throw new Error(bilingual('设置有误', `${setting} is not usable: ${parsed.error.issues[0]?.message}`))
  }
  if ((parsed.data.tlsCert === null) !== (parsed.data.tlsKey === null)) {
    throw new Error(bilingual('证书和私钥须同时设置', 'GONGNI_TLS_CERT and GONGNI_TLS_KEY go together'))
  }
  const { httpsPort, tlsCert, url, databaseUrl } = parsed.data
  if (httpsPort !== null && (tlsCert !== null || databaseUrl !== null || url?.startsWith('https:'))) {
    const why =
      'GONGNI_HTTPS_PORT is for one http server: not with GONGNI_TLS_CERT, an https GONGNI_URL or DATABASE_URL'
    throw new Error(bilingual('设置有误', why))
  }
  const config = { ...parsed.data, proxy: proxyOf(parsed.data.proxySetting, environment) }
  return config.lan && config.host !== '::' ? { ...config, host: '0.0.0.0' } : config
}
