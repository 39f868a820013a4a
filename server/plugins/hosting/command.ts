import { existsSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import { CliError, cliError, command, type Given, withNewData } from '../../cli/command.ts'
import { confirms } from '../../cli/confirms.ts'
import { errorMessage } from '../../lib/errors.ts'
import { tr } from '../../lib/locale.ts'
import { dailyBackupsKept, noBackupNotice } from '../../ops/backupSettings.ts'
import { checkArrival } from './arrival.ts'
import { requireCaddy } from './caddy.ts'
import {
  lockInstallation,
  refuseDowngrade,
  refuseNewerData,
  requireHost,
  requireOwnFiles,
  requirePorts,
  serviceConfig,
  thisHost,
} from './checks.ts'
import { type Cause, causeBeforeInstall, causeOf, explain } from './diagnosis.ts'
import { parseDomain } from './domain.ts'
import { chairLinks } from './links.ts'
import { DATA, SETTINGS, type Site, SYSTEMD_UNIT, USER } from './places.ts'
import { probe, type Sight } from './probe.ts'
import { installedVersion, isInstalledCopy, ownProgram } from './program.ts'
import { siteOf } from './serviceFiles.ts'
import { installSteps, undoSteps } from './steps.ts'
import { quoted, readIfAny, type InstallStep } from './system.ts'

const OPTIONS = {
  from: { type: 'string' },
  port: { type: 'string' },
  wait: { type: 'string' },
  undo: { type: 'boolean' },
  yes: { type: 'boolean' },
  'dry-run': { type: 'boolean' },
} as const
type Values = Given<typeof OPTIONS>['values']

const DEFAULT_PORT = 8440
const WAIT_SECONDS = 90
const PROBE_PAUSE_MS = 1_000

function numberOf(flag: string, given: string | undefined, min: number, max: number): number | undefined {
  const parsed = z.coerce.number().int().min(min).max(max).optional().safeParse(given)
  if (!parsed.success)
    throw cliError(
      `${flag} 应为 ${min} 至 ${max} 的整数。`,
      `${flag} takes a whole number from ${min} to ${max}.`,
      2,
    )
  return parsed.data
}

/** Shows the steps, and runs them if the operator agrees. Returns false after a dry run. */
async function perform(
  steps: readonly InstallStep[],
  notes: readonly string[],
  values: Values,
): Promise<boolean> {
  // The files fill several screens, so they come first and leave the list beside the question.
  for (const { file, text } of steps.flatMap(({ writes }) => writes ?? []))
    console.log(`${tr(`将写入 ${file} 的内容：`, `What will be written to ${file}:`)}\n${quoted(text)}\n`)
  const list = steps.map(({ says }, index) => `${index + 1}. ${says}`)
  console.log([tr('将要做这些事：', 'This is what will be done:'), ...list, '', ...notes].join('\n'))
  if (values['dry-run']) {
    console.log(tr('这只是预览，没有做任何改动。', 'This was a dry run, and nothing was changed.'))
    return false
  }
  if (!values.yes && !process.stdin.isTTY)
    throw cliError(
      '没有做任何改动。确认无误后，请加上 --yes 再运行。',
      'Nothing was changed. To go ahead, add --yes.',
    )
  if (!values.yes && !(await confirms(tr('继续吗？输入 y 继续：', 'Go ahead? [y/N] '))))
    throw cliError('已取消，没有做任何改动。', 'Cancelled. Nothing was changed.')

  // Root's own mask may hide new folders from the service.
  process.umask(0o022)
  for (const [index, { run }] of steps.entries()) {
    try {
      await run()
    } catch (cause) {
      const advice = tr(
        `停在第 ${index + 1} 步。处理之后，再运行同一条命令即可。`,
        `Stopped at step ${index + 1}. Put that right, and run the same command again.`,
      )
      throw new CliError(`${errorMessage(cause)}\n${advice}`)
    }
  }
  return true
}

const unreachable = (cause: Cause, sight: Sight, domain: string): CliError =>
  new CliError(
    `${explain(cause, sight, domain)}\n${tr('处理之后，再运行同一条命令即可。', 'Then run the same command again.')}`,
  )

async function requireDns(site: Site): Promise<void> {
  const sight = await probe(site)
  const cause = causeBeforeInstall(sight, site.domain)
  if (cause !== null) throw unreachable(cause, sight, site.domain)
}

async function waitForHttps(site: Site, seconds: number): Promise<void> {
  const { domain } = site
  console.log(
    tr(
      `已安装。正在等待 https://${domain} 应答，最多 ${seconds} 秒……`,
      `Installed. Waiting up to ${seconds} seconds for https://${domain}…`,
    ),
  )
  const deadline = performance.now() + seconds * 1_000
  for (;;) {
    const sight = await probe(site)
    const cause = causeOf(sight, domain)
    if (cause === null) return
    if (cause === 'no-dns' || performance.now() >= deadline) throw unreachable(cause, sight, domain)
    await delay(PROBE_PAUSE_MS)
  }
}

async function installAt(given: string, values: Values): Promise<void> {
  const domain = parseDomain(given)
  const port = numberOf('--port', values.port, 1024, 65_535)
  const seconds = numberOf('--wait', values.wait, 0, 3_600) ?? WAIT_SECONDS
  requireHost(thisHost())
  const program = ownProgram()
  await using _lock = await lockInstallation()
  requireOwnFiles()
  const before = siteOf(readIfAny(SYSTEMD_UNIT) ?? '')
  const site = { domain, port: port ?? before?.port ?? DEFAULT_PORT }
  const url = `https://${domain}`
  const installed = installedVersion()
  refuseDowngrade(program.version, installed)
  refuseNewerData()
  const config = await serviceConfig(site)
  requirePorts(site)
  requireCaddy()
  const arrival = values.from === undefined ? null : await checkArrival(values.from, url, config)
  await requireDns(site)

  const notes: string[] = []
  // Root's PATH finds the installed command before a newer one that npm has put beside it.
  if (isInstalledCopy(program))
    notes.push(
      tr(
        `现在运行的就是已安装的 ${installed}，所以不会升级。要升级，请改为运行新版本的命令：压缩包里的 ./gongni，或 npm 装的 /usr/local/bin/gongni。`,
        `This is the installed ${installed} itself, so nothing is upgraded. To upgrade, run the new version’s command instead: ./gongni in the download, or npm’s /usr/local/bin/gongni.`,
      ),
    )
  else if (installed !== null && arrival === null)
    notes.push(
      tr(
        `将替换已安装的 ${installed}，数据和设置都保留。`,
        `This replaces the installed ${installed}, and keeps the data and the settings.`,
      ),
    )
  if (before !== null && before.domain !== domain)
    notes.push(
      tr(
        `注意：地址将从 ${before.domain} 改为 ${domain}。旧链接会打不开，大家都要重新登录；请先让每个人同步完。`,
        `Warning: the address changes from ${before.domain} to ${domain}. Old links will not open, and everybody must sign in again. Have them sync first.`,
      ),
    )
  if (!(await perform(installSteps(site, program, arrival), notes, values))) return
  await waitForHttps(site, seconds)
  const links = await withNewData(config, (store) => chairLinks(store, url, arrival !== null))
  const places = [
    ...noBackupNotice(config),
    ...(dailyBackupsKept(config) > 0
      ? [tr(`数据和每日备份在 ${DATA}。`, `The data and its daily backups are in ${DATA}.`)]
      : []),
    tr(
      `设置在 ${SETTINGS}，日志见 sudo journalctl -u gongni`,
      `The settings are in ${SETTINGS}. For the log, run sudo journalctl -u gongni`,
    ),
  ]
  const arrived = tr(
    '其他人打开原来的网址，就能自己登录过来；在那之前，请让原来的电脑开着。',
    'The others open the old address, which signs them in here, so keep the old computer on until they have.',
  )
  console.log(
    ['', `共拟 Gongni: ${url}`, ...places, ...(arrival === null ? [] : [arrived]), '', ...links].join('\n'),
  )
}

async function undo(values: Values): Promise<void> {
  requireHost(thisHost())
  await using _lock = await lockInstallation()
  requireOwnFiles()
  const steps = undoSteps()
  if (steps.length === 0) return console.log(tr('这里没有安装共拟。', 'Gongni is not installed here.'))
  const kept = tr(
    `${DATA} 里的数据、备份和它们所属的用户 ${USER} 都保留。`,
    `The data in ${DATA}, the backups and the user ${USER}, who owns them, are kept.`,
  )
  if (!(await perform(steps, [kept], values))) return
  console.log(
    tr('已卸载。再次安装会接着用原来的数据。', 'Removed. Installing again carries on with the same data.'),
  )
  if (existsSync(SETTINGS))
    console.log(tr(`改过的设置留在 ${SETTINGS}。`, `The edited settings remain in ${SETTINGS}.`))
}

/** `install DOMAIN` puts Gongni behind Caddy as a service, or upgrades it. `install --undo` removes it. */
export const install = command(OPTIONS, async ({ values, positionals: [domain, extra] }) => {
  if ('data' in values)
    throw cliError(
      `安装后的数据总在 ${DATA}。要带来原有的数据，请用 --from。`,
      `An installation keeps its data in ${DATA}. To bring data, use --from.`,
      2,
    )
  const hasOptions = (values.from ?? values.port ?? values.wait) !== undefined
  if (values.undo && domain === undefined && !hasOptions) await undo(values)
  else if (!values.undo && domain !== undefined && extra === undefined) await installAt(domain, values)
  else
    throw cliError(
      '安装请写一个域名：gongni install plan.example.org；卸载只写 gongni install --undo',
      'To install, name one domain: gongni install plan.example.org. To remove, write only gongni install --undo',
      2,
    )
  return 0
})
