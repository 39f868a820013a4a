import { expect, test } from 'vitest'
import { serializeError } from '../../../server/lib/log/serializeError.ts'

const thrown = (work: () => unknown): unknown => {
  try {
    return work()
  } catch (cause) {
    return cause
  }
}

test('[O1] parser error messages, which may quote a plan, are not logged', () => {
  const cause = thrown(() => JSON.parse('新建兴趣小组6个') as unknown)
  expect(String(cause)).toContain('新建')
  const serialized = serializeError(new Error('the log cannot be read', { cause }))
  expect(JSON.stringify(serialized)).not.toContain('新建')
  expect(serialized).toMatchObject({ message: 'the log cannot be read', cause: { kind: 'SyntaxError' } })
})

test('system errors are logged with their code, message and stack', () => {
  const cause = Object.assign(new RangeError('database or disk is full'), { code: 'ERR_SQLITE_ERROR' })
  expect(serializeError(cause)).toMatchObject({
    code: 'ERR_SQLITE_ERROR',
    message: 'database or disk is full',
  })
  expect(serializeError(cause)['at']).toEqual(expect.arrayContaining([expect.stringContaining('log.test')]))
})
