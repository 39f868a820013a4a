/** The code that is probed, and the conditions that make its answers repeatable. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { source } from '../programs.ts'
import { type ProbedRelease, releasedFile, releasedJson } from '../released.ts'

/** What each probe got, by the probe's name. */
export type Answers = Record<string, unknown>

export type Checkout = {
  root: string
  /** The file that runs a program, given its path from the root. */
  program: (path: string) => string
}

export const manifestOf = ({ root }: Checkout): { version: string; scripts: object; bin: object } =>
  JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))

/** Many answers depend on the date, so it is fixed rather than masked. */
export const ENVIRONMENT = {
  NODE_OPTIONS: `--import=${pathToFileURL(source('test/fixtures/frozenClock.mjs')).href}`,
  TZ: 'Asia/Shanghai',
  GONGNI_LANG: 'zh',
  GONGNI_ENV_FILE: '',
  GONGNI_LOG_LEVEL: 'error',
  GONGNI_BACKUP_KEEP: '0',
  GONGNI_DRIVES: source('test/no-drives'),
}

export type Who = 'chair' | 'member' | 'delegate' | 'guest' | 'federation'

export type Fixture = Partial<Record<Who, { cookie: string; me: { user: { id: string } } }>> & {
  release: ProbedRelease
  database: Buffer
  plans: Record<string, string>
  files?: Record<string, string>
  submissions?: object
  publicPage?: string
}

export const fixtureOf = (release: ProbedRelease): Fixture => ({
  ...releasedJson(release, 'expected.json'),
  release,
  database: releasedFile(release, 'gongni.sqlite'),
})

/** An id, a secret or a hash, in JSON. */
const TOKEN = /(?<=\\n|[^\w-])(?:[\w-]{22}|[\w-]{43}|[\da-f]{64})(?![\w-])/gu

/** Replaces the port, the version, and the tokens that `isKnown` does not vouch for, in keys and in values. */
export function masked(answer: unknown, checkout: Checkout, isKnown: (token: string) => boolean): unknown {
  return JSON.parse(
    JSON.stringify(answer)
      .replaceAll(/127\.0\.0\.1:(?!8440\b)\d+/gu, '127.0.0.1:PORT')
      .replaceAll(/(?<=\/downloads\/|\/archives\/)[\w.-]{44,}/gu, 'TICKET')
      // It is derived from the signing key, which 38e9a3d's data gets at the first start.
      .replaceAll(/(?<="installation":")[\da-f]{32}/gu, 'INSTALLATION')
      .replaceAll(manifestOf(checkout).version, 'VERSION')
      .replaceAll(TOKEN, (token) => (isKnown(token) ? token : 'RANDOM')),
  )
}
