/** A loopback stand-in for the three services' group robots. Like them, it answers its errors with HTTP 200. */
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { text as readText } from 'node:stream/consumers'
import { onTestFinished } from 'vitest'
import { z } from 'zod'
import type { Tls } from '../../server/http/listener.ts'
import type { RobotService } from '#shared/record/reminders/robot.ts'

export const ROBOT_TOKEN = 'robot-token-4f1c'
export const ROBOT_SECRET = 'SECtest'

const PATHS: Record<RobotService, string> = {
  wecom: `/cgi-bin/webhook/send?key=${ROBOT_TOKEN}`,
  dingtalk: `/robot/send?access_token=${ROBOT_TOKEN}`,
  feishu: `/open-apis/bot/v2/hook/${ROBOT_TOKEN}`,
}
const HOUR_MS = 3_600_000

const Text = z.object({ msgtype: z.literal('text'), text: z.strictObject({ content: z.string() }) })
const Identified = z.object({ msgUuid: z.string().optional() })
const FeishuText = z.object({
  timestamp: z.string().default(''),
  sign: z.string().default(''),
  msg_type: z.literal('text'),
  content: z.object({ text: z.string() }),
})

const hmac = (key: string, message: string): string =>
  createHmac('sha256', key).update(message).digest('base64')

/** A message's text, and each rule that it breaks with the service's code. */
type Verdict = { text: string; errors: [isBroken: boolean, code: number][] }

export class MockRobot {
  /** The messages that it has accepted. */
  readonly texts: string[] = []
  /** The codes of the rules that were broken. */
  readonly refusals: number[] = []
  requests = 0
  origin = ''
  /** Each answers one request instead of the robot: a service's code, or a handler. */
  readonly script: (number | ((response: ServerResponse) => void))[] = []
  /** Awaited between accepting a message and answering. */
  beforeAnswer: () => Promise<unknown> = () => Promise.resolve()
  /** It takes the message, and the connection breaks. */
  losesNextAnswer = false
  private readonly ids = new Set<string>()
  private readonly times: number[] = []
  private readonly now: () => number

  constructor(now = Date.now) {
    this.now = now
  }

  async start(tls?: Tls): Promise<this> {
    const server = tls ? createHttpsServer(tls) : createServer()
    server.on('request', (request, response) => void this.answer(request, response))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    this.origin = `${tls ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}`
    onTestFinished(() => server.close().closeAllConnections())
    return this
  }

  /** What the chair pastes. */
  settings(service: RobotService): { address: string; secret: string } {
    return { address: this.origin + PATHS[service], secret: service === 'wecom' ? '' : ROBOT_SECRET }
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '', this.origin)
    const body = await readText(request)
    this.requests += 1
    const scripted = this.script.shift()
    if (typeof scripted === 'function') return scripted(response)
    const code = scripted ?? this.receive(url, body)
    if (code === 0) await this.beforeAnswer()
    if (this.losesNextAnswer) response.destroy()
    this.losesNextAnswer = false
    response.end(JSON.stringify(url.pathname.startsWith('/open-apis') ? { code } : { errcode: code }))
  }

  private receive(url: URL, body: string): number {
    const { text, errors } = this.judge(url, body)
    this.times.push(this.now())
    const code = errors.find(([isBroken]) => isBroken)?.[1] ?? 0
    const { msgUuid } = Identified.parse(JSON.parse(body))
    if (code !== 0) this.refusals.push(code)
    else if (msgUuid === undefined || !this.ids.has(msgUuid)) this.texts.push(text)
    if (code === 0 && msgUuid !== undefined) this.ids.add(msgUuid)
    return code
  }

  private judge({ pathname, searchParams: query }: URL, body: string): Verdict {
    const within = (ms: number): number => this.times.filter((at) => this.now() - at < ms).length
    const isOld = (at: number): boolean => !(Math.abs(this.now() - at) < HOUR_MS)
    if (pathname.startsWith('/open-apis')) {
      const { timestamp, sign, content } = FeishuText.parse(JSON.parse(body))
      const errors: Verdict['errors'] = [
        [pathname !== PATHS.feishu, 19_001],
        [sign !== hmac(`${timestamp}\n${ROBOT_SECRET}`, '') || isOld(Number(timestamp) * 1000), 19_021],
        [!content.text.includes('共拟'), 19_024],
        [Buffer.byteLength(body) > 20_000, 9499],
        [within(60_000) >= 100 || within(1000) >= 5, 11_232],
      ]
      return { text: content.text, errors }
    }
    const text = Text.parse(JSON.parse(body)).text.content
    const timestamp = query.get('timestamp')
    const errors: Verdict['errors'] =
      pathname === '/robot/send'
        ? [
            [query.get('access_token') !== ROBOT_TOKEN, 300_005],
            [query.get('sign') !== hmac(ROBOT_SECRET, `${timestamp}\n${ROBOT_SECRET}`), 310_000],
            [isOld(Number(timestamp)) || !text.includes('共拟'), 310_000],
            [Buffer.byteLength(text) > 20_000, 460_101],
            [within(60_000) >= 20, 130_101],
          ]
        : [
            [query.get('key') !== ROBOT_TOKEN, 93_000],
            [Buffer.byteLength(text) > 2048, 40_058],
            [within(60_000) >= 20, 45_009],
          ]
    return { text, errors }
  }
}
