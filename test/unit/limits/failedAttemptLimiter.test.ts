import { Hono } from 'hono'
import { expect, test } from 'vitest'
import { ApiError } from '../../../server/lib/apiError.ts'
import {
  MAX_ADDRESSES,
  addressKey,
  FailedAttemptLimiter,
} from '../../../server/ops/limits/failedAttemptLimiter.ts'
import { MAX_FAILED_ATTEMPTS_PER_MINUTE } from '#shared/plan/validation/limits.ts'

/** An app that rejects every guess, and a function that guesses from an address. */
function open() {
  const guesses = new FailedAttemptLimiter(() => 1)
  const app = new Hono()
  app.get('/', async (c) => {
    await guesses.guard(c, () => {
      throw new ApiError('link-invalid')
    })
    return c.text('')
  })
  app.onError((cause, c) => c.text(cause.message))
  const guess = async (remoteAddress: string): Promise<string> => {
    const incoming = { socket: { remoteAddress, remotePort: 1, remoteFamily: 'IPv6' } }
    return (await app.request('/', {}, { incoming })).text()
  }
  return { guesses, guess }
}

test.each([
  ['2001:db8:1:2:3:4:5:6', '2001:db8:1:2'],
  ['2001:0DB8:1:2::9', '2001:db8:1:2'],
  ['2001:db8::', '2001:db8:0:0'],
  ['fe80::1%eth0', 'fe80:0:0:0'],
  ['::1', '0:0:0:0'],
  ['::ffff:192.0.2.1', '192.0.2.1'],
  ['192.0.2.1', '192.0.2.1'],
  ['unknown', 'unknown'],
])('[H2] %s is counted as %s', (address, counted) => {
  expect(addressKey(address)).toBe(counted)
})

test('[H2] addresses in one IPv6 /64 share a limit', async () => {
  const { guess } = open()
  for (let n = 0; n < MAX_FAILED_ATTEMPTS_PER_MINUTE; n++)
    expect(await guess(`2001:db8::${n}`)).toBe('link-invalid')
  expect(await guess('2001:db8::ffff')).toBe('too-many')
  expect(await guess('2001:db8:0:1::1')).toBe('link-invalid')
})

/** The nth of many addresses. */
const address = (n: number): string => `10.${n >> 16}.${(n >> 8) & 255}.${n & 255}`

test('[P7] tracks a bounded number of addresses, evicting the least recent', async () => {
  const { guesses, guess } = open()
  for (let n = 0; n < MAX_ADDRESSES; n++) await guess(address(n))
  for (let n = 1; n < MAX_FAILED_ATTEMPTS_PER_MINUTE; n++) await guess(address(0))
  for (let n = 0; n < 10; n++) await guess(address(MAX_ADDRESSES + n))
  expect(guesses.size).toBe(MAX_ADDRESSES)
  expect(await guess(address(0))).toBe('too-many')
})

test('[H2] concurrent guesses do not exceed the limit', async () => {
  const { guess } = open()
  const answers = await Promise.all(Array.from({ length: 50 }, () => guess('192.0.2.1')))
  expect(answers.filter((answer) => answer === 'link-invalid')).toHaveLength(MAX_FAILED_ATTEMPTS_PER_MINUTE)
})
