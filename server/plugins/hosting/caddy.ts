/** Changes the configuration of Debian's Caddy service. */
import { existsSync, readFileSync } from 'node:fs'
import { cliError } from '../../cli/command.ts'
import { rejectedBy, tryCaddyfile } from './caddyConfig.ts'
import { CADDY, CADDYFILE } from './places.ts'
import { attempt, quoted, replaceFile, unitProperty } from './system.ts'

export function requireCaddy(): void {
  if (!attempt('caddy', 'version').isOk || unitProperty(CADDY, 'LoadState') !== 'loaded')
    throw cliError(
      '证书由 Caddy 申请，但这里没有可用的 Caddy 服务。请先运行：sudo apt-get update && sudo apt-get install caddy',
      'Caddy gets the certificate, and there is no Caddy service here. First run: sudo apt-get update && sudo apt-get install caddy',
    )
  if (!existsSync(CADDYFILE) || !unitProperty(CADDY, 'ExecStart').includes(CADDYFILE))
    throw cliError(
      `这里的 Caddy 不使用 ${CADDYFILE}，无法自动添加网站。请按文档“Reverse proxy”一节手动设置。`,
      `Caddy does not use ${CADDYFILE} here, so no site can be added. Set it up by hand: see “Reverse proxy” in the docs.`,
    )
}

export const readCaddyfile = (): string => (existsSync(CADDYFILE) ? readFileSync(CADDYFILE, 'latin1') : '')

const writeCaddyfile = (text: string): void => replaceFile(CADDYFILE, Buffer.from(text, 'latin1'))

/** As Caddy's user, because validating creates the sites' log files, which the service could not open if they were root's. */
export function validateCaddyfile(text: string): void {
  const outcome = tryCaddyfile(
    CADDYFILE,
    text,
    'runuser',
    '-u',
    unitProperty(CADDY, 'User') || 'root',
    '--',
    'caddy',
    'validate',
  )
  if (!outcome.isOk) throw rejectedBy(CADDYFILE, outcome)
}

/** Writes the file and has Caddy load it by this `systemctl` verb. If Caddy does not, the file is put back. */
export function loadCaddyfile(text: string, verb: 'reload-or-restart' | 'try-reload-or-restart'): void {
  const before = readCaddyfile()
  writeCaddyfile(text)
  const { isOk, err } = attempt('systemctl', verb, CADDY)
  if (isOk) return
  writeCaddyfile(before)
  throw cliError(
    `Caddy 没能载入新的配置，${CADDYFILE} 已还原。原因见 sudo journalctl -u caddy；设了 admin off 的，请先停止 Caddy。\n${quoted(err)}`,
    `Caddy did not load the new configuration, and ${CADDYFILE} is as it was. See sudo journalctl -u caddy; with admin off, stop Caddy first.\n${quoted(err)}`,
  )
}
