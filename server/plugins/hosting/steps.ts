/** What installing and undoing change, in an order that lets a run that was cut off be repeated. */
import { existsSync, mkdirSync, readdirSync, rmdirSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { tr } from '../../lib/locale.ts'
import type { Arrival } from './arrival.ts'
import { loadCaddyfile, readCaddyfile, validateCaddyfile } from './caddy.ts'
import { addSite } from './caddyConfig.ts'
import { withoutCaddyfileLines } from './caddyfile.ts'
import { hasUser } from './checks.ts'
import {
  CADDY,
  CADDYFILE,
  COMMAND,
  DATA,
  PROGRAMS,
  SERVICE,
  SETTINGS,
  type Site,
  SYSTEMD_UNIT,
  USER,
} from './places.ts'
import { copyProgram, isInstalledCopy, type Program, removeUnusedCopies, switchToCopy } from './program.ts'
import { commandText, SETTINGS_TEXT, unitText } from './serviceFiles.ts'
import { attempt, readIfAny, replaceFile, runProgram, type InstallStep, unitProperty } from './system.ts'

const userStep = (): InstallStep => ({
  says: tr(`新建系统用户 ${USER}。`, `Create the system user ${USER}.`),
  run() {
    runProgram('groupadd', '--system', '--force', USER)
    runProgram('useradd', '--system', '--gid', USER, '--home-dir', DATA, '--shell', '/usr/sbin/nologin', USER)
  },
})

/** Only root and the service read it, because it may come to hold a password. */
const settingsStep = (): InstallStep => ({
  says: tr(`写入设置文件 ${SETTINGS}。`, `Write the settings file, ${SETTINGS}.`),
  writes: { file: SETTINGS, text: SETTINGS_TEXT },
  run: () => replaceFile(SETTINGS, SETTINGS_TEXT, { mode: 0o640, gid: Number(runProgram('id', '-g', USER)) }),
})

function ownData(): void {
  mkdirSync(DATA, { recursive: true, mode: 0o700 })
  // The folder may be a link to another disk.
  runProgram('chown', '-R', `${USER}:`, `${DATA}/`)
}

const arrivalStep = ({ summary, take }: Arrival): InstallStep => ({
  says: summary,
  async run() {
    const wasRunning = unitProperty(SERVICE, 'MainPID') !== '0'
    if (existsSync(SYSTEMD_UNIT)) runProgram('systemctl', 'stop', SERVICE)
    try {
      await take()
    } catch (cause) {
      ownData()
      if (wasRunning) runProgram('systemctl', 'start', SERVICE)
      throw cause
    }
  },
})

export function installSteps(site: Site, program: Program, arrival: Arrival | null): InstallStep[] {
  const caddyfile = addSite(CADDYFILE, readCaddyfile(), site)
  const [unit, command] = [unitText(site, program.entry), commandText(site, program.entry)]
  let copy = program.folder
  const copyStep: InstallStep = {
    says: tr(
      `把共拟 ${program.version} 和它的 Node 复制到 ${PROGRAMS}。`,
      `Copy Gongni ${program.version} and its Node to ${PROGRAMS}.`,
    ),
    run: () => (copy = copyProgram(program)),
  }
  return [
    {
      says: tr('用 caddy validate 检查新的配置。', 'Check the new configuration with caddy validate.'),
      run: () => validateCaddyfile(caddyfile.text),
    },
    ...(hasUser() ? [] : [userStep()]),
    ...(isInstalledCopy(program) ? [] : [copyStep]),
    ...(existsSync(SETTINGS) ? [] : [settingsStep()]),
    {
      says: tr(`写入服务文件 ${SYSTEMD_UNIT}。`, `Write the service’s unit, ${SYSTEMD_UNIT}.`),
      writes: { file: SYSTEMD_UNIT, text: unit },
      run() {
        replaceFile(SYSTEMD_UNIT, unit, { mode: 0o644 })
        runProgram('systemctl', 'daemon-reload')
      },
    },
    ...(arrival === null ? [] : [arrivalStep(arrival)]),
    {
      says: tr(
        `启动或重启服务，并设为开机启动。数据在 ${DATA}。`,
        `Start or restart the service, now and at every boot. Its data is in ${DATA}.`,
      ),
      run() {
        runProgram('systemctl', 'stop', SERVICE)
        ownData()
        switchToCopy(copy)
        runProgram('systemctl', 'enable', '--now', SERVICE)
        removeUnusedCopies()
      },
    },
    {
      says: tr(
        `写入 ${COMMAND}，以后在任何文件夹里都能运行 sudo gongni。`,
        `Write ${COMMAND}, so that sudo gongni works from any folder.`,
      ),
      writes: { file: COMMAND, text: command },
      run: () => replaceFile(COMMAND, command, { mode: 0o755 }),
    },
    {
      says: tr(
        `在 ${CADDYFILE} 里加上 ${site.domain}，让 Caddy 为它申请证书。其他网站保持不变，只是 Caddy 的默认日志不再记录路径和请求头。`,
        `Add ${site.domain} to ${CADDYFILE}, and have Caddy get its certificate. Other sites stay, but Caddy’s default log omits their paths and headers too.`,
      ),
      writes: { file: CADDYFILE, text: caddyfile.added },
      run() {
        // Somebody may have edited the file while the preview waited.
        const { text } = addSite(CADDYFILE, readCaddyfile(), site)
        if (text !== caddyfile.text) validateCaddyfile(text)
        runProgram('systemctl', 'enable', CADDY)
        loadCaddyfile(text, 'reload-or-restart')
      },
    },
  ]
}

const removal = (path: string, remove = (): void => rmSync(path, { recursive: true })): InstallStep[] =>
  existsSync(path) ? [{ says: tr(`删除 ${path}。`, `Delete ${path}.`), run: remove }] : []

function removeSettings(): void {
  rmSync(SETTINGS)
  if (readdirSync(dirname(SETTINGS)).length === 0) rmdirSync(dirname(SETTINGS))
}

/** The user stays, because the next one to get its number would own the data and the backups. */
export function undoSteps(): InstallStep[] {
  const site: InstallStep = {
    says: tr(
      `从 ${CADDYFILE} 里删去共拟的行，并让 Caddy 载入。`,
      `Take Gongni’s lines out of ${CADDYFILE}, and have Caddy load it.`,
    ),
    run() {
      const text = withoutCaddyfileLines(readCaddyfile())
      // Caddy loads no empty file.
      if (!/^\s*[^\s#]/m.test(text)) attempt('systemctl', 'disable', '--now', CADDY)
      loadCaddyfile(text, 'try-reload-or-restart')
    },
  }
  const service: InstallStep = {
    says: tr(`停止服务，删除 ${SYSTEMD_UNIT}。`, `Stop the service, and delete ${SYSTEMD_UNIT}.`),
    run() {
      runProgram('systemctl', 'disable', '--now', SERVICE)
      rmSync(SYSTEMD_UNIT)
      runProgram('systemctl', 'daemon-reload')
    },
  }
  const caddyfile = readCaddyfile()
  return [
    ...(withoutCaddyfileLines(caddyfile) === caddyfile ? [] : [site]),
    ...(existsSync(SYSTEMD_UNIT) ? [service] : []),
    ...(readIfAny(SETTINGS) === SETTINGS_TEXT ? removal(SETTINGS, removeSettings) : []),
    ...removal(COMMAND),
    ...removal(PROGRAMS),
  ]
}
