import { z } from 'zod'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { RobotFailure } from '#shared/record/reminders/robot.ts'
import type { Deps } from '../../features/deps.ts'
import { type RobotMessage, serviceOf, SERVICES } from './services.ts'
import { networkFailure, postJson } from './transport.ts'

const PROXY_AUTHENTICATION_REQUIRED = 407

const Answer = z.union([
  z.object({ errcode: z.int32() }).transform(({ errcode }) => errcode),
  z.object({ code: z.int32() }).transform(({ code }) => code),
])

export const isTemporary = ({ reason }: RobotFailure): boolean =>
  reason === 'busy' || reason === 'unreachable'

/** Posts one message. Never throws, because a network error may quote the address. Null means that it arrived. */
export async function send(
  { robotOrigins, proxy, now }: Pick<Deps, 'robotOrigins' | 'proxy' | 'now'>,
  { address, secret }: { address: string; secret: string },
  message: RobotMessage,
  stop: AbortSignal[] = [],
): Promise<RobotFailure | null> {
  // Checked on every use, because the operator may have taken the host off the list.
  const service = serviceOf(address, robotOrigins)
  if (service === null) return { reason: 'address', code: null }
  const { request, errors, quotaError } = SERVICES[service]
  const url = new URL(address)
  const body = request(url, message, secret, now())
  try {
    const { status, text } = await postJson(url, body, proxy, stop)
    const ok = status >= 200 && status < 300
    const code = parseUntrustedJson(Answer, text)
    if (status === PROXY_AUTHENTICATION_REQUIRED)
      return { reason: 'unreachable', cause: 'proxy', code: status }
    if (status >= 500 || status === 429 || status === 408) return { reason: 'busy', code: code || status }
    // A page with status 200 is a proxy's or a network's sign-in page.
    if (code === null && ok) return { reason: 'unreachable', cause: 'sign-in', code: null }
    if (!code) return ok ? null : { reason: 'refused', code: status }
    if (code === quotaError) return { reason: 'refused', cause: 'quota', code }
    const reason = RobotFailure.shape.reason.options.find((one) => errors[one]?.includes(code))
    return { reason: reason ?? 'refused', code }
  } catch (error) {
    return networkFailure(error, url, proxy)
  }
}
