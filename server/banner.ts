import { styleText } from 'node:util'
import { renderUnicodeCompact } from 'uqr'
import type { HttpsOffer } from '#shared/wire/https.ts'
import { publicUrl, urlOf } from './lib/addresses.ts'
import type { Config } from './lib/config.ts'
import { bilingual, tr } from './lib/locale.ts'
import { noBackupNotice } from './ops/backupSettings.ts'

/** The colours are fixed because a light terminal theme would invert the code. */
const qrCode = (url: string): string[] =>
  renderUnicodeCompact(url, { border: 2 })
    .split('\n')
    .map((line) => styleText(['whiteBright', 'bgBlack'], line))

function lanHelp(url: string, others: readonly string[], hasHttps: boolean): string[] {
  const lines = [
    ...qrCode(url),
    tr(
      '同一网络里的同事可以扫码或输入下面的地址访问；首次加入请用主席分享的邀请链接。打不开时请检查防火墙。',
      'Colleagues on this network can scan the code or type the address below; to join they need the chair’s invitation. If it does not open, check the firewall.',
    ),
  ]
  if (others.length > 0)
    lines.push(tr('本机的其他地址：', 'Other addresses of this computer: ') + others.join(' '))
  if (url.startsWith('http:') && !hasHttps) {
    lines.push(tr('此地址未加密。', 'This address is not encrypted.'))
  }
  return lines
}

/** The fingerprints are what colleagues compare before they install the authority. */
export function httpsBanner(offer: HttpsOffer | null): string {
  const [main] = offer?.addresses ?? []
  if (offer === null || main === undefined)
    return tr(
      'https 还没有可用的局域网地址：请加上 --lan 或设置 GONGNI_URL。',
      'https has no LAN address yet: add --lan or set GONGNI_URL.',
    )
  const lines = [
    tr(
      `加密地址 ${main.https}，安装证书的步骤见 ${main.http}/https`,
      `Encrypted at ${main.https}; to install its certificate, open ${main.http}/https`,
    ),
    `SHA-1 ${offer.sha1}`,
    `SHA-256 ${offer.sha256}`,
  ]
  if (offer.previousHost !== null)
    lines.push(
      tr(
        `证书换了：原来的只适用于 ${offer.previousHost}，每台设备要重新安装。`,
        `The certificate is new, since the old one is only valid for ${offer.previousHost}. Each device must install it.`,
      ),
    )
  return lines.join('\n')
}

export function missingDataBanner(newest: string | undefined): string {
  const command = `gongni restore "${newest ?? 'FILE'}"`
  return tr(
    `注意：这里有以前的备份，数据却不见了。要恢复，请打开下面的一次性链接，或停止服务器后运行 ${command}`,
    `Warning: the data is missing, but there are earlier backups. To restore one, open the one-time link below, or stop the server and run ${command}`,
  )
}

export const movingBanner = (to: string): string =>
  tr(
    `委员会正在搬到 ${to}，这里不再接受它的修改。请让这里继续运行，直到大家都领了新网址的登录链接。`,
    `A committee is moving to ${to}, so this server takes no edits for it. Keep it running until everybody has fetched a login link for the new address.`,
  )

/** Sign-ins and unsynced work belong to an address. Nobody else can have used a loopback one. */
function addressChange(lastUrl: string | null, url: string): string[] {
  const [before, now] = [lastUrl ?? url, url].map((one) => URL.parse(one)?.hostname ?? '')
  if (before === now || /^(localhost$|127\.|\[::1\]$)/u.test(before ?? '')) return []
  return [
    tr(
      `注意：地址变了，上次是 ${lastUrl}。旧链接会打不开，同事需要重新登录。请网管给这台电脑固定原来的地址。`,
      `Warning: the address has changed from ${lastUrl}. Old links will not open, and colleagues must sign in again. Give this computer its old address permanently.`,
    ),
  ]
}

/** What the server prints once it listens. Scripts wait for the address line, so that comes last. */
export function banner(
  config: Config,
  port: number,
  lan: readonly string[],
  startToken: string | null,
  lastUrl: string | null = null,
): string {
  const url = publicUrl(config, port, lan)
  const others = lan.slice(1).map((host) => urlOf(config, host, port))
  const lines = config.lan ? lanHelp(url, others, config.httpsPort !== null) : []
  if (!config.lan && lan.length > 0) {
    lines.push(
      tr(
        '邀请链接目前只能在本机打开。要发给同事，请加上 --lan 或设置 GONGNI_URL。',
        'Invitation links will only open on this computer. To share them, add --lan or set GONGNI_URL.',
      ),
    )
  }
  lines.push(...noBackupNotice(config))
  if (startToken === null) lines.push(...addressChange(lastUrl, url))
  else lines.push(`${bilingual('主席的一次性链接', "the chair's one-time link")}: ${url}/start#${startToken}`)
  return [...lines, `共拟 Gongni: ${url}`].join('\n')
}
