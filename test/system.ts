/** Finds the system programs that tests need, and installs the missing ones where it can. */
import { spawnSync } from 'node:child_process'
import { existsSync, globSync } from 'node:fs'
import { delimiter, join } from 'node:path'

type Program = {
  /** Its names on the PATH, best first. Defaults to its key. */
  names?: readonly string[]
  /** Glob patterns for where it is installed outside the PATH. */
  places?: readonly string[]
  /** Its package for each installer. */
  apt?: string
  brew?: string
  winget?: string
  /** Its package on conda-forge, where Debian's is too old. */
  conda?: string
}

const PROGRAM_FILES = 'C:/Program Files{, (x86)}'

const PROGRAMS = {
  chromium: {
    // The headless shell uses the least CPU.
    names: ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'],
    places: [
      '/Applications/{Chromium,Google Chrome,Microsoft Edge}.app/Contents/MacOS/*',
      `${PROGRAM_FILES}/{Google/Chrome,Microsoft/Edge}/Application/{chrome,msedge}.exe`,
    ],
    apt: 'chromium-headless-shell',
    brew: 'google-chrome',
    winget: 'Google.Chrome',
  },
  webkit: {
    names: [],
    places: ['/usr/lib/*/girepository-1.0/WebKit2-4.1.typelib'],
    apt: 'gir1.2-webkit2-4.1',
  },
  pygobject: { names: [], places: ['/usr/lib/python3/dist-packages/gi/__init__.py'], apt: 'python3-gi' },
  xvfb: { names: ['Xvfb'], apt: 'xvfb' },
  pdftotext: { apt: 'poppler-utils', brew: 'poppler', winget: 'oschwartz10612.Poppler' },
  openssl: {
    places: [`${PROGRAM_FILES}/Git/usr/bin/openssl.exe`],
    apt: 'openssl',
    brew: 'openssl',
    winget: 'Git.Git',
  },
  postgres: {
    places: [
      '/usr/lib/postgresql/*/bin/postgres',
      '{/opt/homebrew,/usr/local}/opt/postgresql*/bin/postgres',
      '/Applications/Postgres.app/Contents/Versions/latest/bin/postgres',
      `${PROGRAM_FILES}/PostgreSQL/*/bin/postgres.exe`,
    ],
    apt: 'postgresql',
    brew: 'postgresql@17',
    winget: 'PostgreSQL.PostgreSQL.17',
  },
  redis: { names: ['redis-server'], apt: 'redis-server', brew: 'redis' },
  nginx: { apt: 'nginx-light', brew: 'nginx' },
  caddy: { apt: 'caddy' },
  pebble: { apt: 'pebble' },
  systemd: { names: ['systemd-analyze'], apt: 'systemd' },
  iproute: { names: ['ss'], apt: 'iproute2' },
  strace: { apt: 'strace' },
  certutil: { apt: 'libnss3-tools' },
  git: { apt: 'git', brew: 'git', winget: 'Git.Git' },
  curl: { apt: 'curl', brew: 'curl' },
  jq: { apt: 'jq', brew: 'jq' },
  buildah: { apt: 'buildah' },
  debootstrap: { apt: 'debootstrap' },
  compose: {
    names: ['docker-compose'],
    places: ['/usr/{lib,libexec}/docker/cli-plugins/docker-compose'],
    conda: 'docker-compose',
  },
} satisfies Record<string, Program>

export type ProgramName = keyof typeof PROGRAMS
export const ALL_PROGRAMS = Object.keys(PROGRAMS) as ProgramName[]

/** Chromium draws Chinese with these. macOS and Windows have their own. */
const FONTS = 'fonts-noto-cjk'

const isWindows = process.platform === 'win32'
const FOLDERS = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/opt/homebrew/bin']
const variableOf = (name: ProgramName): string => `GONGNI_TEST_${name.toUpperCase()}`

/** A program's path, or '' if it is missing. GONGNI_TEST_CHROMIUM and the like replace the search. */
export function findProgram(name: ProgramName): string {
  const override = process.env[variableOf(name)]
  if (override !== undefined) return existsSync(override) ? override : ''
  // Only on Linux does Chromium read NSS's certificates, and Windows has an unrelated certutil.
  if (name === 'certutil' && process.platform !== 'linux') return ''
  const { names = [name], places = [] }: Program = PROGRAMS[name]
  const files = names.flatMap((one) => FOLDERS.map((folder) => join(folder, isWindows ? `${one}.exe` : one)))
  const newest = (): string | undefined =>
    globSync(places)
      .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
      .at(-1)
  return files.find((file) => existsSync(file)) ?? newest() ?? ''
}

export const hasProgram = (name: ProgramName): boolean => findProgram(name) !== ''

/** Says that a program is missing, and how to get it on this system. */
export function adviceFor(name: ProgramName): string {
  const { apt, brew, winget, conda }: Program = PROGRAMS[name]
  const commands: Partial<Record<NodeJS.Platform, string | undefined>> = {
    linux: apt && `sudo apt-get install ${apt}${name === 'chromium' ? ` ${FONTS}` : ''}`,
    darwin: brew && `brew install ${brew}`,
    win32: winget && `winget install ${winget}`,
  }
  const command = commands[process.platform] ?? (conda && `micromamba install -c conda-forge ${conda}`)
  return command === undefined
    ? `${name} is missing: its tests run on Linux.`
    : `${name} is missing: run \`${command}\`, or set ${variableOf(name)} to its path.`
}

const hasFonts = (): boolean =>
  spawnSync('dpkg-query', ['-W', '-f=${Status}', FONTS], { encoding: 'utf8' }).stdout.includes('install ok')

/** Installs the missing ones when running as root with apt-get, and returns those that are still missing. */
export function installPrograms(names: readonly ProgramName[]): ProgramName[] {
  if (process.getuid?.() === 0 && existsSync('/usr/bin/apt-get')) {
    const packages = names
      .filter((name) => !hasProgram(name) && !(variableOf(name) in process.env))
      .flatMap((name) => (PROGRAMS[name] as Program).apt ?? [])
      .concat(names.includes('chromium') && !hasFonts() ? [FONTS] : [])
    // PostgreSQL brings in packages that would otherwise ask questions, such as tzdata.
    const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
    if (packages.length > 0)
      for (const args of [['update'], ['install', '-y', '--no-install-recommends', ...packages]])
        spawnSync('/usr/bin/apt-get', ['-qq', ...args], { stdio: 'inherit', env })
  }
  return names.filter((name) => !hasProgram(name))
}
