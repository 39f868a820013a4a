/** What must hold before anything is changed. Each check throws CliError with the remedy. */
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer } from 'node:net'
import { CliError, cliError } from '../../cli/command.ts'
import { type Config, readConfig } from '../../lib/config.ts'
import { loadEnvFile } from '../../lib/envFile.ts'
import { errorMessage } from '../../lib/errors.ts'
import { tr } from '../../lib/locale.ts'
import { schemaOf } from '../../store/backup/prepareFolder.ts'
import { databaseFile } from '../../store/sqlite/connection.ts'
import { SCHEMA } from '../../store/sqlite/migrate.ts'
import { CADDY, COMMAND, DATA, SERVICE, SETTINGS, type Site, SYSTEMD_UNIT, USER } from './places.ts'
import { MARK } from './serviceFiles.ts'
import { attempt, readIfAny, runProgram, unitProperty } from './system.ts'

export type HostFacts = { platform: string; uid: number | undefined; hasSystemd: boolean }

export const thisHost = (): HostFacts => ({
  platform: process.platform,
  uid: process.getuid?.(),
  hasSystemd: existsSync('/run/systemd/system'),
})

export function requireHost({ platform, uid, hasSystemd }: HostFacts): void {
  if (platform !== 'linux')
    throw cliError(
      'gongni install 只能在 Linux 服务器（Debian）上运行。',
      'gongni install runs only on a Linux server (Debian).',
    )
  if (!hasSystemd)
    throw cliError(
      '这台机器没有运行 systemd，无法安装服务。在容器里请改用 compose.yaml。',
      'systemd is not running here, so no service can be installed. For containers, use compose.yaml.',
    )
  if (uid !== 0)
    throw cliError(
      '安装需要 root 权限。请在命令前加上 sudo。',
      'This needs root. Put sudo before the command.',
    )
}

/** An abstract socket is a lock that the system releases however the process ends. */
export async function lockInstallation(): Promise<AsyncDisposable> {
  const lock = createServer().listen('\0gongni-install')
  await once(lock, 'listening').catch(() => {
    throw cliError(
      '另一个 gongni install 正在运行。请等它结束。',
      'Another gongni install is running. Wait until it has finished.',
    )
  })
  return lock
}

export function requireOwnFiles(): void {
  const other = [SYSTEMD_UNIT, COMMAND].find((file) => readIfAny(file)?.includes(MARK) === false)
  if (other !== undefined)
    throw cliError(
      `${other} 不是 gongni install 写的，不会改动它。请先把它移走。`,
      `${other} was not written by gongni install, which leaves it alone. Move it away first.`,
    )
}

const FIRST_LOGIN_UID = 1000

/** Whether the service's user exists. Somebody's own account would give the service all their rights. */
export function hasUser(): boolean {
  const { isOk, out } = attempt('id', '-u', USER)
  if (isOk && (Number(out) === 0 || Number(out) >= FIRST_LOGIN_UID))
    throw cliError(
      `已有一个叫 ${USER} 的登录账号，而服务需要同名的系统用户。请先给那个账号改名（usermod -l）。`,
      `There is a login account named ${USER}, and the service needs a system user of that name. Rename the account first (usermod -l).`,
    )
  return isOk
}

/** A port may be held by the service that is to have it. */
export function requirePorts({ port }: Site): void {
  for (const [wanted, unit] of [
    [80, CADDY],
    [443, CADDY],
    [port, SERVICE],
  ] as const) {
    const listeners = runProgram(
      'ss',
      '--no-header',
      '--listening',
      '--tcp',
      '--numeric',
      '--processes',
      `sport = :${wanted}`,
    )
    const own = `pid=${unitProperty(unit, 'MainPID')},`
    const other = listeners.split('\n').find((line) => line !== '' && !line.includes(own))
    if (other === undefined) continue
    const [, name = '?', pid = '?'] = /\("(.*?)",pid=(\d+)/.exec(other) ?? []
    const remedy =
      unit === SERVICE
        ? tr('请停止它，或用 --port 换一个端口。', 'Stop it, or choose another port with --port.')
        : tr(
            'Caddy 服务需要这个端口。请停止它，或按文档“Reverse proxy”一节让它转发给共拟。',
            'The Caddy service needs that port. Stop it, or make it Gongni’s proxy: see “Reverse proxy” in the docs.',
          )
    throw new CliError(
      tr(
        `端口 ${wanted} 被 ${name}（进程 ${pid}）占用。`,
        `Port ${wanted} is in use by ${name} (process ${pid}). `,
      ) + remedy,
    )
  }
}

export function refuseDowngrade(version: string, installed: string | null): void {
  if (installed !== null && version.localeCompare(installed, 'en', { numeric: true }) < 0)
    throw cliError(
      `已安装的是 ${installed}，这一份是较旧的 ${version}，可能读不了现在的数据。请用 ${installed} 或更新的版本。`,
      `${installed} is installed, and this is the older ${version}, which may not read its data. Use ${installed} or newer.`,
    )
}

/** The data outlasts `--undo`, and with it the version that it needs. */
export function refuseNewerData(): void {
  if (!existsSync(databaseFile(DATA))) return
  let schema: number
  try {
    schema = schemaOf(databaseFile(DATA))
  } catch {
    // Damaged data needs the installed `gongni restore`. The service reports the damage.
    return
  }
  if (schema > SCHEMA)
    throw cliError(
      `${DATA} 里的数据是更新的版本写的。请用那个版本或更新的版本。`,
      `The data in ${DATA} was written by a newer version. Use that one, or a later one.`,
    )
}

/** The settings that the service will have. A wrong one must not show only once the running version has stopped. */
export async function serviceConfig({ domain }: Site): Promise<Config> {
  const environment = {
    GONGNI_URL: `https://${domain}`,
    GONGNI_DATA: DATA,
    GONGNI_ENV_FILE: existsSync(SETTINGS) ? SETTINGS : '',
  }
  try {
    await loadEnvFile(environment)
    return readConfig(environment, [])
  } catch (cause) {
    throw new CliError(`${SETTINGS}: ${errorMessage(cause)}`)
  }
}
