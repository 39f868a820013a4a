/** The protocols of the three services' group robots. */
import { createHmac } from 'node:crypto'
import type { RobotFailure, RobotService } from '#shared/record/reminders/robot.ts'

/** `id` is the same when a message is sent again because no answer came. */
export type RobotMessage = { id: string; text: string }

type Service = {
  origin: string
  /** Matches the path and query of a robot's address. */
  address: RegExp
  /** Signs `url` in place, or the JSON body that it returns. Always plain text, with no mentions. */
  request: (url: URL, message: RobotMessage, secret: string, at: number) => object
  /** Other codes are 'refused'. */
  errors: Partial<Record<RobotFailure['reason'], number[]>>
  /** The organisation has used up its calls. */
  quotaError?: number
}

const hmac = (key: string, message: string): string =>
  createHmac('sha256', key).update(message).digest('base64')

export const SERVICES: Record<RobotService, Service> = {
  wecom: {
    origin: 'https://qyapi.weixin.qq.com',
    address: /^\/cgi-bin\/webhook\/send\?(.*&)?key=[^&]/,
    request: (_url, { text: content }) => ({ msgtype: 'text', text: { content } }),
    errors: { busy: [-1, 45_009], gone: [93_000] },
  },
  dingtalk: {
    origin: 'https://oapi.dingtalk.com',
    address: /^\/robot\/send\?(.*&)?access_token=[^&]/,
    request(url, { id, text: content }, secret, at) {
      if (secret !== '') {
        url.searchParams.set('timestamp', String(at))
        url.searchParams.set('sign', hmac(secret, `${at}\n${secret}`))
      }
      return { msgtype: 'text', msgUuid: id, text: { content }, at: { isAtAll: false } }
    },
    errors: {
      busy: [-1, 130_101, 410_100],
      gone: [300_005, 400_013, 400_101, 400_102, 400_106],
      security: [310_000],
    },
    quotaError: 90_030,
  },
  feishu: {
    origin: 'https://open.feishu.cn',
    address: /^\/open-apis\/bot\/v2\/hook\/[\w-]+$/,
    request(_url, { text }, secret, at) {
      const timestamp = String(Math.floor(at / 1000))
      const signature = secret === '' ? {} : { timestamp, sign: hmac(`${timestamp}\n${secret}`, '') }
      return { ...signature, msg_type: 'text', content: { text } }
    },
    errors: { busy: [11_232], gone: [19_001], security: [19_021, 19_022, 19_024] },
  },
}

/** The service that an address belongs to, or null unless it is on that service's own origin or on a listed one. */
export function serviceOf(address: string, extraOrigins: readonly string[] = []): RobotService | null {
  const url = URL.parse(address)
  if (url === null || url.username !== '' || url.password !== '' || !/^https?:$/.test(url.protocol))
    return null
  const matches = (name: RobotService): boolean =>
    [SERVICES[name].origin, ...extraOrigins].includes(url.origin) &&
    SERVICES[name].address.test(url.pathname + url.search)
  return (Object.keys(SERVICES) as RobotService[]).find(matches) ?? null
}
