import { z } from 'zod'

function isTimeZone(timeZone: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat('en', { timeZone }))
  } catch {
    return false
  }
}

/** The language of the messages, and the IANA time zone of their days and times. */
export const Locale = z.object({
  lang: z.enum(['zh-Hans', 'zh-Hant', 'en']).default('zh-Hans'),
  timeZone: z.string().max(64).refine(isTimeZone, 'Expected an IANA time zone').default('Asia/Shanghai'),
})
export type Locale = z.infer<typeof Locale>

export const RobotService = z.enum(['wecom', 'dingtalk', 'feishu'])
export type RobotService = z.infer<typeof RobotService>

export const RobotFailure = z.object({
  reason: z.enum([
    'address', // not a robot's address on an allowed host
    'gone', // the robot or its group no longer exists
    'security', // signature, keyword, IP list or clock
    'refused', // any other permanent error
    'busy', // retried
    'unreachable', // retried
  ]),
  /** Narrows the reason, where more is known. */
  cause: z.enum(['quota', 'proxy', 'certificate', 'dns', 'sign-in']).optional(),
  /** The service's error code, or else the HTTP status. */
  code: z.number().nullable(),
})
export type RobotFailure = z.infer<typeof RobotFailure>
