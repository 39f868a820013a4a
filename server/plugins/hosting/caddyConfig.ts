/** What a Caddyfile means, asked of Caddy itself, so that imports and snippets count. */
import { chmodSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { z } from 'zod'
import { type CliError, cliError } from '../../cli/command.ts'
import { linesFor, withLines, withoutCaddyfileLines } from './caddyfile.ts'
import type { Site } from './places.ts'
import { attempt, type ProcessResult, quoted } from './system.ts'

const Strings = z.array(z.string()).default([])
const Log = z.object({
  include: Strings,
  exclude: Strings,
  writer: z.object({ output: z.string() }).optional(),
  encoder: z.object({ fields: z.record(z.string(), z.object({ filter: z.string() })).optional() }).optional(),
})
const Server = z.object({
  listen: Strings,
  routes: z.array(z.object({ match: z.array(z.object({ host: Strings })).default([]) })).default([]),
  logs: z
    .object({
      default_logger_name: z.string().optional(),
      // Later versions of Caddy have a list for each host.
      logger_names: z.record(z.string(), z.union([z.string(), z.array(z.string())])).default({}),
      skip_hosts: Strings,
    })
    .optional(),
})
const Config = z.object({
  logging: z.object({ logs: z.record(z.string(), Log).optional() }).optional(),
  apps: z
    .object({ http: z.object({ servers: z.record(z.string(), Server).optional() }).optional() })
    .optional(),
})
type Config = z.infer<typeof Config>

const configOf = ({ out }: ProcessResult): Config => Config.parse(JSON.parse(out))

const SECRET_FIELDS = ['request>uri', 'request>headers', 'resp_headers']

/**
 * Runs a Caddy command on `text` in place of `file`. Imports are relative to the file, so the text lies beside it
 * meanwhile. Texts are Latin-1, which keeps the bytes of a comment in any encoding.
 */
export function tryCaddyfile(file: string, text: string, program: string, ...args: string[]): ProcessResult {
  const trial = join(dirname(file), '.gongni-trial')
  try {
    writeFileSync(trial, text, 'latin1')
    chmodSync(trial, 0o644)
    const outcome = attempt(program, ...args, '--adapter', 'caddyfile', '--config', trial)
    return { ...outcome, err: (outcome.err.split('\n').at(-1) ?? '').replaceAll(trial, file) }
  } finally {
    rmSync(trial, { force: true })
  }
}

export const rejectedBy = (file: string, { err }: ProcessResult): CliError =>
  cliError(
    `Caddy 不接受加上共拟之后的 ${file}。请先改正这个文件：\n${quoted(err)}`,
    `Caddy rejects ${file} with Gongni’s lines in it. Correct that file first:\n${quoted(err)}`,
  )

const serversOf = (config: Config): z.infer<typeof Server>[] =>
  Object.values(config.apps?.http?.servers ?? {}).filter(({ listen }) =>
    listen.some((address) => /:(80|443)$/.test(address)),
  )

/** The loggers that may hear of a request for the domain, over https or in the redirect from http. */
function loggersOf(config: Config, domain: string): string[] {
  const named = serversOf(config).flatMap(({ logs }) => {
    if (logs === undefined) return []
    const names =
      logs.logger_names[domain] ??
      logs.logger_names[domain.replace(/^[^.]+/, '*')] ??
      logs.default_logger_name ??
      ''
    const kinds = logs.skip_hosts.includes(domain) ? ['error'] : ['error', 'access']
    return [names].flat().flatMap((name) => kinds.map((kind) => `http.log.${kind}.${name}`))
  })
  return ['http.log.error', 'http.handlers.reverse_proxy', ...named]
}

/** As in Caddy, the longest matching name decides. */
function receives({ include, exclude }: z.infer<typeof Log>, logger: string): boolean {
  const longest = (names: string[]): number =>
    Math.max(0, ...names.filter((name) => `${logger}.`.startsWith(`${name}.`)).map(({ length }) => length))
  return include.length === 0 ? longest(exclude) === 0 : longest(include) > longest(exclude)
}

/** The names of the logs that would hold the domain's secret paths. */
function leakingLogs(config: Config, domain: string): string[] {
  const loggers = loggersOf(config, domain)
  return Object.entries({ default: Log.parse({}), ...config.logging?.logs })
    .filter(([, log]) => log.writer?.output !== 'discard' && loggers.some((logger) => receives(log, logger)))
    .filter(([, log]) => SECRET_FIELDS.some((field) => log.encoder?.fields?.[field]?.filter !== 'delete'))
    .map(([name]) => name)
}

export type NewCaddyfile = { text: string; added: string }

/** The server's Caddyfile with our site. Throws CliError if that would take another's site, or log a secret. */
export function addSite(file: string, before: string, site: Site): NewCaddyfile {
  const { domain } = site
  const theirs = withoutCaddyfileLines(before)
  const adapt = (text: string): ProcessResult => tryCaddyfile(file, text, 'caddy', 'adapt')

  // A file that Caddy rejects is reported below. An empty one is fine once it has our site.
  const old = adapt(theirs)
  const hosts = (old.isOk ? serversOf(configOf(old)) : []).flatMap(({ routes }) =>
    routes.flatMap(({ match }) => match.flatMap(({ host }) => host)),
  )
  if (hosts.some((host) => host.toLowerCase() === domain))
    throw cliError(
      `${file} 里已经有 ${domain} 的网站。请换一个域名，或先删掉那个网站。`,
      `${file} already has a site for ${domain}. Choose another name, or remove that site first.`,
    )

  const ours = linesFor(site)
  // The default log can be set only once. If the server does that itself, it needs the filter there.
  const lines = adapt(withLines(theirs, ours)).err.includes('duplicate global log')
    ? { ...ours, options: '' }
    : ours
  const text = withLines(theirs, lines)
  const adapted = adapt(text)
  if (!adapted.isOk) throw rejectedBy(file, adapted)
  const leaking = leakingLogs(configOf(adapted), domain).join(', ')
  const filter = quoted(/^\t\tformat [^]*?^\t\t\}/m.exec(ours.options)?.[0].replaceAll(/^\t\t/gm, '') ?? '')
  if (leaking !== '')
    throw cliError(
      `${file} 里的日志（${leaking}）会记下共拟的保密链接。请在全局的 log 和不限域名的网站（如 :80）的 log 里加上：\n${filter}`,
      `Logs in ${file} (${leaking}) would record Gongni’s secret links. Add this to each global log, and to the log of a site for any name, such as :80:\n${filter}`,
    )
  return { text, added: withLines('', lines) }
}
